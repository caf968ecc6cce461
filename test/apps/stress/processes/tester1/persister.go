// The test lab's Persister, in the place that it has had since 2025.

package tester

import "sync"

type Persister struct {
	mu                  sync.Mutex
	raftstate, snapshot []byte
}

// Saved is what travels between the tester and a process.
type Saved struct{ State, Snapshot []byte }

func (p *Persister) Save(state, snapshot []byte) { p.raftstate, p.snapshot = state, snapshot }
func (p *Persister) ReadRaftState() []byte       { return p.raftstate }
func (p *Persister) ReadSnapshot() []byte        { return p.snapshot }
func (p *Persister) Checkpoint() Saved           { return Saved{p.raftstate, p.snapshot} }
