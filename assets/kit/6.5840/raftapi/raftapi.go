// Package raftapi stands in for the package that the lab has had since 2025.
package raftapi

// Raft is what Make returns. Kill is left out: a crash ends the whole process.
type Raft interface {
	GetState() (term int, isLeader bool)
	Start(command interface{}) (index int, term int, isLeader bool)
	Snapshot(index int, snapshot []byte)
	PersistBytes() int
}

// ApplyMsg carries either a committed command or a snapshot from Raft to the service.
type ApplyMsg struct {
	CommandValid bool
	Command      interface{}
	CommandIndex int

	SnapshotValid bool
	Snapshot      []byte
	SnapshotTerm  int
	SnapshotIndex int
}
