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
	// Node is the server's name in the recording, such as "n1".
	Node string
	// Group names the server's Raft group, if a run can have several. Each group has its own n1.
	Group string
	// Dead says that the server has crashed, so its prints are dropped. It may be set without Stop,
	// because the course's tester lets a crashed server keep running.
	Dead bool

	scheduled runtime.SimLife // The part that our scheduler in Go's runtime reads.
	prints    prints          // The state of the server's output; see prints.go.
}

// NewLife creates a life for a server. It records no event.
func NewLife(node string) *Life { return NewLifeIn("", node) }

// NewLifeIn is NewLife for a server of a group.
func NewLifeIn(group, node string) *Life {
	// The label appears in stack traces, where spaces separate the fields.
	life, label := &Life{Node: node, Group: group}, node
	if group != "" {
		label += " group=" + strings.ReplaceAll(group, " ", "+")
	}
	life.scheduled = runtime.SimLife{Owner: life, Node: label, Dead: &life.Dead}
	return life
}

// Record is like the function Record, but adds this life's group to the event.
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
	// Move the clock a little. Otherwise, servers that are made one after the other would seed their
	// random numbers with the same time.
	runtime.SimSpendTurn()
	f()
}

// Go runs f in a new goroutine of this life, or of none if that is nil.
func (life *Life) Go(f func()) {
	self := runtime.SimSelf()
	before := self.Life
	self.Life = life.forScheduler()
	go f() // The new goroutine inherits the life.
	self.Life = before
}

func (life *Life) forScheduler() *runtime.SimLife {
	if life == nil {
		return nil
	}
	return &life.scheduled
}

// Pause keeps the life's goroutines from running until Resume. Its timers expire meanwhile, as
// after SIGSTOP.
func (life *Life) Pause() { life.scheduled.Paused = true }

// Resume ends a pause.
func (life *Life) Resume() { life.scheduled.Paused = false }

// Stop keeps the life's goroutines from ever running again, as after SIGKILL. Only their stacks
// stay in memory.
func (life *Life) Stop() {
	life.Dead, life.scheduled.Stopped = true, true
	for _, ticker := range life.scheduled.Tickers {
		ticker.Stop()
	}
	life.scheduled.Tickers = nil
}
