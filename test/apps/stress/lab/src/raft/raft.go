// Package raft is a Raft with threads and timers, as a student of 6.5840 would write it.
// It is correct unless the environment variable BUG names a mistake.
package raft

import (
	"bytes"
	"math/rand"
	"os"
	"sync"
	"time"

	"6.5840/labgob"
	"6.5840/labrpc"
)

var bug = os.Getenv("BUG")

const (
	follower = iota
	candidate
	leader
)

const (
	nobody            = -1
	heartbeatInterval = 50 * time.Millisecond
)

type Entry struct {
	Term    int
	Command interface{}
}

type Raft struct {
	mu        sync.Mutex
	peers     []*labrpc.ClientEnd
	me        int
	persister *Persister
	canApply  *sync.Cond

	currentTerm int
	votedFor    int
	// log[0] stands for the last entry in the snapshot, whose index is base.
	log      []Entry
	base     int
	snapshot []byte

	role        int
	commitIndex int
	lastApplied int
	nextIndex   []int
	matchIndex  []int
	electionAt  time.Time
	heartbeatAt time.Time
}

func Make(peers []*labrpc.ClientEnd, me int, persister *Persister, applyCh chan ApplyMsg) *Raft {
	rf := &Raft{peers: peers, me: me, persister: persister, votedFor: nobody, log: []Entry{{}}}
	rf.canApply = sync.NewCond(&rf.mu)
	rf.readPersist()
	rf.resetElectionTimer()
	go rf.ticker()
	go rf.applier(applyCh)
	return rf
}

func (rf *Raft) GetState() (int, bool) {
	rf.mu.Lock()
	defer rf.mu.Unlock()
	return rf.currentTerm, rf.role == leader
}

func (rf *Raft) Start(command interface{}) (int, int, bool) {
	rf.mu.Lock()
	defer rf.mu.Unlock()
	if rf.role != leader {
		return 0, rf.currentTerm, false
	}
	// As in the course's skeleton.
	if os.Getenv("ONLY_ELECTIONS") != "" {
		return -1, -1, true
	}
	if bug == "leader-overwrites" {
		rf.truncateAfter(rf.commitIndex)
	}
	rf.crash()
	rf.log = append(rf.log, Entry{rf.currentTerm, command})
	rf.persist()
	rf.advanceCommitIndex()
	rf.broadcast()
	return rf.lastIndex(), rf.currentTerm, true
}

func (rf *Raft) lastIndex() int            { return rf.base + len(rf.log) - 1 }
func (rf *Raft) termAt(index int) int      { return rf.log[index-rf.base].Term }
func (rf *Raft) isMajority(count int) bool { return count > len(rf.peers)/2 }

func (rf *Raft) truncateAfter(index int) {
	if index < rf.lastIndex() {
		rf.log = rf.log[:index-rf.base+1]
	}
}

func (rf *Raft) observeTerm(term int) {
	if term > rf.currentTerm {
		if rf.role == leader {
			rf.resetElectionTimer()
		}
		rf.currentTerm, rf.votedFor, rf.role = term, nobody, follower
		rf.persist()
	}
}

func (rf *Raft) resetElectionTimer() {
	rf.electionAt = time.Now().Add(time.Duration(200+rand.Intn(200)) * time.Millisecond)
}

type persistent struct {
	CurrentTerm, VotedFor, Base, LastApplied int
	Log                                      []Entry
}

func (rf *Raft) persist() {
	var state bytes.Buffer
	if err := labgob.NewEncoder(&state).Encode(persistent{rf.currentTerm, rf.votedFor, rf.base, rf.lastApplied, rf.log}); err != nil {
		panic(err)
	}
	rf.persister.Save(state.Bytes(), rf.snapshot)
}

func (rf *Raft) readPersist() {
	state := rf.persister.ReadRaftState()
	if len(state) == 0 {
		return
	}
	var saved persistent
	if err := labgob.NewDecoder(bytes.NewReader(state)).Decode(&saved); err != nil {
		panic(err)
	}
	rf.currentTerm, rf.votedFor, rf.base, rf.log = saved.CurrentTerm, saved.VotedFor, saved.Base, saved.Log
	rf.snapshot = rf.persister.ReadSnapshot()
	rf.commitIndex, rf.lastApplied = rf.base, rf.base
	if bug == "keepapplied" {
		rf.lastApplied = saved.LastApplied
	}
	if bug == "forgets-vote" {
		rf.votedFor = nobody
	}
	if bug == "forgets-log" {
		rf.truncateAfter(rf.base)
	}
}

func (rf *Raft) ticker() {
	for now := range time.Tick(10 * time.Millisecond) {
		rf.mu.Lock()
		if rf.role == leader && now.After(rf.heartbeatAt) {
			if bug == "stale-role" {
				rf.mu.Unlock()
				rf.mu.Lock()
			}
			rf.broadcast()
		} else if rf.role != leader && now.After(rf.electionAt) {
			rf.startElection()
		}
		rf.mu.Unlock()
	}
}

func (rf *Raft) applier(applyCh chan ApplyMsg) {
	for {
		m := rf.nextToApply()
		if bug == "asyncapply" {
			go func() { applyCh <- m }()
		} else if bug == "applies-with-lock" {
			rf.applyWithLock(applyCh, m)
		} else {
			applyCh <- m
		}
	}
}

func (rf *Raft) nextToApply() ApplyMsg {
	rf.mu.Lock()
	defer rf.mu.Unlock()
	// Only a planted bug makes the log end before commitIndex. It should show in messages, not as a panic.
	for rf.lastApplied >= rf.commitIndex || rf.lastApplied >= rf.lastIndex() {
		rf.canApply.Wait()
	}
	if rf.lastApplied < rf.base {
		rf.lastApplied = rf.base
		return ApplyMsg{SnapshotValid: true, Snapshot: rf.snapshot, SnapshotIndex: rf.base, SnapshotTerm: rf.log[0].Term}
	}
	rf.lastApplied++
	return ApplyMsg{CommandValid: true, CommandIndex: rf.lastApplied, Command: rf.log[rf.lastApplied-rf.base].Command}
}

func (rf *Raft) commit(index int) {
	if index > rf.commitIndex {
		rf.commitIndex = index
		rf.canApply.Signal()
	}
}
