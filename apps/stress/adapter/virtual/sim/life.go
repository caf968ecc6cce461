//go:build faketime && go1.22

// Tells which server a goroutine belongs to, and pauses or stops all goroutines of a server.

package sim

import (
	"runtime"
	"strings"
)

// Life is a server from one start to the next crash. A goroutine belongs to the life of the one
// that started it, also by way of time.AfterFunc.
type Life struct {
	// Node is the server's name in the recording.
	Node string
	// Group is empty unless a run can have several Raft groups. Each has its own n1.
	Group string
	// Dead drops its prints. It may be set without Stop, where a crashed server keeps running.
	Dead bool

	scheduled runtime.SimLife
	prints    prints
}

// NewLife records nothing.
func NewLife(node string) *Life { return NewLifeIn("", node) }

// NewLifeIn is NewLife for a server of a group.
func NewLifeIn(group, node string) *Life {
	life, label := &Life{Node: node, Group: group}, node
	if group != "" {
		label += " group=" + strings.ReplaceAll(group, " ", "+")
	}
	life.scheduled = runtime.SimLife{Owner: life, Node: label, Dead: &life.Dead}
	return life
}

// Record writes an event of this life's group.
func (life *Life) Record(kind string, fields ...any) int { return record(life.Group, kind, fields) }

// Current returns the life of the calling goroutine, or nil.
func Current() *Life {
	if scheduled := runtime.SimSelf().Life; scheduled != nil {
		return scheduled.Owner.(*Life)
	}
	return nil
}

// Run calls f, during which the calling goroutine belongs to this life, or to none if that is nil.
// If the life is stopped while f blocks, Run never returns.
func (life *Life) Run(f func()) {
	self := runtime.SimSelf()
	before := self.Life
	self.Life = life.forScheduler()
	defer func() { self.Life = before }()
	// Servers that are made one after the other must not seed their random numbers with the same time.
	runtime.SimSpendTurn()
	f()
}

// Go runs f in a new goroutine of this life, or of none if that is nil.
func (life *Life) Go(f func()) {
	self := runtime.SimSelf()
	before := self.Life
	self.Life = life.forScheduler()
	go f()
	self.Life = before
}

func (life *Life) forScheduler() *runtime.SimLife {
	if life == nil {
		return nil
	}
	return &life.scheduled
}

// Pause gives its goroutines no turn until Resume. Its timers expire meanwhile, as after SIGSTOP.
func (life *Life) Pause() { life.scheduled.Paused = true }

// Resume ends a pause.
func (life *Life) Resume() { life.scheduled.Paused = false }

// Stop never gives its goroutines another turn, as after SIGKILL. Only their stacks stay in memory.
func (life *Life) Stop() {
	life.Dead, life.scheduled.Stopped = true, true
	for _, ticker := range life.scheduled.Tickers {
		ticker.Stop()
	}
	life.scheduled.Tickers = nil
}
