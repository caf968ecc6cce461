//go:build faketime && go1.22

// Records the calls on the course's network.

package course

import (
	"reflect"
	"strings"
	"time"

	"lab/adapter/lines"
	"lab/adapter/virtual/sim"
)

// On a reliable network, a call takes no time at all. A lab that retries at once would hardly move the clock.
const longestCall = 500 * time.Microsecond

// Call is nil if it is not between Rafts that are watched.
type Call struct {
	link
	method string
	id     int
	// The lines of the recording; 0 if there is none.
	request, reply int
	hasArrived     bool
}

var (
	lastID      int
	callsRandom = sim.NewRandom("calls")
	raftPackage string
)

func packageOf(value any) string {
	t := reflect.TypeOf(value)
	if t.Kind() == reflect.Pointer {
		t = t.Elem()
	}
	return t.PkgPath()
}

// A service may call its peers, too. And a Raft may send a snapshot by way of their services.
func isOfRaft(name string, args any) bool {
	return !tester.IsService || strings.HasPrefix(name, "Raft.") || raftPackage != "" && packageOf(args) == raftPackage
}

// Send is called when the arguments have been encoded.
func Send(end any, name string, args any) *Call {
	link, isKnown := links[end]
	if !isKnown || !link.from.group.isWatched() || !isOfRaft(name, args) {
		return nil
	}
	lastID++
	c := &Call{link: link, method: name[strings.LastIndex(name, ".")+1:], id: lastID}
	if c.from.isWatched() {
		body := sim.Object{"type", c.method, "msg_id", c.id, "", args}
		c.request = c.from.Record("send", append([]any{"from", c.from.Node, "to", c.to, "body", body}, lines.OfRequest(args)...)...)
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
		if tester.IsService {
			asClerk(func() { s.within(handler) })
		} else {
			s.within(handler)
		}
		return
	}
	// The tester cuts off a server before it crashes it. Should a call get through, no judge could explain its effect.
	if c.request == 0 {
		return
	}
	// The caller may give up while the handler is still to run. That is no loss of the request.
	c.hasArrived = true
	time.Sleep(upTo(longestCall + raftWait()))
	c.record(s.isWatched(), c.request)
	exit := lines.Leaving(reply, func() { s.within(handler) })
	if s.isWatched() {
		body := sim.Object{"type", c.method + "Reply", "in_reply_to", c.id, "", reply}
		c.reply = s.Record("send", append([]any{"from", c.to, "to", c.from.Node, "body", body}, lines.Fields(exit)...)...)
	}
}

// Return takes whether the network has brought a reply, and says whether the caller gets it.
func (c *Call) Return(ok bool) bool {
	if c == nil {
		return ok
	}
	if !c.from.group.isWatched() {
		return ok && c.request != 0
	}
	if c.reply != 0 {
		c.record(ok && c.from.isWatched(), c.reply)
	} else if c.request != 0 && !c.hasArrived {
		c.record(false, c.request)
	}
	return ok && c.reply != 0
}

func (c *Call) record(isDelivered bool, line int) {
	if isDelivered {
		c.from.Record("deliver", "sent", line)
	} else if c.from.group.isWatched() {
		c.from.Record("drop", "sent", line)
	}
}
