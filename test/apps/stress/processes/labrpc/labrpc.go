// Package labrpc is a tiny network of our own that passes on encoded calls, with the lines that the hooks for 2026 look for.
package labrpc

import (
	"bytes"
	"encoding/gob"
	"reflect"
	"strings"
)

func Marshall(value interface{}) []byte {
	var encoded bytes.Buffer
	gob.NewEncoder(&encoded).Encode(value)
	return encoded.Bytes()
}

func Unmarshall(encoded []byte, into interface{}) {
	gob.NewDecoder(bytes.NewReader(encoded)).Decode(into)
}

type Carrier = func(to int, method string, args []byte) ([]byte, bool)

type ClientEnd struct {
	to    int
	callf Carrier
}

func NewEnds(count int, carry Carrier) (ends []*ClientEnd) {
	for to := 0; to < count; to++ {
		ends = append(ends, &ClientEnd{to, carry})
	}
	return ends
}

func (e *ClientEnd) Call(svcMeth string, args interface{}, reply interface{}) bool {
	answer, ok := e.callf(e.to, svcMeth, Marshall(args))
	if ok {
		Unmarshall(answer, reply)
	}
	return ok
}

type outcome struct {
	answer []byte
	ok     bool
}

type request struct {
	args    []byte
	replyCh chan outcome
}

// Carry waits for what becomes of a call.
func Carry(args []byte, deliver func() ([]byte, bool)) ([]byte, bool) {
	req := request{args, make(chan outcome)}
	go func() {
		answer, ok := deliver()
		req.replyCh <- outcome{answer, ok}
	}()
	rep := <-req.replyCh
	return rep.answer, rep.ok
}

type Service struct{ rcvr reflect.Value }

func MakeService(receiver interface{}) Service { return Service{reflect.ValueOf(receiver)} }

// Server has its services by the names of their types.
type Server map[string]Service

func MakeServer() Server { return Server{} }

func (s Server) AddService(svc Service) { s[svc.rcvr.Elem().Type().Name()] = svc }

func (s Server) Dispatch(_, method, _ string, args []byte) ([]byte, bool) {
	names := strings.Split(method, ".")
	svc, req := s[names[0]], request{args: args}
	function := svc.rcvr.MethodByName(names[1])
	argsv, replyv := reflect.New(function.Type().In(0)), reflect.New(function.Type().In(1).Elem())
	Unmarshall(req.args, argsv.Interface())
	function.Call([]reflect.Value{argsv.Elem(), replyv})
	return Marshall(replyv.Interface()), true
}
