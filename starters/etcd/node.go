// Drives a RawNode: an event becomes a call, and each Ready becomes effects.

package main

import (
	"io"
	"log"
	"math"
	"reflect"
	"sort"

	"go.etcd.io/etcd/raft"
	pb "go.etcd.io/etcd/raft/raftpb"
)

type Node struct {
	start       Start
	history     string
	names       []string // of all nodes, sorted; etcd's IDs count them from 1
	raw         *raft.RawNode
	disk        Disk
	lastApplied uint64
	proposed    map[uint64]uint64 // the term of each index that a client is waiting for
}

// Disk tells etcd who the voters are. RawNode.Bootstrap would put them into the log instead.
type Disk struct {
	*raft.MemoryStorage
	voters []uint64
}

func (d Disk) InitialState() (pb.HardState, pb.ConfState, error) {
	hardState, _, err := d.MemoryStorage.InitialState()
	return hardState, pb.ConfState{Voters: d.voters}, err
}

func newNode(start Start) *Node {
	n := &Node{start: start, history: toJSON(start), proposed: map[uint64]uint64{}}
	n.names = append([]string{start.ID}, start.Peers...)
	sort.Strings(n.names)
	n.disk.MemoryStorage = raft.NewMemoryStorage()
	for _, name := range n.names {
		n.disk.voters = append(n.disk.voters, n.id(name))
	}
	saved := start.Saved
	must(n.disk.Append(toEtcdEntries(saved.Log, 1)))
	must(n.disk.SetHardState(pb.HardState{
		Term: saved.CurrentTerm, Vote: n.id(saved.VotedFor), Commit: saved.CommitIndex,
	}))
	var err error
	n.raw, err = raft.NewRawNode(&raft.Config{
		ID:      n.id(start.ID),
		Storage: n.disk,
		// The notebook runs the timers. One tick is a heartbeat, and no number of ticks is an election.
		HeartbeatTick: 1,
		ElectionTick:  1 << 29,
		// One entry per message, because large batches hide bugs such as that of Figure 8.
		MaxSizePerMsg:             0,
		MaxCommittedSizePerReady:  math.MaxUint64,
		MaxInflightMsgs:           256,
		DisableProposalForwarding: true,
		Logger:                    &raft.DefaultLogger{Logger: log.New(io.Discard, "", 0)},
	})
	must(err)
	return n
}

func (n *Node) step(event Event) []object {
	n.history += "\n" + toJSON(event)
	effects := []object{}
	wasLeader := n.isLeader()
	n.raw.TickQuiesced() // only adds 1 to electionElapsed, so that we can see a reset

	switch event.Type {
	case "ElectionTimeout":
		must(n.raw.Campaign())
	case "HeartbeatTimeout":
		if wasLeader {
			n.raw.Tick()
		}
	case "ClientRequest":
		if n.raw.Propose([]byte(event.Command)) == nil {
			// Every Ready so far is on disk, so the new entry comes right after it.
			n.proposed[n.lastIndex()+1] = n.raw.BasicStatus().Term
		} else {
			effects = append(effects, n.answer(event.Command, false))
		}
	default:
		must(n.raw.Step(n.toEtcdMessage(event)))
	}

	for n.raw.HasReady() {
		ready := n.raw.Ready()
		// The order matters: no message may leave before the write that it depends on.
		effects = append(effects, n.persist(ready)...)
		effects = append(effects, n.send(ready.Messages)...)
		effects = append(effects, n.apply(ready.CommittedEntries)...)
		n.raw.Advance(ready)
	}

	if n.electionElapsed() == 0 {
		effects = append(effects, object{"type": "restartTimer", "timer": "election"})
	}
	if n.isLeader() && (!wasLeader || event.Type == "HeartbeatTimeout") {
		effects = append(effects, object{"type": "restartTimer", "timer": "heartbeat"})
	}
	return effects
}

func (n *Node) persist(ready raft.Ready) []object {
	fields := object{}
	if len(ready.Entries) > 0 {
		must(n.disk.Append(ready.Entries))
		first := ready.Entries[0].Index
		fields["log"] = object{"upTo": first - 1, "from": first, "entries": fromEtcdEntries(ready.Entries)}
	}
	if hardState := ready.HardState; !raft.IsEmptyHardState(hardState) {
		must(n.disk.SetHardState(hardState))
		fields["currentTerm"] = hardState.Term
		fields["votedFor"] = n.name(hardState.Vote)
		fields["commitIndex"] = hardState.Commit
	}
	if len(fields) == 0 {
		return nil
	}
	return []object{{"type": "persist", "fields": fields}}
}

func (n *Node) send(messages []pb.Message) (effects []object) {
	for _, message := range messages {
		if *uncappedHeartbeats && message.Type == pb.MsgHeartbeat {
			message.Commit = n.raw.BasicStatus().Commit
		}
		effects = append(effects, object{"type": "send", "message": n.fromEtcdMessage(message)})
	}
	return effects
}

func (n *Node) apply(entries []pb.Entry) (effects []object) {
	for _, entry := range entries {
		n.lastApplied = entry.Index
		command := string(entry.Data)
		if command == "" {
			continue // a new leader's no-op
		}
		effects = append(effects, object{"type": "apply", "index": entry.Index, "command": command})
		if n.proposed[entry.Index] == entry.Term {
			effects = append(effects, n.answer(command, true))
		}
	}
	return effects
}

func (n *Node) answer(command string, applied bool) object {
	leader := n.name(n.raw.BasicStatus().Lead)
	return object{"type": "answer", "command": command, "applied": applied, "leaderId": leader}
}

var roles = map[raft.StateType]string{
	raft.StateFollower: "follower", raft.StateCandidate: "candidate", raft.StateLeader: "leader",
}

// state has what the grader reads. Only $private is ever read back.
func (n *Node) state() object {
	status := n.raw.Status()
	// Entries fails if the log is empty, and then there are none.
	entries, _ := n.disk.Entries(1, n.lastIndex()+1, math.MaxUint64)
	matchIndex := object{}
	for id, progress := range status.Progress {
		if id != status.ID {
			matchIndex[n.names[id-1]] = progress.Match
		}
	}
	return object{
		"id":          n.start.ID,
		"peers":       n.start.Peers,
		"role":        roles[status.RaftState],
		"currentTerm": status.Term,
		"votedFor":    n.name(status.Vote),
		"leaderId":    n.name(status.Lead),
		"log":         fromEtcdEntries(entries),
		"commitIndex": status.Commit,
		"lastApplied": n.lastApplied,
		"matchIndex":  matchIndex,
		"$private":    n.history,
	}
}

func (n *Node) isLeader() bool {
	return n.raw.BasicStatus().RaftState == raft.StateLeader
}

func (n *Node) lastIndex() uint64 {
	index, err := n.disk.LastIndex()
	must(err)
	return index
}

// electionElapsed reads a private field, because nothing public says when etcd resets its timer.
func (n *Node) electionElapsed() int64 {
	return reflect.ValueOf(n.raw).Elem().FieldByName("raft").Elem().FieldByName("electionElapsed").Int()
}
