//go:build faketime && go1.22

// Follows the processes of the tester of 2026, and the calls that they pass on to each other.

package course

import (
	"reflect"
	"time"

	"lab/adapter/virtual/sim"
)

// Process is one start of a server.
type Process = *sim.Life

type place struct {
	group any
	me    int
}

var (
	processes = map[place]*server{}
	// By the address of their encoded arguments, which is all that travels from caller to handler.
	underway   = map[*byte]*Call{}
	offNetwork = map[*byte]bool{}
)

// Launch is called when the tester starts a server. The group is the tester's own value for it.
func Launch(group any, names []string, me int) Process {
	// The tester fetches a server's state only when it kills that server.
	earlier := processes[place{group, me}]
	s := launch(names, me, earlier != nil && earlier.Dead)
	processes[place{group, me}] = s
	return s.Life
}

// Peers is called in a process, with its ends.
func Peers(ends any) { serverNow().connect(reflect.ValueOf(ends)) }

// Checkpoint is called in a process, when the tester fetches its state in order to kill it.
func Checkpoint() { serverNow().crash() }

// Sent is Send for a call that passes through other processes. It returns the encoded arguments.
func Sent(end any, name string, args any, encoded []byte) []byte {
	if c := Send(end, name, args); c != nil {
		underway[&encoded[0]] = c
	}
	return encoded
}

// OffNetwork makes a call between the tester and one of its processes, such as for the size of its state.
func OffNetwork(encoded []byte, call func()) {
	offNetwork[&encoded[0]] = true
	call()
	delete(offNetwork, &encoded[0])
}

// Handled is Handle for the call with these very bytes.
func Handled(encoded []byte, receiver, reply any, handler func()) {
	if offNetwork[&encoded[0]] {
		handler()
	} else {
		underway[&encoded[0]].Handle(receiver, reply, handler)
	}
}

// Returned is Return for that call.
func Returned(encoded []byte, ok bool) bool {
	c := underway[&encoded[0]]
	if forget := func() { delete(underway, &encoded[0]) }; c == nil || c.hasArrived {
		forget()
	} else {
		// The network may have given up on a handler that is still to run.
		time.AfterFunc(time.Second, forget)
	}
	return c.Return(ok)
}
