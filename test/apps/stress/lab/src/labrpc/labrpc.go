// Package labrpc has just enough of the course's package for the lab to compile on its own.
package labrpc

type ClientEnd struct{}

func (*ClientEnd) Call(method string, args, reply interface{}) bool { return false }
