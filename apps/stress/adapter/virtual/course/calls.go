//go:build faketime && go1.22

// Records the calls between Rafts on the course's network. The network calls Send, Handle, and
// Return for each call, in that order, unless it loses the request and skips Handle. A server or a
// Raft group is watched as long as its events belong in the recording (see servers.go).

package course

import (
	"reflect"
	"strings"
	"time"

	"lab/adapter/lines"
	"lab/adapter/virtual/sim"
)

// Each call is delayed by up to this long. On the course's reliable network, a call takes no
// virtual time, so a lab that retries at once would hardly move the clock.
const longestCall = 500 * time.Microsecond

// Call is an RPC between two watched Rafts. Any other RPC has a nil *Call, whose methods work, too.
type Call struct {
	link
	method string
	id     int
	// The lines of the two "send" events in the recording. A line is 0 if the message was not
	// recorded, because it has not been sent or its sender was not watched.
	requestLine, replyLine int
	hasArrived             bool
}

var (
	lastID      int
	callsRandom = sim.NewRandom("calls")
	// The import path of the student's Raft, once Serve has seen it.
	raftPackage string
)

func packageOf(value any) string {
	t := reflect.TypeOf(value)
	if t.Kind() == reflect.Pointer {
		t = t.Elem()
	}
	return t.PkgPath()
}

// isRaftCall tells Raft's calls from those that a service makes to its peers.
func isRaftCall(name string, args any) bool {
	if !tester.IsService || strings.HasPrefix(name, "Raft.") {
		return true
	}
	// A Raft may send a snapshot through a handler of its peer's service.
	return raftPackage != "" && packageOf(args) == raftPackage
}

// Send is called when the arguments have been encoded.
func Send(end any, name string, args any) *Call {
	link, isKnown := links[end]
	if !isKnown || !link.from.group.isWatched() || !isRaftCall(name, args) {
		return nil
	}

	lastID++
	c := &Call{link: link, method: name[strings.LastIndex(name, ".")+1:], id: lastID}
	if c.from.isWatched() {
		// In a sim.Object, the name "" stands for all fields of the value that follows it.
		body := sim.Object{"type", c.method, "msg_id", c.id, "", args}
		fields := []any{"from", c.from.Node, "to", c.to, "body", body}
		c.requestLine = c.from.Record("send", append(fields, lines.OfRequest(args)...)...)
	}
	return c
}

func upTo(longest time.Duration) time.Duration {
	return time.Duration(1 + callsRandom.Int63n(int64(longest)))
}

// Handle runs the handler of a Raft or a service.
func (c *Call) Handle(receiver, reply any, handler func()) {
	s := owners[receiver]
	if c == nil {
		// The call is not recorded. If the lab is a service on top of Raft, the call first waits for
		// the simulated load (see load.go). within runs the handler as the code of server s.
		if tester.IsService {
			runServiceHandler(func() { s.within(handler) })
		} else {
			s.within(handler)
		}
		return
	}

	// A request without a line comes from a crashed server, and is ignored. The tester disconnects a
	// server before it crashes it, but if a call still got through, the recording could not explain
	// its effect.
	if c.requestLine == 0 {
		return
	}

	// Set this before the delay. The caller may give up in the meantime, and Return must not record
	// the request as lost then.
	c.hasArrived = true
	time.Sleep(upTo(longestCall + raftWait()))
	c.recordOutcome(s.isWatched(), c.requestLine)

	exit := lines.Leaving(reply, func() { s.within(handler) })
	if s.isWatched() {
		body := sim.Object{"type", c.method + "Reply", "in_reply_to", c.id, "", reply}
		fields := []any{"from", c.to, "to", c.from.Node, "body", body}
		c.replyLine = s.Record("send", append(fields, lines.Fields(exit)...)...)
	}
}

// Return is told whether the network has brought a reply, and says whether the caller gets it.
// While the group is watched, the caller gets no reply that is missing from the recording.
func (c *Call) Return(ok bool) bool {
	if c == nil {
		return ok
	}
	if !c.from.group.isWatched() {
		// Nothing is recorded anymore, but Handle has still skipped a request that has no line.
		return ok && c.requestLine != 0
	}

	// Record the fate of the message that is still on its way: the reply if one was sent, or else a
	// request that never reached its handler.
	if c.replyLine != 0 {
		c.recordOutcome(ok && c.from.isWatched(), c.replyLine)
	} else if c.requestLine != 0 && !c.hasArrived {
		c.recordOutcome(false, c.requestLine)
	}
	return ok && c.replyLine != 0
}

// recordOutcome records that the message on the given line was delivered or dropped.
func (c *Call) recordOutcome(isDelivered bool, line int) {
	if isDelivered {
		c.from.Record("deliver", "sent", line)
	} else if c.from.group.isWatched() {
		c.from.Record("drop", "sent", line)
	}
}
