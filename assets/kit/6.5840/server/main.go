// Command server is one server of `raftarium check --lab 6.5840`: a key-value service on top of the solution's Raft.
package main

import (
	"flag"
	"sync"

	"6.5840/host"
	"6.5840/labrpc"
)

var (
	snapshotEntries = flag.Int("snapshot-entries", 0, "entries between two snapshots, unless init names a number")
	asksToInstall   = flag.Bool("cond-install-snapshot", false, "call CondInstallSnapshot, as the lab did until 2022")
)

type server struct {
	network labrpc.Endpoint
	roles   roleWatcher
	service *service

	mu   sync.Mutex
	raft solution // nil until Make returns
}

func main() {
	flag.Parse()
	host.Init.Read("snapshot_entries", snapshotEntries)
	host.Run(start)
}

func start() host.Server {
	s := &server{service: newService()}
	s.network.OnSend = s.roles.noteSent
	var names []string
	host.Init.Read("node_ids", &names)
	peers, me := make([]*labrpc.ClientEnd, len(names)), 0
	for i, name := range names {
		peers[i] = s.network.Dial(name)
		if name == host.Init.Text("node_id") {
			me = i
		}
	}
	persister := host.OpenPersister(s.service.noteSaved)
	if snapshot := persister.ReadSnapshot(); len(snapshot) > 0 {
		s.service.restore(snapshot)
	}
	// Every call into the solution has a goroutine of its own, because any of them may block.
	go func() {
		raft, nextApplied := makeSolution(peers, me, persister)
		s.mu.Lock()
		s.raft = raft
		s.mu.Unlock()
		for m, ok := nextApplied(); ok; m, ok = nextApplied() {
			s.service.apply(raft, m)
		}
	}()
	return s
}

func (s *server) solution() solution {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.raft
}

func (s *server) Receive(m host.Message) {
	raft := s.solution()
	if _, isRPC := m.Body["gob"]; isRPC {
		s.network.Deliver(raft, m)
	} else {
		go s.service.submit(raft, m)
	}
}

func (s *server) Observe() { s.roles.observe(s.solution()) }
