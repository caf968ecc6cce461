//go:build faketime && go1.22

// Carries calls between the servers, and loses, delays, copies, or holds them back as it is told.
//
// The recording must be true. A request is delivered when its handler starts, and a reply when its
// caller gets it. As in the course's network, a call fails only if it is lost or its receiver is
// killed, and never because the handler takes long.

package scenario

import (
	"slices"
	"time"

	"lab/adapter/lines"
	"lab/adapter/rpc"
	"lab/adapter/virtual/sim"
)

// Now and then, the course's network takes seconds to report a loss.
const (
	lateNoticeChance = 0.05
	lateNotice       = 2500 * time.Millisecond
)

type call struct {
	id     int64
	method string
	caller *life
	// Gets the reply, or nil if there will be none.
	outcome chan any
	isOver  bool
	// The copies of the request that may still lead to a reply.
	copies int
}

type packet struct {
	*call
	sender *life
	to     *server
	value  any
	// Its place in the recording. A call that a server makes to itself has none.
	line int
	says says
	// What it answers, or nil if it is a request.
	request *packet
	// The fields of its event that name lines of the student's code.
	code []any
}

type filter func(*packet) bool

// The chances for each message.
type weather struct{ drop, duplicate, delay float64 }

type network struct {
	weather weather
	// Messages that are lost, and messages that wait until they are released.
	loses, holds filter
	held         []*packet
	isSplit      bool
}

func (p *packet) from() *server { return p.sender.server }

func (f filter) matches(p *packet) bool { return f != nil && p.line != 0 && f(p) }

func (r *run) call(caller *life, to *server, method string, args, reply any) bool {
	c := &call{id: r.clients.nextID(), method: method, caller: caller, outcome: make(chan any, 1), copies: 1}
	r.send(&packet{call: c, sender: caller, to: to, value: copyOf(args, method), code: lines.OfRequest(args)})
	answer := <-c.outcome
	if answer != nil {
		copyInto(reply, answer, method)
	}
	return answer != nil
}

func (r *run) send(p *packet) {
	if p.from() == p.to {
		r.carry(p, r.upTo(r.mix.latency))
		return
	}
	r.recordSend(p)
	p.sender.spokeAt = sim.Now()
	r.see(p)
	weather := r.network.weather
	if p.request == nil && r.chance(weather.duplicate) {
		sim.Record("copy", "sent", p.line)
		p.copies++
		r.carry(p, r.delay())
	}
	switch {
	case r.chance(weather.drop):
		r.drop(p)
	case r.chance(weather.delay):
		r.carry(p, r.delay())
	default:
		r.carry(p, r.upTo(r.mix.latency))
	}
}

func (r *run) recordSend(p *packet) {
	name, idField := p.method, "msg_id"
	if p.request != nil {
		name, idField = p.method+"Reply", "in_reply_to"
	}
	p.says = read(p.method, p.value)
	p.line = recordMessage(p.from().name, p.to.name, sim.Object{"type", name, idField, p.id, "", p.value}, p.code...)
}

func recordMessage(from, to string, body any, code ...any) (line int) {
	return sim.Record("send", append([]any{"from", from, "to", to, "body", body}, code...)...)
}

// Short delays reorder neighbors, and long ones carry a message into a later term.
func (r *run) delay() time.Duration {
	return time.Duration(r.spread(float64(2*time.Millisecond), float64(2*r.lookout.timeout())))
}

func (r *run) carry(p *packet, delay time.Duration) {
	after(delay, func() {
		if p.to.isPaused || r.network.holds.matches(p) {
			r.network.held = append(r.network.held, p)
		} else {
			r.deliver(p)
		}
	})
}

// release delivers some of the messages that are held back.
func (r *run) release(isWanted filter) {
	packets := r.network.held
	r.network.held = nil
	for _, p := range packets {
		if isWanted(p) && !p.to.isPaused {
			r.deliver(p)
		} else {
			r.network.held = append(r.network.held, p)
		}
	}
}

func (r *run) deliver(p *packet) {
	receiver := p.to.life
	isUnexpected := p.request != nil && (p.isOver || p.caller != receiver)
	if receiver == nil || p.sender.isOver() || isUnexpected || r.network.loses.matches(p) {
		r.drop(p)
		return
	}
	if p.line != 0 {
		sim.Record("deliver", "sent", p.line)
	}
	if p.request != nil {
		p.isOver = true
		p.outcome <- p.value
		return
	}
	r.lookout.hear(p)
	if len(receiver.handling) == 0 {
		receiver.busySince = sim.Now()
	}
	receiver.handling = append(receiver.handling, p)
	receiver.threads.Go(func() { r.handle(receiver, p) })
}

func (r *run) handle(receiver *life, request *packet) {
	method := request.method
	reply, exit := rpc.Handle(receiver.handlerOf(method), func(args any) { copyInto(args, request.value, method) })
	place := slices.Index(receiver.handling, request)
	receiver.handling = slices.Delete(receiver.handling, place, place+1)
	r.send(&packet{call: request.call, sender: receiver, to: request.from(), value: copyOf(reply, method), request: request, code: lines.Fields(exit)})
}

func (r *run) drop(p *packet) {
	if p.line != 0 {
		sim.Record("drop", "sent", p.line)
	}
	r.fail(p)
}

// fail gives up one copy of a call. After the last, the caller learns of the loss.
func (r *run) fail(p *packet) {
	if p.copies--; p.copies > 0 || p.isOver {
		return
	}
	p.isOver = true
	notice := r.mix.lossNotice
	if r.chance(lateNoticeChance) {
		notice = lateNotice
	}
	after(r.upTo(notice), func() { p.outcome <- nil })
}
