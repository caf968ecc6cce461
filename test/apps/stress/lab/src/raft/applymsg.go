// What Raft hands to the service. Since 2025, this is in the package raftapi.

package raft

type ApplyMsg struct {
	CommandValid bool
	CommandIndex int
	Command      interface{}

	SnapshotValid bool
	SnapshotIndex int
	SnapshotTerm  int
	Snapshot      []byte
}
