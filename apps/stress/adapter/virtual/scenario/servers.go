//go:build faketime && go1.22

// Starts, pauses, and kills the servers. Each start builds a new Raft with the student's Make. Only
// the contents of the persister, the course's in-memory stand-in for a disk, survive a kill.

package scenario

import (
	"bytes"
	"reflect"
	"time"

	"lab/adapter/labrpc"
	"lab/adapter/rpc"
	"lab/adapter/service"
	"lab/adapter/virtual/sim"
)

type server struct {
	me   int // Its position among the peers.
	name string
	// It is nil while the server is down.
	life     *life
	isPaused bool
	// What its persister held when it was killed.
	state, snapshot []byte
}

// life is a server from one start to the next kill.
type life struct {
	server     *server
	goroutines *sim.Life
	service    *service.Service
	persister  reflect.Value
	// A cache of the RPC handlers, by name.
	handlers map[string]reflect.Value
	// The requests whose handlers have not returned, the oldest first.
	handling []*packet
	// When that list was last empty.
	busySince time.Duration
	// When it last sent a message, was started, or was resumed.
	lastSentAt time.Duration
}

func (l *life) isOver() bool {
	return l.server.life != l
}

// persisterField points to the private field "raftstate" or "snapshot", which the course's
// persister has had in every year. We can't take the persister's lock, because a goroutine that is
// paused or killed may hold it.
func (l *life) persisterField(field string) *[]byte {
	return (*[]byte)(l.persister.Elem().FieldByName(field).Addr().UnsafePointer())
}

func (l *life) handlerOf(method string) reflect.Value {
	if _, isKnown := l.handlers[method]; !isKnown {
		handler := rpc.HandlerOf(reflect.ValueOf(l.service.Raft()), method)
		l.handlers[method] = handler
	}
	return l.handlers[method]
}

func (r *run) start(s *server) {
	l := &life{
		server:     s,
		goroutines: sim.NewLife(s.name),
		persister:  r.lab.NewPersister(),
		handlers:   map[string]reflect.Value{},
		lastSentAt: sim.Now(),
	}
	s.life = l
	*l.persisterField("raftstate"), *l.persisterField("snapshot") = s.state, s.snapshot

	l.service = service.New(r.lab, service.Host{
		Report: func(kind string, fields ...any) {
			sim.Record(kind, append(fields, "node", s.name)...)
		},
		HasSnapshot:      func() bool { return len(*l.persisterField("snapshot")) > 0 },
		SnapshotInterval: r.profile.snapshotInterval,
	})

	peers := make([]*labrpc.ClientEnd, len(r.servers))
	for i := range peers {
		to := r.servers[i]
		peers[i] = labrpc.Over(func(method string, args, reply interface{}) bool {
			return r.call(l, to, method, args, reply)
		})
	}
	l.goroutines.Go(func() { l.service.Start(reflect.ValueOf(peers), s.me, l.persister, s.snapshot) })
}

func (r *run) kill(s *server) {
	l := s.life
	s.state = bytes.Clone(*l.persisterField("raftstate"))
	s.snapshot = bytes.Clone(*l.persisterField("snapshot"))
	s.life = nil
	l.goroutines.Stop()
	sim.Record("kill", "node", s.name)

	// The handlers that were running will never reply, so their calls fail.
	for _, request := range l.handling {
		r.fail(request)
	}
	r.tracker.forgetLastHeard(s)
}

func (r *run) restart(s *server) {
	sim.Record("restart", "node", s.name)
	r.start(s)
}

func (r *run) pause(s *server) {
	s.isPaused = true
	s.life.goroutines.Pause()
	sim.Record("pause", "node", s.name)
}

func (r *run) resume(s *server) {
	s.isPaused, s.life.lastSentAt = false, sim.Now()
	s.life.goroutines.Resume()
	sim.Record("resume", "node", s.name)
	r.tracker.forgetLastHeard(s)
}
