//go:build faketime && go1.22

// Follows the servers that the tester starts and crashes.

package course

import (
	"fmt"
	"reflect"

	"lab/adapter/virtual/sim"
)

// A server from its start to its crash. The tester lets it run on after that, but unheard.
type server struct {
	*sim.Life
	group     *group
	persister persister
	raft      any
	// The index at which it has last taken or installed each snapshot, also in earlier lives.
	snapshots map[string]int
}

type persister interface{ ReadSnapshot() []byte }

type link struct {
	from *server
	to   string
}

var (
	// By its life, its Raft, its service, its persister, and its applyCh.
	owners = map[any]*server{}
	// By *labrpc.ClientEnd. Only those to a server's peers are here.
	links = map[any]link{}
	// The persisters that the tester has made from those of earlier lives.
	copies = map[any]bool{}
	// The one whose constructor has returned last.
	newest *server
)

func nodeOf(me int) string { return fmt.Sprint("n", me+1) }

func (g *group) isWatched() bool { return isWatching && !g.isLost }

func (s *server) isWatched() bool { return s != nil && s.group.isWatched() && !s.Dead }

// serverNow returns the server of the calling goroutine, or nil.
func serverNow() *server { return owners[sim.Current()] }

// Watch replaces the function in a variable with one that starts a life. That function is Raft's
// Make, or the constructor of a service. Its first int is the server's number.
func Watch(variable any) {
	held := reflect.ValueOf(variable).Elem()
	original := reflect.ValueOf(held.Interface())
	call := original.Call
	if original.Type().IsVariadic() {
		call = original.CallSlice
	}
	held.Set(reflect.MakeFunc(held.Type(), func(args []reflect.Value) (results []reflect.Value) {
		s := start(args)
		s.Run(func() { results = call(args) })
		if newest = s; !tester.IsService {
			s.raft = results[0].Interface()
			owners[s.raft] = s
		}
		return results
	}))
}

// One channel can have several types, which differ in their direction.
func channelOf(applyCh any) any { return reflect.ValueOf(applyCh).UnsafePointer() }

func start(args []reflect.Value) *server {
	peers, me := args[0], -1
	var saved persister
	for _, arg := range args {
		if each, is := arg.Interface().(persister); is && saved == nil {
			saved = each
		} else if each, is := arg.Interface().(int); is && me < 0 {
			me = each
		}
	}
	s := serverNow()
	if s == nil {
		names := make([]string, peers.Len())
		for i := range names {
			names[i] = fmt.Sprint(targets[peers.Index(i).Interface()])
		}
		s = launch(names, me, copies[saved])
	}
	s.persister, owners[saved] = saved, s
	s.connect(peers)
	if !tester.IsService {
		owners[channelOf(args[3].Interface())] = s
		s.boot()
	}
	return s
}

// launch begins a life of one of the servers with these names. In a restart, it gets the state of an earlier one.
func launch(names []string, me int, isRestart bool) *server {
	g := groupFor(names, me, isRestart)
	s := &server{Life: sim.NewLifeIn(g.name, nodeOf(me)), group: g, snapshots: map[string]int{}}
	if earlier := g.servers[me]; earlier != nil && g.isWatched() {
		earlier.crash()
		s.snapshots = earlier.snapshots
		s.Record("restart", "node", s.Node)
	}
	g.servers[me], owners[s.Life] = s, s
	return s
}

func (s *server) connect(peers reflect.Value) {
	for peer := range peers.Len() {
		links[peers.Index(peer).Interface()] = link{s, nodeOf(peer)}
	}
}

// Serve is called when the tester gives the network a Raft or a service, right after it has made that.
func Serve(receiver any) {
	if owners[receiver] = serverNow(); owners[receiver] == nil {
		owners[receiver] = newest
	}
	if _, isRaft := reflect.TypeOf(receiver).MethodByName("RequestVote"); isRaft {
		raftPackage = packageOf(receiver)
	}
}

// Crash is called when the tester copies a persister.
func Crash(saved any) { owners[saved].crash() }

// Copied is called with a pointer to that copy.
func Copied(saved, variable any) {
	copies[reflect.ValueOf(variable).Elem().Interface()] = owners[saved] != nil || copies[saved]
}

func (s *server) crash() {
	if s.isWatched() {
		s.Record("kill", "node", s.Node)
	}
	if s != nil && isWatching {
		s.Dead = true
	}
}

// Start calls Raft's Start, so that its prints and the goroutines that it starts belong to its server.
// A student may have given the command a type of their own.
func Start(rf, command any) (index, term int, isLeader bool) {
	var results []reflect.Value
	method := reflect.ValueOf(rf).MethodByName("Start")
	argument := reflect.ValueOf(command).Convert(method.Type().In(0))
	owners[rf].within(func() { results = method.Call([]reflect.Value{argument}) })
	return int(results[0].Int()), int(results[1].Int()), results[2].Bool()
}

// Submit wraps the method with which a test of rsm reaches a server without the network.
func Submit[Request, Err, Reply any](rf any, submit func(Request) (Err, Reply)) func(Request) (Err, Reply) {
	return func(request Request) (err Err, reply Reply) {
		owners[rf].within(func() { err, reply = submit(request) })
		return err, reply
	}
}

func (s *server) within(f func()) {
	if s == nil {
		f()
	} else {
		s.Run(f)
	}
}
