//go:build faketime && go1.22

// Follows the servers that the course's tester starts and crashes. Each start is a sim.Life, to
// which the server's goroutines and prints belong. A server is watched, which means that its events
// are recorded, until it crashes, its Raft group is abandoned (see groups.go), or the test cleans
// up.

package course

import (
	"fmt"
	"reflect"

	"lab/adapter/virtual/sim"
)

// A server lasts from one start to the next crash. The tester lets it run on after the crash, but
// nothing that it does then is recorded.
type server struct {
	*sim.Life
	group     *group
	persister persister
	raft      any
	// For each snapshot's bytes, the index at which this server last took or installed it, also
	// before a restart.
	snapshots map[string]int
}

type persister interface{ ReadSnapshot() []byte }

// A link is a connection from a server to a peer, which is given by its name, such as "n2".
type link struct {
	from *server
	to   string
}

var (
	// owners finds a server by whatever a hook has at hand: its life, its Raft, its service, its
	// persister, or its apply channel.
	owners = map[any]*server{}
	// The keys are *labrpc.ClientEnd. Only the ends that lead to a server's peers are here.
	links = map[any]link{}
	// The persisters that the tester has made from those of earlier lives.
	isCopiedPersister = map[any]bool{}
	// The server whose constructor has returned last.
	newestServer *server
)

func nodeName(me int) string { return fmt.Sprint("n", me+1) }

func (g *group) isWatched() bool { return isWatching && !g.isAbandoned }

func (s *server) isWatched() bool { return s != nil && s.group.isWatched() && !s.Dead }

// currentServer returns the server of the calling goroutine, or nil.
func currentServer() *server { return owners[sim.Current()] }

// Watch takes a pointer to a variable that holds Raft's Make, or the constructor of a service. It
// wraps that function so that each call starts a server, and runs in that server's life.
func Watch(variable any) {
	function := reflect.ValueOf(variable).Elem()
	original := reflect.ValueOf(function.Interface())
	call := original.Call
	if original.Type().IsVariadic() {
		call = original.CallSlice
	}

	function.Set(reflect.MakeFunc(function.Type(), func(args []reflect.Value) (results []reflect.Value) {
		s := start(args)
		s.Run(func() { results = call(args) })
		newestServer = s
		if !tester.IsService {
			s.raft = results[0].Interface()
			owners[s.raft] = s
		}
		return results
	}))
}

// channelOf returns a map key for a channel. The channel itself would not do, because it can have
// several types, which differ in their direction.
func channelOf(applyCh any) any { return reflect.ValueOf(applyCh).UnsafePointer() }

// start registers a server, given the arguments of its constructor, which begin with the peers.
func start(args []reflect.Value) *server {
	peers := args[0]
	me, persisted := findNumberAndPersister(args)

	// With the tester of 2026, Launch has already begun the server's life.
	s := currentServer()
	if s == nil {
		names := make([]string, peers.Len())
		for i := range names {
			names[i] = fmt.Sprint(targets[peers.Index(i).Interface()])
		}
		s = launch(names, me, isCopiedPersister[persisted])
	}

	s.persister, owners[persisted] = persisted, s
	s.connect(peers)
	if !tester.IsService {
		applyCh := args[3] // As in Make(peers, me, persister, applyCh).
		owners[channelOf(applyCh.Interface())] = s
		s.boot()
	}
	return s
}

// findNumberAndPersister returns the first int, which is the server's number, and the first
// persister. Their positions differ among the constructors.
func findNumberAndPersister(args []reflect.Value) (me int, persisted persister) {
	me = -1
	for _, arg := range args {
		switch value := arg.Interface().(type) {
		case persister:
			if persisted == nil {
				persisted = value
			}
		case int:
			if me < 0 {
				me = value
			}
		}
	}
	return me, persisted
}

// launch begins a life of server number me, among the servers with these names. isRestart says that
// it gets the persisted state of an earlier life.
func launch(names []string, me int, isRestart bool) *server {
	g := groupFor(names, me, isRestart)
	s := &server{Life: sim.NewLifeIn(g.name, nodeName(me)), group: g, snapshots: map[string]int{}}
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
		links[peers.Index(peer).Interface()] = link{s, nodeName(peer)}
	}
}

// Serve is called when the tester gives the network a Raft or a service, right after it has made
// that.
func Serve(receiver any) {
	// The tester of 2026 calls this within the server's life. Earlier testers call it from outside,
	// so there the receiver belongs to the server that was made last.
	owners[receiver] = currentServer()
	if owners[receiver] == nil {
		owners[receiver] = newestServer
	}
	if _, isRaft := reflect.TypeOf(receiver).MethodByName("RequestVote"); isRaft {
		raftPackage = packageOf(receiver)
	}
}

// Crash is called when the tester copies a persister. That is how the tester crashes a server:
// whatever the server saves afterward is lost.
func Crash(persisted any) { owners[persisted].crash() }

// Copied is called with a persister, and with a pointer to the variable that holds its copy.
func Copied(original, variable any) {
	copied := reflect.ValueOf(variable).Elem().Interface()
	// The copy holds an earlier life's state if a server has used the original, or if the original is
	// such a copy itself.
	isCopiedPersister[copied] = owners[original] != nil || isCopiedPersister[original]
}

func (s *server) crash() {
	if s.isWatched() {
		s.Record("kill", "node", s.Node)
	}
	// A server of an abandoned group dies too, although that is not recorded. The kills during the
	// test's cleanup (when isWatching is false) don't count.
	if s != nil && isWatching {
		s.Dead = true
	}
}

// Start calls Raft's Start, so that its prints and the goroutines that it starts belong to its
// server. It uses reflection, because a student may have given the command a type of their own.
func Start(rf, command any) (index, term int, isLeader bool) {
	var results []reflect.Value
	method := reflect.ValueOf(rf).MethodByName("Start")
	argument := reflect.ValueOf(command).Convert(method.Type().In(0))
	owners[rf].within(func() { results = method.Call([]reflect.Value{argument}) })
	return int(results[0].Int()), int(results[1].Int()), results[2].Bool()
}

// Submit wraps the method with which a test of rsm (the course's replicated state machine) reaches
// a server without the network.
func Submit[Request, Err, Reply any](rf any, submit func(Request) (Err, Reply)) func(Request) (Err, Reply) {
	return func(request Request) (err Err, reply Reply) {
		owners[rf].within(func() { err, reply = submit(request) })
		return err, reply
	}
}

// within runs f in the server's life, or just calls f if the server is nil.
func (s *server) within(f func()) {
	if s == nil {
		f()
	} else {
		s.Run(f)
	}
}
