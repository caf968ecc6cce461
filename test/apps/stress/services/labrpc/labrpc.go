// Package labrpc is a tiny network of our own for services, with the lines that the hooks of --tests look for.
package labrpc

import (
	"bytes"
	"encoding/gob"
	"math/rand"
	"reflect"
	"strings"
	"time"
)

// Network needs no lock, because it only runs in virtual time.
type Network struct {
	LosesReplies bool
	// A server that is down has no entry.
	Servers     map[string][]*Service
	ends        map[int]*ClientEnd
	connections map[int]string
}

func MakeNetwork() *Network {
	return &Network{Servers: map[string][]*Service{}, ends: map[int]*ClientEnd{}, connections: map[int]string{}}
}

type ClientEnd struct {
	IsCutOff bool
	rn       *Network
	name     int
}

func (rn *Network) EndTo(servername string) *ClientEnd {
	endname := len(rn.ends)
	rn.ends[endname] = &ClientEnd{rn: rn, name: endname}
	rn.connections[endname] = servername
	return rn.ends[endname]
}

type Service struct{ rcvr reflect.Value }

func MakeService(rcvr interface{}) *Service {
	return &Service{reflect.ValueOf(rcvr)}
}

func (e *ClientEnd) serviceFor(svcMeth string) *Service {
	for _, svc := range e.rn.Servers[e.rn.connections[e.name]] {
		if !e.IsCutOff && strings.HasPrefix(svcMeth, svc.rcvr.Elem().Type().Name()+".") {
			return svc
		}
	}
	return nil
}

type reqMsg struct {
	args []byte
}

func (e *ClientEnd) Call(svcMeth string, args interface{}, reply interface{}) bool {
	var req reqMsg
	var qb bytes.Buffer
	gob.NewEncoder(&qb).Encode(args)
	req.args = qb.Bytes()
	time.Sleep(time.Duration(5+rand.Intn(10)) * time.Millisecond)
	svc := e.serviceFor(svcMeth)
	argsv, replyv := reflect.New(reflect.TypeOf(args)), reflect.New(reflect.TypeOf(reply).Elem())
	if svc != nil {
		gob.NewDecoder(&qb).Decode(argsv.Interface())
		function := svc.rcvr.MethodByName(svcMeth[strings.Index(svcMeth, ".")+1:])
		done := make(chan bool, 1)
		go func() {
			function.Call([]reflect.Value{argsv.Elem(), replyv})
			done <- true
		}()
		// The caller doesn't wait for a server that has crashed.
		for isDone := false; !isDone && svc == e.serviceFor(svcMeth); {
			select {
			case isDone = <-done:
			case <-time.After(100 * time.Millisecond):
			}
		}
	}
	isLost := e.rn.LosesReplies && rand.Intn(5) == 0
	rep := struct{ ok bool }{svc != nil && svc == e.serviceFor(svcMeth) && !isLost}
	if rep.ok {
		reflect.ValueOf(reply).Elem().Set(replyv.Elem())
		return true
	}
	return false
}
