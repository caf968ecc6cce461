//go:build faketime && go1.22

// Carries calls between the servers, and drops, delays, duplicates, or holds back their messages.
//
// The recording must match what the servers see. So a request counts as delivered when its handler
// starts, and a reply when its caller gets it. As in the course's network, a call fails only if it
// is lost or its receiver is killed, and never because the handler takes long.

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

// A call is one RPC. Its request, any duplicates, and their replies share it. A life is a server
// from one start to the next kill.
type call struct {
	id     int64
	method string
	caller *life
	// Gets the reply, or nil if there will be none.
	outcome chan any
	// The outcome is decided, so any later reply is dropped.
	isOver bool
	// The copies of the request that may still lead to a reply.
	copies int
}

// A packet is a request or a reply.
type packet struct {
	*call
	sender *life
	to     *server
	value  any
	// The line of its "send" event in the recording. It is 0 if a server calls itself. Such a call is
	// not recorded, and no network fault affects it.
	line   int
	parsed parsedMessage
	// The request that this packet answers, or nil if it is a request itself.
	request *packet
	// The fields of its event that name lines of the student's code.
	code []any
}

type filter func(*packet) bool

// faultRates has the chance of each fault for a single message.
type faultRates struct{ drop, duplicate, delay float64 }

type network struct {
	rates faultRates
	// These filters choose the messages to drop, and those to hold until release. Either may be nil.
	loses, holds filter
	held         []*packet
	isSplit      bool
}

func (p *packet) from() *server { return p.sender.server }

// matches is false for a nil filter, and for a server's call to itself.
func (f filter) matches(p *packet) bool { return f != nil && p.line != 0 && f(p) }

// call makes an RPC for the student's code, and blocks until it has a reply or is known to be lost.
func (r *run) call(caller *life, to *server, method string, args, reply any) bool {
	c := &call{id: r.clients.nextID(), method: method, caller: caller, outcome: make(chan any, 1), copies: 1}
	r.send(&packet{
		call:   c,
		sender: caller,
		to:     to,
		value:  copyOf(args, method),
		code:   lines.OfRequest(args),
	})

	answer := <-c.outcome
	if answer != nil {
		copyInto(reply, answer, method)
	}
	return answer != nil
}

func (r *run) send(p *packet) {
	// A server's call to itself is not recorded, and meets no faults.
	if p.from() == p.to {
		r.deliverAfter(p, r.upTo(r.profile.latency))
		return
	}

	r.recordSend(p)
	p.sender.lastSentAt = sim.Now()
	r.observeSend(p)

	rates := r.network.rates
	// Only requests are duplicated.
	if p.request == nil && r.chance(rates.duplicate) {
		sim.Record("copy", "sent", p.line)
		p.copies++
		r.deliverAfter(p, r.delay())
	}
	switch {
	case r.chance(rates.drop):
		r.drop(p)
	case r.chance(rates.delay):
		r.deliverAfter(p, r.delay())
	default:
		r.deliverAfter(p, r.upTo(r.profile.latency))
	}
}

func (r *run) recordSend(p *packet) {
	name, idField := p.method, "msg_id"
	if p.request != nil {
		name, idField = p.method+"Reply", "in_reply_to"
	}
	p.parsed = parseMessage(p.method, p.value)
	// In a sim.Object, the name "" stands for all fields of the value that follows it.
	body := sim.Object{"type", name, idField, p.id, "", p.value}
	p.line = recordMessage(p.from().name, p.to.name, body, p.code...)
}

func recordMessage(from, to string, body any, code ...any) (line int) {
	return sim.Record("send", append([]any{"from", from, "to", to, "body", body}, code...)...)
}

// delay draws the delay of a late message. Short delays reorder neighboring messages, and long ones
// carry a message into a later term.
func (r *run) delay() time.Duration {
	shortest, longest := 2*time.Millisecond, 2*r.tracker.electionTimeout()
	return time.Duration(r.logUniform(float64(shortest), float64(longest)))
}

func (r *run) deliverAfter(p *packet, delay time.Duration) {
	after(delay, func() {
		if p.to.isPaused || r.network.holds.matches(p) {
			r.network.held = append(r.network.held, p)
		} else {
			r.deliver(p)
		}
	})
}

// release delivers the held messages that match, unless their receiver is paused.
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
	receiver := p.to.life // It is nil while the server is down.
	isReply := p.request != nil
	// The sender's life is over if its server has been killed since it sent the packet.
	isEitherEndKilled := receiver == nil || p.sender.isOver()
	// Nobody awaits a reply if its call has an outcome (p.isOver), or if the caller has restarted.
	isUnawaitedReply := isReply && (p.isOver || p.caller != receiver)
	if isEitherEndKilled || isUnawaitedReply || r.network.loses.matches(p) {
		r.drop(p)
		return
	}

	if p.line != 0 {
		sim.Record("deliver", "sent", p.line)
	}
	if isReply {
		p.isOver = true
		p.outcome <- p.value
		return
	}

	r.tracker.observeDelivery(p)
	if len(receiver.handling) == 0 {
		receiver.busySince = sim.Now()
	}
	receiver.handling = append(receiver.handling, p)
	receiver.goroutines.Go(func() { r.handle(receiver, p) })
}

func (r *run) handle(receiver *life, request *packet) {
	method := request.method
	reply, exit := rpc.Handle(receiver.handlerOf(method), func(args any) {
		copyInto(args, request.value, method)
	})
	position := slices.Index(receiver.handling, request)
	receiver.handling = slices.Delete(receiver.handling, position, position+1)

	r.send(&packet{
		call:    request.call,
		sender:  receiver,
		to:      request.from(),
		value:   copyOf(reply, method),
		request: request,
		code:    lines.Fields(exit),
	})
}

func (r *run) drop(p *packet) {
	if p.line != 0 {
		sim.Record("drop", "sent", p.line)
	}
	r.fail(p)
}

// fail gives up one copy of a call. After the last, the caller learns of the loss.
func (r *run) fail(p *packet) {
	p.copies--
	if p.copies > 0 || p.isOver {
		return
	}
	p.isOver = true

	notice := r.profile.lossNotice
	if r.chance(lateNoticeChance) {
		notice = lateNotice
	}
	after(r.upTo(notice), func() { p.outcome <- nil })
}
