// Package service is the key-value server on top of a student's Raft, in real and in virtual time.
// It also reports what Raft applies to the judge, which checks a run's recording. This file starts
// Raft, store.go serves the clients, and apply.go reads Raft's apply channel.
package service

import (
	"reflect"
	"sync"

	"lab/adapter/disk"
	"lab/adapter/wire"
)

// Lab is the student's Raft, and how the course's tester of that year reads the apply channel.
type Lab struct {
	// Make is the student's constructor. It is called by reflection, because the types of the
	// persister and of ApplyMsg are in different packages from year to year.
	Make interface{}
	// In 2021 and 2022, the tester asks CondInstallSnapshot before it installs a snapshot.
	AsksBeforeInstall bool
	// Since 2022, its tests with snapshots fail if an index is applied again.
	RejectsRepeats bool
}

// Host is what the service needs from its environment, which is either real or virtual time.
type Host struct {
	// Report passes an event to the judge. Its fields are pairs of a name and a value.
	Report func(kind string, fields ...interface{})
	// HasSnapshot reports whether the persister holds a snapshot.
	HasSnapshot func() bool
	// The service takes a snapshot after this many entries.
	SnapshotInterval int
}

// Service is a server from one start to the next crash.
type Service struct {
	lab  Lab
	host Host
	// rf is the student's Raft. Start sets it, and then closes made.
	rf   interface{}
	made chan struct{}
	// Only the goroutine that reads the apply channel uses this.
	state stateMachine
	// Each command whose client still waits, with the channel for its answer.
	waiting sync.Map
}

// New returns a service whose requests wait until Start has made its Raft.
func New(lab Lab, host Host) *Service {
	return &Service{lab: lab, host: host, made: make(chan struct{}), state: stateMachine{Values: store{}}}
}

// The positions in Make(peers, me, persister, applyCh).
const (
	persisterParam = 2
	applyChParam   = 3
)

// NewPersister returns a pointer to an empty persister of the type that Make takes.
func (lab Lab) NewPersister() reflect.Value {
	makeType := reflect.TypeOf(lab.Make)
	required := makeType.NumIn()
	// The course's tester passes no variadic options, so neither do we.
	if makeType.IsVariadic() {
		required--
	}

	persisterInterface := reflect.TypeOf((*disk.Persister)(nil)).Elem()
	matchesSkeleton := required == 4 && makeType.NumOut() == 1 &&
		makeType.In(applyChParam).Kind() == reflect.Chan &&
		makeType.In(persisterParam).Implements(persisterInterface)
	if !matchesSkeleton {
		wire.Fail("Your function Make has the wrong signature. It must take peers, me, persister, and applyCh, as in the course's skeleton.")
	}
	return reflect.New(makeType.In(persisterParam).Elem())
}

// Start restores the store from the persister's snapshot, and calls Make.
func (s *Service) Start(peers reflect.Value, me int, persister reflect.Value, snapshot []byte) {
	makeRaft := reflect.ValueOf(s.lab.Make)
	s.boot(snapshot)
	applyCh := reflect.MakeChan(reflect.ChanOf(reflect.BothDir, makeRaft.Type().In(applyChParam).Elem()), 0)
	go s.readAll(applyCh)

	results := makeRaft.Call([]reflect.Value{peers, reflect.ValueOf(me), persister, applyCh})
	s.rf = results[0].Interface()
	close(s.made)
}

// Raft waits for the result of Make. Raft may apply entries, and clients may ask, before it has
// returned.
func (s *Service) Raft() interface{} {
	<-s.made
	return s.rf
}

// propose calls Raft's Start by reflection, because some students give interface{} a name of their
// own.
func (s *Service) propose(c Command) (isLeader bool) {
	method := reflect.ValueOf(s.Raft()).MethodByName("Start")
	if !method.IsValid() || method.Type().NumIn() != 1 || method.Type().NumOut() != 3 ||
		!reflect.TypeOf(c).AssignableTo(method.Type().In(0)) {
		wire.Fail("Your Raft's method Start is missing or has the wrong signature. It must be Start(command interface{}) (int, int, bool), as in the course's skeleton.")
	}
	// The results are the index, the term, and isLeader.
	return method.Call([]reflect.Value{reflect.ValueOf(c)})[2].Bool()
}
