package raft

import "6.5840/host"

// Persister belonged to the solution's own package until 2024.
type Persister = host.Persister
