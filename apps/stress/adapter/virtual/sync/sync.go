//go:build faketime && go1.22

// Package sync replaces Go's package in the student's files. In virtual time, no goroutine is
// preempted, so these locks let other goroutines go first, which exposes races. They also note who
// holds and who awaits each lock, for the report of a deadlock.
//
// Each Lock yields (sim.BeforeLock), notes that it waits (sim.Await), takes the real lock, ends the
// wait (Await with nil), notes the holder (sim.Take), and counts the goroutine's locks. RLock
// does the same, but notes no holder.
//
// sim.BeforeLock and sim.Take find the student's line by counting stack frames. So each method
// calls them directly, and the repeated code must not move into a helper.
package sync

import (
	"sync"
	"unsafe"

	"lab/adapter/virtual/sim"
)

type (
	Cond      = sync.Cond
	Locker    = sync.Locker
	Map       = sync.Map
	Once      = sync.Once
	Pool      = sync.Pool
	WaitGroup = sync.WaitGroup
)

func NewCond(l Locker) *Cond                             { return sync.NewCond(l) }
func OnceFunc(f func()) func()                           { return sync.OnceFunc(f) }
func OnceValue[T any](f func() T) func() T               { return sync.OnceValue(f) }
func OnceValues[T, U any](f func() (T, U)) func() (T, U) { return sync.OnceValues(f) }

type Mutex struct {
	real sync.Mutex
	hold sim.Hold
}

type RWMutex struct {
	real sync.RWMutex
	hold sim.Hold
}

func (m *Mutex) Lock() {
	sim.BeforeLock(unsafe.Pointer(m))
	sim.Await(&m.hold)
	m.real.Lock()
	sim.Await(nil)
	sim.Take(&m.hold)
	sim.CountLock(unsafe.Pointer(m), 1)
}

func (m *Mutex) TryLock() bool {
	sim.BeforeLock(unsafe.Pointer(m))
	return countIfTaken(unsafe.Pointer(m), m.real.TryLock())
}

func (m *Mutex) Unlock() {
	sim.CountLock(unsafe.Pointer(m), -1)
	m.hold = sim.Hold{}
	m.real.Unlock()
}

func (m *RWMutex) Lock() {
	sim.BeforeLock(unsafe.Pointer(m))
	sim.Await(&m.hold)
	m.real.Lock()
	sim.Await(nil)
	sim.Take(&m.hold)
	sim.CountLock(unsafe.Pointer(m), 1)
}

func (m *RWMutex) TryLock() bool {
	sim.BeforeLock(unsafe.Pointer(m))
	return countIfTaken(unsafe.Pointer(m), m.real.TryLock())
}

func (m *RWMutex) Unlock() {
	sim.CountLock(unsafe.Pointer(m), -1)
	m.hold = sim.Hold{}
	m.real.Unlock()
}

func (m *RWMutex) RLock() {
	sim.BeforeLock(unsafe.Pointer(m))
	sim.Await(&m.hold)
	m.real.RLock()
	sim.Await(nil)
	sim.CountLock(unsafe.Pointer(m), 1)
}

func (m *RWMutex) TryRLock() bool {
	sim.BeforeLock(unsafe.Pointer(m))
	return countIfTaken(unsafe.Pointer(m), m.real.TryRLock())
}

func (m *RWMutex) RUnlock() {
	sim.CountLock(unsafe.Pointer(m), -1)
	m.real.RUnlock()
}

func (m *RWMutex) RLocker() Locker { return readLocker{m} }

type readLocker struct{ m *RWMutex }

func (r readLocker) Lock()   { r.m.RLock() }
func (r readLocker) Unlock() { r.m.RUnlock() }

func countIfTaken(lock unsafe.Pointer, isTaken bool) bool {
	if isTaken {
		sim.CountLock(lock, 1)
	}
	return isTaken
}
