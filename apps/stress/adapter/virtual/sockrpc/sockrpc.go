//go:build faketime && go1.22

// Package sockrpc replaces the package through which the course's tester of 2026 and its server
// processes call each other. A real socket would let the operating system decide who runs next, so
// these calls stay in memory. A process is simulated by a sim.Life, which is the set of goroutines
// of one server until it is killed. The RPC types keep the course's names.
package sockrpc

import (
	"reflect"
	"strings"
	"time"

	"lab/adapter/virtual/course"
	"lab/adapter/virtual/sim"
)

const (
	// The course's tester uses the same interval. It is why servers start a tenth of a second apart.
	redialInterval = 100 * time.Millisecond
	// A call takes time, so that a tester that asks in a loop moves the clock.
	longestCall = 200 * time.Microsecond
)

// Dispatch runs a handler with encoded arguments, and returns its encoded reply.
type Dispatch = func(server, method, client string, args []byte) ([]byte, bool)

// Our copy of the course's labrpc sets these variables, so that the course's own code still encodes
// the values and finds the handlers.
var (
	Marshall   func(value any) []byte
	Unmarshall func(encoded []byte, into any)
	NewServer  func() (add func(service any), dispatch Dispatch)
)

var (
	listening = map[string]*RPCSrv{}
	// Each channel is closed when its process is killed. A socket that is opened outside of any life
	// has a nil channel.
	killed = map[*sim.Life]chan struct{}{}
	// The service by which the tester takes messages for its network, and annotations.
	tester reflect.Value
	random = sim.NewRandom("sockets")
)

// SockName is empty, since there is no file for the tester to remove.
func SockName(string) string { return "" }

// CloseAll makes all calls to a life fail, also those that are waiting.
func CloseAll(life *sim.Life) {
	if channel, isKnown := killed[life]; isKnown {
		close(channel)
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

// Close stops accepting clients. Clients that are already connected can still call.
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

// NewRPCClnt waits until the server listens, and connects to it.
func NewRPCClnt(name, server string) *RPCClnt {
	for listening[server] == nil {
		time.Sleep(redialInterval)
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

// RPC makes a call with encoded arguments. It takes no time, because it is the last leg of a call
// on the course's network, and package course adds the delay for such a call.
func (c *RPCClnt) RPC(method string, args []byte) ([]byte, bool) {
	var reply []byte
	var ok bool
	if !c.call(func() { reply, ok = c.server.dispatch(c.server.name, method, c.name, args) }) {
		return nil, false
	}
	return reply, ok
}

// RPCMarshall makes a call between the tester and a process, and encodes and decodes its values.
func (c *RPCClnt) RPCMarshall(method string, args, reply any) bool {
	// Forward hands the tester a message for its network. That message is already encoded, and must
	// not be copied, because package course recognizes it by the address of its bytes.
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

// CallTester calls a method of the tester directly, without a delay or a goroutine. So an
// annotation for the tester's timeline, like a print, doesn't change a run.
func CallTester(method string, args, reply any) bool {
	handler := tester.MethodByName(strings.TrimPrefix(method, "TesterRPC."))
	handler.Call([]reflect.Value{reflect.ValueOf(args), reflect.ValueOf(reply)})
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
