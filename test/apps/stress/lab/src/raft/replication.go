// Log replication and commitment (§5.3 and §5.4.2).

package raft

import (
	"math/rand"
	"time"
)

type AppendEntriesArgs struct {
	Term, LeaderId, PrevLogIndex, PrevLogTerm int
	Entries                                   []Entry
	LeaderCommit                              int
}

type AppendEntriesReply struct {
	Term    int
	Success bool
	// Where the leader should try next, or 0 if its term was refused.
	ConflictIndex int
}

func (rf *Raft) AppendEntries(args *AppendEntriesArgs, reply *AppendEntriesReply) {
	rf.mu.Lock()
	defer rf.mu.Unlock()
	wasLeader := rf.role == leader
	rf.observeTerm(args.Term)
	reply.Term = rf.currentTerm
	if args.Term < rf.currentTerm && bug != "obeys-old-term" {
		return
	}
	rf.role = follower
	if wasLeader && bug == "leads-after-stepping-down" {
		rf.role = leader
	}
	rf.resetElectionTimer()

	prev := args.PrevLogIndex
	if prev < rf.base && bug == "ping-pong" {
		reply.ConflictIndex = 1
		return
	}
	if prev > rf.lastIndex() {
		reply.ConflictIndex = rf.lastIndex() + 1
		return
	}
	// Entries in the snapshot are committed, so they match the leader's.
	if prev >= rf.base && rf.termAt(prev) != args.PrevLogTerm && bug != "skips-prev-check" {
		first := prev
		for first > rf.base+1 && rf.termAt(first-1) == rf.termAt(prev) {
			first--
		}
		reply.ConflictIndex = first
		return
	}

	if prev >= rf.base && bug == "truncates-on-late-append" {
		rf.truncateAfter(prev)
	}
	for i, entry := range args.Entries {
		index := prev + 1 + i
		if index <= rf.base || index <= rf.lastIndex() && rf.termAt(index) == entry.Term {
			continue
		}
		if bug == "restamps-entries" {
			entry.Term = args.Term
		}
		rf.truncateAfter(index - 1)
		rf.log = append(rf.log, entry)
	}
	if len(args.Entries) > 0 {
		rf.persist()
	}
	lastNew := prev + len(args.Entries)
	if bug == "followercommit" {
		lastNew = rf.lastIndex()
	}
	if lastNew < args.LeaderCommit {
		rf.commit(lastNew)
	} else {
		rf.commit(args.LeaderCommit)
	}
	reply.Success = true
}

func (rf *Raft) broadcast() {
	rf.heartbeatAt = time.Now().Add(heartbeatInterval)
	for peer := range rf.peers {
		if peer != rf.me {
			rf.replicate(peer)
		}
	}
}

func (rf *Raft) replicate(peer int) {
	prev := rf.nextIndex[peer] - 1
	// Only a planted bug makes a leader's log shorter.
	if prev > rf.lastIndex() {
		prev = rf.lastIndex()
	}
	if prev < rf.base {
		go rf.sendSnapshot(peer, InstallSnapshotArgs{rf.currentTerm, rf.me, rf.base, rf.log[0].Term, rf.snapshot})
		return
	}
	entries := append([]Entry{}, rf.log[prev+1-rf.base:]...)
	// The request shares the log's memory, and sendEntries gives the log time to change.
	if bug == "alias" {
		entries = rf.log[prev+1-rf.base:]
	}
	// This bug only shows if a request ends before the follower's log does, so some carry no entries.
	if bug == "followercommit" && rand.Intn(2) == 0 {
		entries = nil
	}
	go rf.sendEntries(peer, AppendEntriesArgs{rf.currentTerm, rf.me, prev, rf.termAt(prev), entries, rf.commitIndex})
}

func (rf *Raft) sendEntries(peer int, args AppendEntriesArgs) {
	var reply AppendEntriesReply
	if bug == "alias" {
		rf.GetState()
	}
	if !rf.peers[peer].Call("Raft.AppendEntries", &args, &reply) {
		return
	}
	rf.mu.Lock()
	defer rf.mu.Unlock()
	rf.observeTerm(reply.Term)
	if rf.role != leader || rf.currentTerm != args.Term {
		return
	}
	if reply.Success {
		rf.noteMatch(peer, args.PrevLogIndex+len(args.Entries))
	} else if reply.ConflictIndex > 0 && rf.nextIndex[peer] == args.PrevLogIndex+1 {
		if bug == "backs-up-by-one" {
			rf.nextIndex[peer]--
			return
		}
		rf.nextIndex[peer] = reply.ConflictIndex
		rf.replicate(peer)
	}
}

func (rf *Raft) noteMatch(peer, index int) {
	if index > rf.matchIndex[peer] {
		rf.matchIndex[peer] = index
	}
	rf.nextIndex[peer] = rf.matchIndex[peer] + 1
	rf.advanceCommitIndex()
}

func (rf *Raft) advanceCommitIndex() {
	for index := rf.lastIndex(); index > rf.commitIndex; index-- {
		copies := 1
		for peer, match := range rf.matchIndex {
			if peer != rf.me && match >= index {
				copies++
			}
		}
		isStored := rf.isMajority(copies) || bug == "commits-without-majority" && copies >= len(rf.peers)/2
		if isStored && (rf.termAt(index) == rf.currentTerm || bug == "commits-old-term") {
			rf.commit(index)
		}
	}
}
