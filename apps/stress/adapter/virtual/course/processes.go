//go:build faketime && go1.22

// Hooks for the course's tester of 2026, which runs each server in a process (simulated by
// ../exec). A call between two servers passes through the tester as bytes, so its *Call can't
// travel with it as in calls.go. Instead, the address of those bytes identifies the call.

package course

import (
	"reflect"
	"time"

	"lab/adapter/virtual/sim"
)

// Process is one start of a server.
type Process = *sim.Life

type serverKey struct {
	group any
	me    int
}

var (
	processes = map[serverKey]*server{}
	// Both maps are keyed by the address of a call's encoded arguments.
	callsInFlight = map[*byte]*Call{}
	offNetwork    = map[*byte]bool{}
)

// Launch is called when the tester starts a server. The group is the tester's own value for it.
func Launch(group any, names []string, me int) Process {
	// The tester fetches a server's state only when it kills that server. So the new process has
	// persisted state only if the earlier one is dead.
	earlier := processes[serverKey{group, me}]
	isRestart := earlier != nil && earlier.Dead
	s := launch(names, me, isRestart)
	processes[serverKey{group, me}] = s
	return s.Life
}

// Peers is called in a process, with the slice of *labrpc.ClientEnd that lead to its peers.
func Peers(ends any) { currentServer().connect(reflect.ValueOf(ends)) }

// Checkpoint is called in a process, when the tester fetches its state in order to kill it.
func Checkpoint() { currentServer().crash() }

// Sent is Send for a call that passes through other processes. It returns the encoded arguments.
func Sent(end any, name string, args any, encoded []byte) []byte {
	if c := Send(end, name, args); c != nil {
		callsInFlight[&encoded[0]] = c
	}
	return encoded
}

// OffNetwork makes a call between the tester and one of its processes, such as one that asks for
// the size of its state. Such a call is not recorded.
func OffNetwork(encoded []byte, call func()) {
	offNetwork[&encoded[0]] = true
	call()
	delete(offNetwork, &encoded[0])
}

// Handled is Call.Handle for the call with these encoded arguments.
func Handled(encoded []byte, receiver, reply any, handler func()) {
	if offNetwork[&encoded[0]] {
		handler()
	} else {
		// A call that is not recorded has no entry, and Handle accepts a nil *Call.
		callsInFlight[&encoded[0]].Handle(receiver, reply, handler)
	}
}

// Returned is Call.Return for the call with these encoded arguments.
func Returned(encoded []byte, ok bool) bool {
	c := callsInFlight[&encoded[0]]
	forget := func() { delete(callsInFlight, &encoded[0]) }
	// c is nil for a call that is not recorded. Otherwise, Handled needs the entry until the request
	// has arrived.
	if c == nil || c.hasArrived {
		forget()
	} else {
		// The network may have given up on a handler that is still to run.
		time.AfterFunc(time.Second, forget)
	}
	return c.Return(ok)
}
