//go:build faketime && go1.22

// Package sockrpc stands in for the package by which the tester of 2026 and its processes call each
// other. A real socket would let the machine decide who goes next, so these are in memory.
package sockrpc

import (
	"reflect"
	"strings"
	"time"

	"lab/adapter/virtual/course"
	"lab/adapter/virtual/sim"
)

const (
	// As in the course's tester. It is why servers start a tenth of a second apart.
	redial = 100 * time.Millisecond
	// A call takes time, so that a tester that asks in a loop moves the clock.
	longestCall = 200 * time.Microsecond
)

// Dispatch runs a handler with encoded arguments, and returns its encoded reply.
type Dispatch = func(server, method, client string, args []byte) ([]byte, bool)

// The course's labrpc sets these, so that values are encoded and handlers are found as they really are.
var (
	Marshall   func(value any) []byte
	Unmarshall func(encoded []byte, into any)
	NewServer  func() (add func(service any), dispatch Dispatch)
)

var (
	listening = map[string]*RPCSrv{}
	// Each is closed when its process is killed. The tester is no life, and has none.
	killed = map[*sim.Life]chan struct{}{}
	// The service by which the tester takes messages for its network, and annotations.
	tester reflect.Value
	random = sim.NewRandom("sockets")
)

// SockName is empty, since there is no file for the tester to remove.
func SockName(string) string { return "" }

// CloseAll makes all calls to a life fail, also those that are waiting.
func CloseAll(life *sim.Life) {
	if each, isKnown := killed[life]; isKnown {
		close(each)
		delete(killed, life)
	}
	for name, server := range listening {
		if server.life == life {
			delete(listening, name)
		}
	}
}

type RPCSrv struct {
	name     string
	life     *sim.Life
	killed   chan struct{}
	add      func(service any)
	dispatch Dispatch
}

func NewRPCSrv(name string) *RPCSrv {
	life := sim.Current()
	if life != nil && killed[life] == nil {
		killed[life] = make(chan struct{})
	}
	s := &RPCSrv{name: name, life: life, killed: killed[life]}
	s.add, s.dispatch = NewServer()
	listening[name] = s
	return s
}

func (s *RPCSrv) Name() string { return s.name }

// Close takes no new clients. Those that it has can still call.
func (s *RPCSrv) Close() { delete(listening, s.name) }

func (s *RPCSrv) AddService(service any) {
	s.add(service)
	if value := reflect.ValueOf(service); reflect.Indirect(value).Type().Name() == "TesterRPC" {
		tester = value
	}
}

type RPCClnt struct {
	name   string
	server *RPCSrv
	closed chan struct{}
}

func NewRPCClnt(name, server string) *RPCClnt {
	for listening[server] == nil {
		time.Sleep(redial)
	}
	return &RPCClnt{name, listening[server], make(chan struct{})}
}

func (c *RPCClnt) Server() string { return c.server.name }

// Close makes all its calls fail, also those that are waiting.
func (c *RPCClnt) Close() {
	if !isClosed(c.closed) {
		close(c.closed)
	}
}

// RPC takes no time: it is the last leg of a call on the course's network, whose time passes in package course.
func (c *RPCClnt) RPC(method string, args []byte) ([]byte, bool) {
	var reply []byte
	var ok bool
	if !c.call(func() { reply, ok = c.server.dispatch(c.server.name, method, c.name, args) }) {
		return nil, false
	}
	return reply, ok
}

func (c *RPCClnt) RPCMarshall(method string, args, reply any) bool {
	// The message in it is encoded already, and package course knows it by the address of those bytes.
	if method == "TesterRPC.Forward" {
		return c.call(func() { CallTester(method, args, reply) })
	}
	encoded := Marshall(args)
	time.Sleep(time.Duration(1 + random.Int63n(int64(longestCall))))
	var answer []byte
	var ok bool
	course.OffNetwork(encoded, func() { answer, ok = c.RPC(method, encoded) })
	if ok {
		Unmarshall(answer, reply)
	}
	return ok
}

// CallTester calls a method of the tester directly. So an annotation, like a print, doesn't change a run.
func CallTester(method string, args, reply any) bool {
	tester.MethodByName(strings.TrimPrefix(method, "TesterRPC.")).Call([]reflect.Value{reflect.ValueOf(args), reflect.ValueOf(reply)})
	return true
}

// call runs a handler in the server's life, and says whether its reply has come back.
func (c *RPCClnt) call(handler func()) bool {
	if isClosed(c.closed) || isClosed(c.server.killed) {
		return false
	}
	done := make(chan struct{})
	c.server.life.Go(func() {
		handler()
		close(done)
	})
	select {
	case <-done:
		return true
	case <-c.closed:
	case <-c.server.killed:
	}
	return false
}

func isClosed(channel chan struct{}) bool {
	select {
	case <-channel:
		return true
	default:
		return false
	}
}
