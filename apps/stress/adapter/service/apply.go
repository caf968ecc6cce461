// Reads the apply channel, takes snapshots, and reports both to the judge (see Report in recording.ts).

package service

import (
	"encoding/json"
	"fmt"
	"reflect"

	"lab/adapter/lines"
)

type snapshotter interface {
	Snapshot(index int, snapshot []byte)
}

type installer interface {
	CondInstallSnapshot(term int, index int, snapshot []byte) bool
}

// What a snapshot holds.
type machine struct {
	Index  int
	Values store
}

// The fields of ApplyMsg. Those for snapshots came in 2021.
type applyMsg struct {
	CommandValid, SnapshotValid               bool
	Command                                   interface{}
	CommandIndex, SnapshotTerm, SnapshotIndex int
	Snapshot                                  []byte
}

func (s *Service) boot(snapshot []byte) {
	takenAt := new(int)
	if len(snapshot) > 0 {
		takenAt = s.restore(snapshot)
	}
	s.host.Report("boot", "takenAt", takenAt, "isStrict", s.lab.RejectsRepeats)
}

func (s *Service) readAll(applyCh reflect.Value) {
	for {
		received, open := applyCh.Recv()
		if !open {
			return
		}
		m, knowsSnapshots := read(reflect.Indirect(received))
		if m.SnapshotValid {
			s.install(m)
		} else if m.CommandValid && s.apply(m) && knowsSnapshots && m.CommandIndex%s.host.SnapshotInterval == 0 {
			s.takeSnapshot()
		}
	}
}

func read(received reflect.Value) (m applyMsg, knowsSnapshots bool) {
	into := reflect.ValueOf(&m).Elem()
	for i := 0; i < into.NumField(); i++ {
		field := received.FieldByName(into.Type().Field(i).Name)
		if field.IsValid() && field.Type().ConvertibleTo(into.Field(i).Type()) {
			into.Field(i).Set(field.Convert(into.Field(i).Type()))
		}
	}
	return m, received.FieldByName("SnapshotValid").IsValid() && received.FieldByName("SnapshotIndex").IsValid()
}

// apply reports whether the entry was the next one. The store takes no other.
func (s *Service) apply(m applyMsg) bool {
	s.host.Report("apply", "index", m.CommandIndex, "command", fmt.Sprint(m.Command))
	if m.CommandIndex != s.state.Index+1 {
		return false
	}
	s.state.Index++
	// Anything else is an entry of Raft's own, such as a no-op.
	if c, isOurs := m.Command.(Command); isOurs {
		s.execute(c)
	}
	return true
}

// Like the course's tester, this doesn't read applyCh while Snapshot runs.
func (s *Service) takeSnapshot() {
	var exit []lines.Place
	if rf, ok := s.Raft().(snapshotter); ok {
		// A struct of integers always encodes.
		data, _ := json.Marshal(s.state)
		exit = lines.Leaving(rf, func() { rf.Snapshot(s.state.Index, data) })
	}
	if s.host.HasSnapshot() {
		s.host.Report("compact", append(lines.Fields(exit), "index", s.state.Index)...)
	}
}

// As in the course's tester, an older snapshot takes the store back, and Raft must go on from there.
func (s *Service) install(m applyMsg) {
	if s.lab.AsksBeforeInstall {
		if rf, ok := s.Raft().(installer); ok && !rf.CondInstallSnapshot(m.SnapshotTerm, m.SnapshotIndex, m.Snapshot) {
			return
		}
	}
	s.host.Report("install", "index", m.SnapshotIndex, "takenAt", s.restore(m.Snapshot))
}

// restore returns the index at which the snapshot was taken, or nil if it is none of ours.
func (s *Service) restore(data []byte) *int {
	var state machine
	if json.Unmarshal(data, &state) != nil || state.Values == nil {
		return nil
	}
	s.state = state
	return &state.Index
}
