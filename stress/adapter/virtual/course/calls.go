//go:build faketime && go1.22

// Records the calls on the course's network.

package course

import (
	"strings"
	"time"

	"lab/adapter/virtual/sim"
)

// On a reliable network, a call takes no time at all. A lab that retries at once would hardly move the clock.
const longestCall = 500 * time.Microsecond

// Call is nil if it is not between servers that are watched.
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
)

// Send is called when the arguments have been encoded.
func Send(end any, name string, args any) *Call {
	link, isKnown := links[end]
	if !isKnown || !isWatching {
		return nil
	}
	lastID++
	c := &Call{link: link, method: name[strings.LastIndex(name, ".")+1:], id: lastID}
	if c.from.isWatched() {
		c.request = sim.Record("send", "from", c.from.Node, "to", c.to, "body", sim.Object{"type", c.method, "msg_id", c.id, "", args})
	}
	return c
}

// Handle runs the handler of a Raft.
func (c *Call) Handle(rf, reply any, handler func()) {
	s := owners[rf]
	if c == nil {
		if tester.IsService {
			time.Sleep(time.Duration(1 + callsRandom.Int63n(int64(longestCall))))
		}
		s.within(handler)
		return
	}
	// The tester cuts off a server before it crashes it. Should a call get through, no judge could explain its effect.
	if c.request == 0 {
		return
	}
	// The caller may give up while the handler is still to run. That is no loss of the request.
	c.hasArrived = true
	time.Sleep(time.Duration(1 + callsRandom.Int63n(int64(longestCall))))
	record(s.isWatched(), c.request)
	s.within(handler)
	if s.isWatched() {
		c.reply = sim.Record("send", "from", c.to, "to", c.from.Node, "body", sim.Object{"type", c.method + "Reply", "in_reply_to", c.id, "", reply})
	}
}

// Return takes whether the network has brought a reply, and says whether the caller gets it.
func (c *Call) Return(ok bool) bool {
	if c == nil || !isWatching {
		return ok
	}
	if c.reply != 0 {
		record(ok && c.from.isWatched(), c.reply)
	} else if c.request != 0 && !c.hasArrived {
		record(false, c.request)
	}
	return ok && c.reply != 0
}

func record(isDelivered bool, line int) {
	if isDelivered {
		sim.Record("deliver", "sent", line)
	} else if isWatching {
		sim.Record("drop", "sent", line)
	}
}
