// Reads Raft's apply channel, and takes and installs snapshots. Each step is reported to the judge,
// which checks a run's recording (see NodeReport in apps/stress/judge/recording.ts). In a report,
// "takenAt" is the log index at which a snapshot was really taken.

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

// A snapshot is a stateMachine as JSON. Index is that of the last applied entry.
type stateMachine struct {
	Index  int
	Values store
}

// applyMsg has the fields of the student's ApplyMsg. The course added those for snapshots in 2021.
type applyMsg struct {
	CommandValid, SnapshotValid               bool
	Command                                   interface{}
	CommandIndex, SnapshotTerm, SnapshotIndex int
	Snapshot                                  []byte
}

// boot restores the snapshot with which the server starts. Without a snapshot, it reports index 0.
func (s *Service) boot(snapshot []byte) {
	takenAt := new(int) // This is a pointer because nil stands for an unreadable snapshot.
	if len(snapshot) > 0 {
		takenAt = s.restore(snapshot)
	}
	// "isStrict" tells the judge that this year's tester forbids applying an index again.
	s.host.Report("boot", "takenAt", takenAt, "isStrict", s.lab.RejectsRepeats)
}

func (s *Service) readAll(applyCh reflect.Value) {
	for {
		received, open := applyCh.Recv()
		if !open {
			return
		}

		m, knowsSnapshots := convertApplyMsg(reflect.Indirect(received))
		if m.SnapshotValid {
			s.install(m)
		} else if m.CommandValid {
			wasApplied := s.apply(m)
			if wasApplied && knowsSnapshots && m.CommandIndex%s.host.SnapshotInterval == 0 {
				s.takeSnapshot()
			}
		}
	}
}

// convertApplyMsg copies the fields of the student's ApplyMsg by name. It also reports whether that
// type has fields for snapshots.
func convertApplyMsg(received reflect.Value) (m applyMsg, knowsSnapshots bool) {
	into := reflect.ValueOf(&m).Elem()
	for i := 0; i < into.NumField(); i++ {
		field := received.FieldByName(into.Type().Field(i).Name)
		if field.IsValid() && field.Type().ConvertibleTo(into.Field(i).Type()) {
			into.Field(i).Set(field.Convert(into.Field(i).Type()))
		}
	}
	knowsSnapshots = received.FieldByName("SnapshotValid").IsValid() &&
		received.FieldByName("SnapshotIndex").IsValid()
	return m, knowsSnapshots
}

// apply reports an entry to the judge. It executes the entry, and returns true, only if the entry
// has the next index.
func (s *Service) apply(m applyMsg) bool {
	s.host.Report("apply", "index", m.CommandIndex, "command", fmt.Sprint(m.Command))
	if m.CommandIndex != s.state.Index+1 {
		return false
	}

	s.state.Index++
	// Raft may also apply entries of its own, such as a no-op.
	if c, isClientCommand := m.Command.(Command); isClientCommand {
		s.execute(c)
	}
	return true
}

// takeSnapshot blocks the reading of the apply channel while Raft's Snapshot runs, as the course's
// tester does.
func (s *Service) takeSnapshot() {
	var exit []lines.Location
	if rf, ok := s.Raft().(snapshotter); ok {
		// A struct of integers always encodes.
		data, _ := json.Marshal(s.state)
		exit = lines.Leaving(rf, func() { rf.Snapshot(s.state.Index, data) })
	}
	if s.host.HasSnapshot() {
		s.host.Report("compact", append(lines.Fields(exit), "index", s.state.Index)...)
	}
}

// install replaces the store with a snapshot from Raft. As in the course's tester, an older
// snapshot rolls the store back, and Raft must go on from there.
func (s *Service) install(m applyMsg) {
	// In some years of the course, Raft may refuse the snapshot through CondInstallSnapshot.
	if s.lab.AsksBeforeInstall {
		if rf, ok := s.Raft().(installer); ok && !rf.CondInstallSnapshot(m.SnapshotTerm, m.SnapshotIndex, m.Snapshot) {
			return
		}
	}
	takenAt := s.restore(m.Snapshot)
	s.host.Report("install", "index", m.SnapshotIndex, "takenAt", takenAt)
}

// restore loads a snapshot, and returns the index at which it was taken. It returns nil, and
// changes nothing, if the bytes are no snapshot of this service.
func (s *Service) restore(data []byte) *int {
	var state stateMachine
	if json.Unmarshal(data, &state) != nil || state.Values == nil {
		return nil
	}
	s.state = state
	return &state.Index
}
