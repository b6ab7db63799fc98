package host

import (
	"bytes"
	"fmt"
	"os"
	"sync"
)

type diskState struct {
	State    []byte `json:"state"`
	Snapshot []byte `json:"snapshot"`
}

// Persister stands in for the lab's type of that name. It has the methods of all years.
type Persister struct {
	mu         sync.Mutex
	disk       diskState
	onSnapshot func([]byte)
}

// OpenPersister returns what the server's last life has saved. Save calls onSnapshot with each new snapshot.
func OpenPersister(onSnapshot func([]byte)) *Persister {
	var saved struct{ Persister diskState }
	Init.Read("saved", &saved)
	return &Persister{disk: saved.Persister, onSnapshot: onSnapshot}
}

func clone(data []byte) []byte { return append([]byte{}, data...) }

// Save replaces Raft's state and the snapshot atomically.
func (p *Persister) Save(state, snapshot []byte) {
	p.mu.Lock()
	defer p.mu.Unlock()
	if len(snapshot) > 0 && !bytes.Equal(snapshot, p.disk.Snapshot) {
		p.onSnapshot(snapshot)
	}
	if len(snapshot) == 0 && len(p.disk.Snapshot) > 0 {
		fmt.Fprintln(os.Stderr, "Save is called without the snapshot, and so erases it")
	}
	p.disk = diskState{clone(state), clone(snapshot)}
	save(p.disk)
}

func (p *Persister) read() diskState {
	p.mu.Lock()
	defer p.mu.Unlock()
	return p.disk
}

func (p *Persister) ReadRaftState() []byte { return clone(p.read().State) }
func (p *Persister) ReadSnapshot() []byte  { return clone(p.read().Snapshot) }
func (p *Persister) RaftStateSize() int    { return len(p.read().State) }
func (p *Persister) SnapshotSize() int     { return len(p.read().Snapshot) }

// Until 2022, these two methods took the place of Save.

func (p *Persister) SaveRaftState(state []byte)                  { p.Save(state, p.read().Snapshot) }
func (p *Persister) SaveStateAndSnapshot(state, snapshot []byte) { p.Save(state, snapshot) }
