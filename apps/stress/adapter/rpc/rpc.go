// Package rpc calls a student's RPC handlers by reflection. The network for real time (labrpc) and
// the one for virtual time (virtual/scenario) share it.
package rpc

import (
	"reflect"
	"strings"

	"lab/adapter/lines"
	"lab/adapter/wire"
)

// MethodIn returns the last part of a name such as "Raft.RequestVote".
func MethodIn(name string) string {
	return name[strings.LastIndex(name, ".")+1:]
}

// HandlerOf finds the method of the student's Raft that handles a call.
func HandlerOf(raft reflect.Value, method string) reflect.Value {
	handler := raft.MethodByName(method)
	if !handler.IsValid() || handler.Type().NumIn() != 2 || handler.Type().In(1).Kind() != reflect.Ptr {
		wire.Fail("Your Raft called %s on a peer, but it does not define a handler of the form %[1]s(args, *reply).", method)
	}
	return handler
}

// Handle calls a handler, after fill has written the arguments through a pointer. It returns a
// pointer to the reply, and the line at which the handler returned, if that is known.
func Handle(handler reflect.Value, fill func(args interface{})) (reply interface{}, exit []lines.Location) {
	args, result := reflect.New(handler.Type().In(0)), reflect.New(handler.Type().In(1).Elem())
	fill(args.Interface())
	reply = result.Interface()
	return reply, lines.Leaving(reply, func() { handler.Call([]reflect.Value{args.Elem(), result}) })
}

// CannotBe ends the run because of an error of gob. done is "encoded" or "decoded".
func CannotBe(done, method string, err error) {
	wire.Fail("The arguments or the reply of the RPC %s could not be %s: %v", method, done, err)
}
