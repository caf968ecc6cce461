//go:build faketime && go1.22

// Records what passes between a Raft and the course's tester: applied commands, and snapshots that
// are taken or installed (see NodeReport in apps/stress/judge/recording.ts). The hooks identify a
// server by its apply channel, through the map owners, which gives nil for an unknown channel. A
// server is watched as long as its events belong in the recording, and a nil server never is.

package course

import (
	"fmt"
	"hash/crc32"

	"lab/adapter/lines"
	"lab/adapter/virtual/sim"
)

// A longer command is shortened, and gets a checksum. One test has commands of 5,000 characters.
const longestCommand = 80

// snapshotIndexes maps a snapshot's bytes to the indexes with which the tester has passed them to
// Raft's Snapshot. In 2021, a snapshot holds only the last command, so there can be several.
var snapshotIndexes = map[string][]int{}

func (s *server) report(kind string, fields ...any) {
	if tester.WatchesApplyCh && s.isWatched() {
		sim.Record(kind, append([]any{"node", s.Node}, fields...)...)
	}
}

// boot reports the index of the snapshot with which a server starts, or 0 if it has none.
func (s *server) boot() {
	var at any = 0
	if snapshot := s.persister.ReadSnapshot(); len(snapshot) > 0 {
		// s.snapshots has the index at which this server last took or installed these bytes.
		at = findSnapshotIndex(snapshot, s.snapshots[string(snapshot)])
	}
	s.report("boot", "takenAt", at, "isStrict", tester.RejectsRepeats)
}

// findSnapshotIndex returns the index at which a snapshot was taken: the expected index if that is
// among the candidates, and otherwise the latest candidate. It returns nil, which is recorded as
// null, for bytes that the tester has not written.
func findSnapshotIndex(snapshot []byte, expected int) any {
	var latest any
	for _, index := range snapshotIndexes[string(snapshot)] {
		if index == expected {
			return index
		}
		latest = index
	}
	return latest
}

// Apply is called for each message that the tester receives from an apply channel.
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
		s.report("install", "index", index, "takenAt", findSnapshotIndex(snapshot, index))
	}
}

// Snapshot wraps the tester's call of Raft's Snapshot, and reports it if the persister then holds a
// snapshot.
func Snapshot(applyCh any, index int, snapshot []byte, call func()) {
	s := owners[channelOf(applyCh)]
	snapshotIndexes[string(snapshot)] = append(snapshotIndexes[string(snapshot)], index)
	if s.isWatched() {
		s.snapshots[string(snapshot)] = index
	}

	var exit []lines.Location
	// Run the call as this server's code, and note the line at which Raft's Snapshot returns.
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
