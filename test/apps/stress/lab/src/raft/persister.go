// Just enough of the course's Persister. Since 2025, it is in the package tester1.

package raft

import "sync"

type Persister struct {
	mu                  sync.Mutex
	raftstate, snapshot []byte
}

func (p *Persister) Save(state, snapshot []byte) {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.raftstate, p.snapshot = state, snapshot
}

// Raft reads only in Make, before anything is saved.
func (p *Persister) ReadRaftState() []byte { return p.raftstate }
func (p *Persister) ReadSnapshot() []byte  { return p.snapshot }

// Copy is for the tester in test/apps/stress/tester.
func (p *Persister) Copy() *Persister {
	return &Persister{raftstate: p.raftstate, snapshot: p.snapshot}
}
