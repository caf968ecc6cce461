// Log compaction (§7).

package raft

type InstallSnapshotArgs struct {
	Term, LeaderId, LastIncludedIndex, LastIncludedTerm int
	Data                                                []byte
}

type InstallSnapshotReply struct {
	Term int
}

func (rf *Raft) Snapshot(index int, snapshot []byte) {
	rf.mu.Lock()
	defer rf.mu.Unlock()
	if index > rf.base && index <= rf.lastIndex() {
		rf.compact(index, rf.termAt(index), snapshot)
	}
}

func (rf *Raft) InstallSnapshot(args *InstallSnapshotArgs, reply *InstallSnapshotReply) {
	rf.mu.Lock()
	defer rf.mu.Unlock()
	rf.observeTerm(args.Term)
	reply.Term = rf.currentTerm
	if args.Term < rf.currentTerm {
		return
	}
	rf.role = follower
	rf.resetElectionTimer()
	if args.LastIncludedIndex > rf.commitIndex {
		rf.compact(args.LastIncludedIndex, args.LastIncludedTerm, args.Data)
		if bug == "installed-edge" {
			rf.log[0].Term = args.Term
		}
		rf.commit(args.LastIncludedIndex)
	}
}

func (rf *Raft) compact(index, term int, snapshot []byte) {
	log := []Entry{{Term: term}}
	if index <= rf.lastIndex() && (rf.termAt(index) == term || bug == "keeps-conflicting-tail") {
		log = append(log, rf.log[index+1-rf.base:]...)
	}
	if bug == "edge" {
		log[0].Term = rf.currentTerm
	}
	rf.log, rf.base, rf.snapshot = log, index, snapshot
	rf.persist()
}

func (rf *Raft) sendSnapshot(peer int, args InstallSnapshotArgs) {
	var reply InstallSnapshotReply
	if !rf.peers[peer].Call("Raft.InstallSnapshot", &args, &reply) {
		return
	}
	rf.mu.Lock()
	defer rf.mu.Unlock()
	rf.observeTerm(reply.Term)
	if rf.role == leader && rf.currentTerm == args.Term {
		rf.noteMatch(peer, args.LastIncludedIndex)
	}
}
