//go:build faketime && go1.22

// Starts, pauses, and kills the servers.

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
	me   int
	name string
	// It is nil while the server is down.
	life     *life
	isPaused bool
	// What its persister held when it was killed.
	state, snapshot []byte
}

// life is a server from one start to the next kill.
type life struct {
	server    *server
	threads   *sim.Life
	service   *service.Service
	persister reflect.Value
	handlers  map[string]reflect.Value
	// The requests whose handlers have not returned, the oldest first.
	handling []*packet
	// When that list was last empty.
	busySince time.Duration
	// When it last sent a message, or could not have.
	spokeAt time.Duration
}

func (l *life) isOver() bool {
	return l.server.life != l
}

// The fields that the persister has had in every year. We can't take its lock, because a goroutine
// that is paused or killed may hold it.
func (l *life) saved(field string) *[]byte {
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
	l := &life{server: s, threads: sim.NewLife(s.name), persister: r.lab.NewPersister(), spokeAt: sim.Now()}
	l.handlers = map[string]reflect.Value{}
	s.life = l
	*l.saved("raftstate"), *l.saved("snapshot") = s.state, s.snapshot
	l.service = service.New(r.lab, service.Host{
		Report:           func(kind string, fields ...any) { sim.Record(kind, append(fields, "node", s.name)...) },
		HasSnapshot:      func() bool { return len(*l.saved("snapshot")) > 0 },
		SnapshotInterval: r.mix.snapshotInterval,
	})
	peers := make([]*labrpc.ClientEnd, len(r.servers))
	for i := range peers {
		to := r.servers[i]
		peers[i] = labrpc.Over(func(method string, args, reply interface{}) bool {
			return r.call(l, to, method, args, reply)
		})
	}
	l.threads.Go(func() { l.service.Start(reflect.ValueOf(peers), s.me, l.persister, s.snapshot) })
}

func (r *run) kill(s *server) {
	l := s.life
	s.state, s.snapshot = bytes.Clone(*l.saved("raftstate")), bytes.Clone(*l.saved("snapshot"))
	s.life = nil
	l.threads.Stop()
	sim.Record("kill", "node", s.name)
	for _, request := range l.handling {
		r.fail(request)
	}
	r.lookout.heardAt[s.me] = 0
}

func (r *run) restart(s *server) {
	sim.Record("restart", "node", s.name)
	r.start(s)
}

func (r *run) pause(s *server) {
	s.isPaused = true
	s.life.threads.Pause()
	sim.Record("pause", "node", s.name)
}

func (r *run) resume(s *server) {
	s.isPaused, s.life.spokeAt = false, sim.Now()
	s.life.threads.Resume()
	sim.Record("resume", "node", s.name)
	r.lookout.heardAt[s.me] = 0
}
