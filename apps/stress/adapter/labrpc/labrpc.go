// Package labrpc stands in for the course's simulated network: each call and each reply becomes
// a message to another process.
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

// ClientEnd is the way to one peer.
type ClientEnd struct {
	call func(method string, args, reply interface{}) bool
}

var (
	// The msg_id of each call that still waits, with the channel for its reply.
	waiting sync.Map

	raft    reflect.Value
	serving = make(chan struct{})
)

// To returns the way to the node with that name.
func To(peer string) *ClientEnd {
	return Over(func(method string, args, reply interface{}) bool { return callNode(peer, method, args, reply) })
}

// Over returns the way to a peer in another network, such as that of virtual time.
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
// stale replies get tested. We can't tell lost from late, so most calls give up early, and some don't.
func patience() time.Duration {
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
	if peer == wire.Self {
		go func() {
			reply, _ := handle(method, request)
			answer <- encode(method, reply)
		}()
	} else {
		id := wire.NextID()
		waiting.Store(id, answer)
		defer waiting.Delete(id)
		body := bodyOf(method, request, reflect.TypeOf(args))
		body["msg_id"] = id
		wire.Send(peer, body, lines.Fields(lines.Callers())...)
	}
	timeout := time.NewTimer(patience())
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
	var id int64
	if !m.Get("gob", &data) {
		return
	}
	if !m.Get("in_reply_to", &id) {
		reply, exit := handle(m.Type(), data)
		m.Reply(bodyOf(m.Type()+"Reply", encode(m.Type(), reply), reflect.TypeOf(reply)), lines.Fields(exit)...)
	} else if answer, ok := waiting.LoadAndDelete(id); ok {
		answer.(chan []byte) <- data
	}
}

func handle(method string, request []byte) (reply interface{}, exit []lines.Place) {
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

// The fields come from the encoded bytes, because the student's slices may have changed since,
// and the judge must see what the receiver gets.
func bodyOf(name string, data []byte, kind reflect.Type) wire.Body {
	sent := reflect.New(kind)
	decode(name, data, sent.Interface())
	shown := view(sent)
	body, ok := shown.(wire.Body)
	if !ok {
		body = wire.Body{"Value": shown}
	}
	body["type"], body["gob"] = name, data
	return body
}
