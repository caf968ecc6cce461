//go:build faketime && go1.22

// Reports what passes between a Raft and the tester (see Report in recording.ts).

package course

import (
	"fmt"
	"hash/crc32"

	"lab/adapter/lines"
	"lab/adapter/virtual/sim"
)

// One test has commands of 5,000 characters.
const longestCommand = 80

// The indexes with which the tester has passed these bytes to Snapshot. In 2021, a snapshot is
// only the last command, so there can be several.
var taken = map[string][]int{}

func (s *server) report(kind string, fields ...any) {
	if tester.WatchesApplyCh && s.isWatched() {
		sim.Record(kind, append([]any{"node", s.Node}, fields...)...)
	}
}

func (s *server) boot() {
	var at any = 0
	if snapshot := s.persister.ReadSnapshot(); len(snapshot) > 0 {
		at = takenAt(snapshot, s.snapshots[string(snapshot)])
	}
	s.report("boot", "takenAt", at, "isStrict", tester.RejectsRepeats)
}

// takenAt prefers the expected index, and returns nil for bytes that no tester has written.
func takenAt(snapshot []byte, expected int) (at any) {
	for _, index := range taken[string(snapshot)] {
		if at = index; index == expected {
			break
		}
	}
	return at
}

// Apply is called for each message that the tester receives.
func Apply(applyCh any, isCommand bool, index int, command any) {
	if !isCommand {
		return
	}
	text := fmt.Sprint(command)
	if len(text) > longestCommand {
		text = fmt.Sprintf("%s… (%x)", text[:longestCommand], crc32.ChecksumIEEE([]byte(text)))
	}
	owners[channelOf(applyCh)].report("apply", "index", index, "command", text)
}

// Install is called when the tester accepts a snapshot.
func Install(applyCh any, index int, snapshot []byte) {
	if s := owners[channelOf(applyCh)]; s.isWatched() {
		s.snapshots[string(snapshot)] = index
		s.report("install", "index", index, "takenAt", takenAt(snapshot, index))
	}
}

// Snapshot is called with the tester's own call of Raft's Snapshot.
func Snapshot(applyCh any, index int, snapshot []byte, call func()) {
	s := owners[channelOf(applyCh)]
	taken[string(snapshot)] = append(taken[string(snapshot)], index)
	if s.isWatched() {
		s.snapshots[string(snapshot)] = index
	}
	var exit []lines.Place
	s.within(func() { exit = lines.Leaving(raftOf(s), call) })
	if s.isWatched() && len(s.persister.ReadSnapshot()) > 0 {
		s.report("compact", append(lines.Fields(exit), "index", index)...)
	}
}

// raftOf returns nil until Make has returned.
func raftOf(s *server) any {
	if s == nil {
		return nil
	}
	return s.raft
}
