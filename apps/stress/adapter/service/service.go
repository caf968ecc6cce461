// Package service is the key-value server on top of a student's Raft, in real and in virtual time.
package service

import (
	"reflect"
	"sync"

	"lab/adapter/disk"
	"lab/adapter/wire"
)

// Lab is the student's Raft, and how the course's tester of that year reads the apply channel.
type Lab struct {
	// It is called by reflection, because the types of the persister and of ApplyMsg are in
	// different packages from year to year.
	Make interface{}
	// In 2021 and 2022, the tester asks CondInstallSnapshot before it installs a snapshot.
	AsksBeforeInstall bool
	// Since 2022, its tests with snapshots fail if an index is applied again.
	RejectsRepeats bool
}

// Host is what the service needs from the place where it runs.
type Host struct {
	// Report passes an event to the judge. Its fields are pairs of a name and a value.
	Report func(kind string, fields ...interface{})
	// HasSnapshot reports whether the persister has one.
	HasSnapshot func() bool
	// The service takes a snapshot after this many entries.
	SnapshotInterval int
}

// Service is one life of a server.
type Service struct {
	lab  Lab
	host Host
	rf   interface{}
	made chan struct{}
	// Only the goroutine that reads the apply channel uses this.
	state machine
	// Each command whose client still waits, with the channel for its answer.
	waiting sync.Map
}

// New returns a service whose requests wait until Start has made its Raft.
func New(lab Lab, host Host) *Service {
	return &Service{lab: lab, host: host, made: make(chan struct{}), state: machine{Values: store{}}}
}

// NewPersister returns a pointer to an empty persister of the type that Make takes.
func (lab Lab) NewPersister() reflect.Value {
	kind := reflect.TypeOf(lab.Make)
	required := kind.NumIn()
	// The course's tester leaves out options at the end, and so do we.
	if kind.IsVariadic() {
		required--
	}
	if required != 4 || kind.NumOut() != 1 || kind.In(3).Kind() != reflect.Chan ||
		!kind.In(2).Implements(reflect.TypeOf((*disk.Persister)(nil)).Elem()) {
		wire.Fail("Make must take peers, me, persister, and applyCh, as in the course's skeleton.")
	}
	return reflect.New(kind.In(2).Elem())
}

// Start restores the store from the persister's snapshot, and calls Make.
func (s *Service) Start(peers reflect.Value, me int, persister reflect.Value, snapshot []byte) {
	makeRaft := reflect.ValueOf(s.lab.Make)
	s.boot(snapshot)
	applyCh := reflect.MakeChan(reflect.ChanOf(reflect.BothDir, makeRaft.Type().In(3).Elem()), 0)
	go s.readAll(applyCh)
	s.rf = makeRaft.Call([]reflect.Value{peers, reflect.ValueOf(me), persister, applyCh})[0].Interface()
	close(s.made)
}

// Raft waits for the result of Make. Raft may apply entries, and clients may ask, before it has returned.
func (s *Service) Raft() interface{} {
	<-s.made
	return s.rf
}

// propose calls Start by reflection, because some students give interface{} a name of their own.
func (s *Service) propose(c Command) (isLeader bool) {
	method := reflect.ValueOf(s.Raft()).MethodByName("Start")
	if !method.IsValid() || method.Type().NumIn() != 1 || method.Type().NumOut() != 3 ||
		!reflect.TypeOf(c).AssignableTo(method.Type().In(0)) {
		wire.Fail("Raft must have Start(command interface{}) (int, int, bool), as in the course's skeleton.")
	}
	return method.Call([]reflect.Value{reflect.ValueOf(c)})[2].Bool()
}
