// Translates messages, entries, and the names of nodes between the notebook and etcd.

package main

import (
	"log"

	"go.etcd.io/etcd/raft"
	pb "go.etcd.io/etcd/raft/raftpb"
)

// Event is a timeout, a client's request, or a message. Each has only some of these fields.
type Event struct {
	Type         string  `json:"type"`
	Command      string  `json:"command,omitempty"`
	From         string  `json:"from,omitempty"`
	Term         uint64  `json:"term,omitempty"`
	LastLogIndex uint64  `json:"lastLogIndex,omitempty"`
	LastLogTerm  uint64  `json:"lastLogTerm,omitempty"`
	VoteGranted  bool    `json:"voteGranted,omitempty"`
	PrevLogIndex uint64  `json:"prevLogIndex,omitempty"`
	PrevLogTerm  uint64  `json:"prevLogTerm,omitempty"`
	Entries      []Entry `json:"entries,omitempty"`
	LeaderCommit uint64  `json:"leaderCommit,omitempty"`
	Success      bool    `json:"success,omitempty"`
	Index        uint64  `json:"index,omitempty"`
	RejectHint   uint64  `json:"rejectHint,omitempty"`
}

type Entry struct {
	Term    uint64 `json:"term"`
	Command string `json:"command,omitempty"`
}

func (n *Node) fromEtcdMessage(m pb.Message) object {
	var out object
	switch m.Type {
	case pb.MsgVote:
		out = object{"type": "RequestVote", "lastLogIndex": m.Index, "lastLogTerm": m.LogTerm}
	case pb.MsgVoteResp:
		out = object{"type": "RequestVoteReply", "voteGranted": !m.Reject}
	case pb.MsgApp:
		out = object{"type": "AppendEntries", "prevLogIndex": m.Index, "prevLogTerm": m.LogTerm,
			"entries": fromEtcdEntries(m.Entries), "leaderCommit": m.Commit}
	case pb.MsgAppResp:
		out = object{"type": "AppendEntriesReply", "success": !m.Reject, "index": m.Index, "rejectHint": m.RejectHint}
	case pb.MsgHeartbeat:
		out = object{"type": "Heartbeat", "leaderCommit": m.Commit}
	case pb.MsgHeartbeatResp:
		out = object{"type": "HeartbeatReply"}
	default:
		log.Panicf("the adapter can't send %s", m.Type)
	}
	out["from"], out["to"], out["term"] = n.name(m.From), n.name(m.To), m.Term
	return out
}

func (n *Node) toEtcdMessage(e Event) pb.Message {
	var m pb.Message
	switch e.Type {
	case "RequestVote":
		m = pb.Message{Type: pb.MsgVote, Index: e.LastLogIndex, LogTerm: e.LastLogTerm}
	case "RequestVoteReply":
		m = pb.Message{Type: pb.MsgVoteResp, Reject: !e.VoteGranted}
	case "AppendEntries":
		m = pb.Message{Type: pb.MsgApp, Index: e.PrevLogIndex, LogTerm: e.PrevLogTerm,
			Entries: toEtcdEntries(e.Entries, e.PrevLogIndex+1), Commit: e.LeaderCommit}
	case "AppendEntriesReply":
		m = pb.Message{Type: pb.MsgAppResp, Reject: !e.Success, Index: e.Index, RejectHint: e.RejectHint}
	case "Heartbeat":
		m = pb.Message{Type: pb.MsgHeartbeat, Commit: e.LeaderCommit}
	case "HeartbeatReply":
		m = pb.Message{Type: pb.MsgHeartbeatResp}
	default:
		log.Panicf("the adapter can't handle %s", e.Type)
	}
	m.From, m.To, m.Term = n.id(e.From), n.id(n.start.ID), e.Term
	return m
}

func fromEtcdEntries(entries []pb.Entry) []Entry {
	out := []Entry{}
	for _, entry := range entries {
		out = append(out, Entry{Term: entry.Term, Command: string(entry.Data)})
	}
	return out
}

func toEtcdEntries(entries []Entry, firstIndex uint64) (out []pb.Entry) {
	for i, entry := range entries {
		out = append(out, pb.Entry{Index: firstIndex + uint64(i), Term: entry.Term, Data: []byte(entry.Command)})
	}
	return out
}

func (n *Node) id(name string) uint64 {
	for i, known := range n.names {
		if known == name {
			return uint64(i + 1)
		}
	}
	return raft.None
}

// name is a string, or nil for nobody.
func (n *Node) name(id uint64) any {
	if id == raft.None {
		return nil
	}
	return n.names[id-1]
}
