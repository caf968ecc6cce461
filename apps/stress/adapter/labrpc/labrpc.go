// Package labrpc replaces the course's simulated network: each call and each reply becomes a JSON
// message to another process. A message holds its value twice: as gob bytes for the receiver, and
// as plain fields for the judge, which checks the recorded messages against Raft's rules.
package labrpc

import (
	"bytes"
	"encoding/gob"
	"math/rand"
	"reflect"
	"sync"
	"time"

	"lab/adapter/lines"
	"lab/adapter/rpc"
	"lab/adapter/wire"
)

// ClientEnd is a connection to one peer.
type ClientEnd struct {
	call func(method string, args, reply interface{}) bool
}

var (
	// pendingCalls maps the msg_id of each unanswered call to the channel for its encoded reply.
	pendingCalls sync.Map

	// raft is the student's Raft. Serve sets it, and then closes serving.
	raft    reflect.Value
	serving = make(chan struct{})
)

// To returns a connection to the node with the given name.
func To(peer string) *ClientEnd {
	return Over(func(method string, args, reply interface{}) bool {
		return callNode(peer, method, args, reply)
	})
}

// Over returns a connection over another network, such as the one for virtual time.
func Over(call func(method string, args, reply interface{}) bool) *ClientEnd {
	return &ClientEnd{call}
}

// Serve makes the methods of the student's Raft handle calls. Earlier calls wait for it.
func Serve(rf interface{}) {
	raft = reflect.ValueOf(rf)
	close(serving)
}

// The course's network reports most losses within milliseconds, and a solution with one goroutine
// per peer stalls until then. But it also delivers replies more than two seconds late, which is how
// stale replies get tested. We can't tell lost from late, so most calls give up early, and one in
// four waits long.
func drawCallTimeout() time.Duration {
	if rand.Intn(4) == 0 {
		return 2500 * time.Millisecond
	}
	return 250 * time.Millisecond
}

// Call sends a request such as "Raft.RequestVote", and reports whether a reply came in time.
func (e *ClientEnd) Call(name string, args interface{}, reply interface{}) bool {
	return e.call(rpc.MethodIn(name), args, reply)
}

func callNode(peer, method string, args, reply interface{}) bool {
	request := encode(method, args)
	answer := make(chan []byte, 1)
	// A server's call to itself is handled right here, without a message.
	if peer == wire.Self {
		go func() {
			reply, _ := handle(method, request)
			answer <- encode(method, reply)
		}()
	} else {
		id := wire.NextID()
		pendingCalls.Store(id, answer)
		defer pendingCalls.Delete(id)
		body := bodyOf(method, request, reflect.TypeOf(args))
		body["msg_id"] = id
		wire.Send(peer, body, lines.Fields(lines.Callers())...)
	}

	timeout := time.NewTimer(drawCallTimeout())
	defer timeout.Stop()
	select {
	case data := <-answer:
		decode(method, data, reply)
		return true
	case <-timeout.C:
		return false
	}
}

// Receive takes a request or a reply from a peer. It blocks for as long as the handler does.
func Receive(m wire.Message) {
	var data []byte
	if !m.Get("gob", &data) {
		return
	}

	var callID int64
	if isReply := m.Get("in_reply_to", &callID); isReply {
		if answer, ok := pendingCalls.LoadAndDelete(callID); ok {
			answer.(chan []byte) <- data
		}
		return
	}

	reply, exit := handle(m.Type(), data)
	body := bodyOf(m.Type()+"Reply", encode(m.Type(), reply), reflect.TypeOf(reply))
	m.Reply(body, lines.Fields(exit)...)
}

// handle runs the student's handler. It also returns the line at which the handler returned.
func handle(method string, request []byte) (reply interface{}, exit []lines.Location) {
	<-serving
	return rpc.Handle(rpc.HandlerOf(raft, method), func(args interface{}) { decode(method, request, args) })
}

func encode(method string, value interface{}) []byte {
	var data bytes.Buffer
	if err := gob.NewEncoder(&data).Encode(value); err != nil {
		rpc.CannotBe("encoded", method, err)
	}
	return data.Bytes()
}

func decode(method string, data []byte, into interface{}) {
	if err := gob.NewDecoder(bytes.NewReader(data)).Decode(into); err != nil {
		rpc.CannotBe("decoded", method, err)
	}
}

// bodyOf builds the body of a message. Its fields come from the encoded bytes, because the
// student's slices may have changed since, and the judge must see what the receiver gets.
func bodyOf(name string, data []byte, valueType reflect.Type) wire.Body {
	sent := reflect.New(valueType)
	decode(name, data, sent.Interface())
	shown := view(sent)
	body, ok := shown.(wire.Body)
	if !ok {
		// A value that is no JSON object, such as a number, needs a field name.
		body = wire.Body{"Value": shown}
	}
	body["type"], body["gob"] = name, data
	return body
}
