// Package rpc has what our two networks share to call the student's handlers.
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
		wire.Fail("Raft called %s on a peer, but has no handler %[1]s(args, *reply).", method)
	}
	return handler
}

// Handle calls a handler, after fill has written the arguments through a pointer.
func Handle(handler reflect.Value, fill func(args interface{})) (reply interface{}, exit []lines.Place) {
	args, result := reflect.New(handler.Type().In(0)), reflect.New(handler.Type().In(1).Elem())
	fill(args.Interface())
	reply = result.Interface()
	return reply, lines.Leaving(reply, func() { handler.Call([]reflect.Value{args.Elem(), result}) })
}

// CannotBe ends the run because of an error of gob. done is "encoded" or "decoded".
func CannotBe(done, method string, err error) {
	wire.Fail("The arguments or the reply of %s can't be %s: %v", method, done, err)
}
