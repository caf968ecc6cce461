// Package labrpc is a tiny network of our own, with the lines that the hooks of --tests look for.
package labrpc

import (
	"bytes"
	"encoding/gob"
	"math/rand"
	"reflect"
	"strings"
	"time"
)

// Service is the place of one server in the network.
type Service struct {
	IsCutOff bool
	rcvr     reflect.Value
}

func (svc *Service) Serve(rf interface{}) { svc.rcvr = reflect.ValueOf(rf) }

type ClientEnd struct{ From, To *Service }

type reqMsg struct {
	args []byte
}

func (e *ClientEnd) Call(svcMeth string, args interface{}, reply interface{}) bool {
	var req reqMsg
	var qb bytes.Buffer
	gob.NewEncoder(&qb).Encode(args)
	req.args = qb.Bytes()
	time.Sleep(time.Duration(rand.Intn(10)) * time.Millisecond)
	rep := struct{ ok bool }{!e.From.IsCutOff && !e.To.IsCutOff}
	argsv, replyv := reflect.New(reflect.TypeOf(args)), reflect.New(reflect.TypeOf(reply).Elem())
	if svc := e.To; rep.ok {
		gob.NewDecoder(&qb).Decode(argsv.Interface())
		function := svc.rcvr.MethodByName(strings.TrimPrefix(svcMeth, "Raft."))
		function.Call([]reflect.Value{argsv.Elem(), replyv})
	}
	if rep.ok {
		reflect.ValueOf(reply).Elem().Set(replyv.Elem())
		return true
	}
	return false
}
