// Leader election (§5.2 and §5.4.1).

package raft

type RequestVoteArgs struct {
	Term, CandidateId, LastLogIndex, LastLogTerm int
}

type RequestVoteReply struct {
	Term        int
	VoteGranted bool
}

func (rf *Raft) RequestVote(args *RequestVoteArgs, reply *RequestVoteReply) {
	rf.mu.Lock()
	defer rf.mu.Unlock()
	rf.observeTerm(args.Term)
	reply.Term = rf.currentTerm
	if bug == "refusal-resets-timer" {
		rf.resetElectionTimer()
	}
	if bug == "clears-vote" && rf.role == follower {
		rf.votedFor = -1
	}
	lastTerm := rf.termAt(rf.lastIndex())
	isFree := rf.votedFor == nobody || rf.votedFor == args.CandidateId || bug == "votes-twice"
	isUpToDate := args.LastLogTerm > lastTerm ||
		args.LastLogTerm == lastTerm && args.LastLogIndex >= rf.lastIndex() ||
		bug == "votes-for-stale-log"
	if bug == "stale-vote" {
		rf.mu.Unlock()
		rf.mu.Lock()
	}
	if args.Term == rf.currentTerm && isFree && isUpToDate {
		rf.votedFor, reply.VoteGranted = args.CandidateId, true
		rf.persist()
		rf.resetElectionTimer()
	}
}

func (rf *Raft) startElection() {
	rf.currentTerm, rf.votedFor, rf.role = rf.currentTerm+1, rf.me, candidate
	rf.persist()
	rf.resetElectionTimer()
	args := RequestVoteArgs{rf.currentTerm, rf.me, rf.lastIndex(), rf.termAt(rf.lastIndex())}
	votes := 0
	countVote := func() {
		votes++
		if rf.role == candidate && rf.currentTerm == args.Term && rf.isMajority(votes) {
			rf.becomeLeader()
		}
	}
	countVote()
	for peer := range rf.peers {
		if peer == rf.me {
			continue
		}
		go func(peer int) {
			var reply RequestVoteReply
			if !rf.sendRequestVote(peer, &args, &reply) {
				return
			}
			rf.mu.Lock()
			defer rf.mu.Unlock()
			rf.observeTerm(reply.Term)
			if reply.VoteGranted || bug == "leads-without-majority" {
				countVote()
			}
		}(peer)
	}
}

// The course's skeleton has this wrapper.
func (rf *Raft) sendRequestVote(peer int, args *RequestVoteArgs, reply *RequestVoteReply) bool {
	return rf.peers[peer].Call("Raft.RequestVote", args, reply)
}

func (rf *Raft) becomeLeader() {
	if bug == "leader-drops-entries" {
		rf.truncateAfter(rf.commitIndex)
	}
	rf.role = leader
	rf.nextIndex, rf.matchIndex = make([]int, len(rf.peers)), make([]int, len(rf.peers))
	for peer := range rf.peers {
		rf.nextIndex[peer] = rf.lastIndex() + 1
		// This is safe, but it meets followers whose snapshots are ahead.
		if bug == "ping-pong" {
			rf.nextIndex[peer] = rf.base + 1
		}
	}
	rf.broadcast()
}
