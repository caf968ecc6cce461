//go:build faketime && go1.22

// Scripts the situations in which Raft's rules matter, and which chance alone seldom reaches. Most
// are those of apps/stress/nemesis.ts. The load is lighter here, so they ask for the entries that
// they need. nemesis.go defines the steps, and heals the network after each situation. The number
// that is passed to waitTimeouts, crash, or an await function counts election timeouts.
//
// The filter network.loses picks the messages to drop, and network.holds picks those that wait
// until release. A reply's field request is the packet that it answers, and is nil in a request.

package scenario

type situation struct {
	// The kinds of fault that the user must have allowed.
	needs []string
	cause func(*run)
}

// The arguments of splitVote.
const (
	withoutRestart   = false
	withVoterRestart = true
)

// Any change to this list changes the runs of all seeds.
var firstSituations = []situation{
	{[]string{"partition"}, (*run).cutOffLeader},
	{[]string{"partition"}, (*run).leaveNoMajority},
	{[]string{"partition"}, (*run).bringBackStaleLog},
	{[]string{"partition"}, (*run).divergeLogs},
	{[]string{"partition"}, (*run).churnLeaders},
	{[]string{"drop", "partition"}, (*run).orphanEntries},
	{[]string{"delay"}, (*run).overtakeEntries},
	{[]string{"delay"}, func(r *run) { r.splitVote(withoutRestart) }},
	{[]string{"pause"}, (*run).pauseLeader},
	{[]string{"restart"}, (*run).restartAfterAcknowledgment},
	{[]string{"restart"}, (*run).restartSeveral},
	{[]string{"restart", "delay"}, func(r *run) { r.splitVote(withVoterRestart) }},
	{nil, (*run).storm},
}

// A new situation goes at the end of this list. It must need a new kind of fault, so that runs
// without that fault stay the same.
var addedSituations = []situation{}

// writeSome gives a server that thinks it leads up to three new entries.
func (r *run) writeSome(at *server) {
	for n := r.random.Intn(3); n >= 0; n-- {
		r.ask(at, "write")
	}
}

// A leader goes on with a minority, while the others elect a new one.
func (r *run) cutOffLeader() {
	leader, others := r.leaderAndOthers()
	followersKept := 0
	if r.chance(0.7) {
		// With the leader, they are the largest minority: of 5 servers, the leader keeps 1 follower.
		followersKept = max(0, (len(r.servers)+1)/2-2)
	}
	r.partition(others[followersKept:])
	r.writeSome(leader)
	r.awaitNewLeader()
	r.awaitServed(2, others[followersKept:])
	r.ask(leader, "read")
	r.waitTimeouts(0.5)
}

// Candidates get votes, but not enough.
func (r *run) leaveNoMajority() {
	leader, others := r.leaderAndOthers()
	r.partition([]*server{leader}, others[:len(r.servers)/2])
	r.waitTimeouts(1.5)
}

// A server misses entries, and comes back as a candidate just when the leader is gone.
func (r *run) bringBackStaleLog() {
	leader, others := r.leaderAndOthers()
	// Cut off one follower, if the cluster has any.
	r.partition(others[:min(1, len(others))])
	r.writeSome(leader)
	// This head start makes the stale server time out before the others do.
	r.waitTimeouts(0.4)
	r.cutOff(leader)
	r.awaitNewLeader()
}

// A former leader has entries that nobody else has, and meets a leader with other entries at the
// same indexes.
func (r *run) divergeLogs() {
	first, others := r.leaderAndOthers()
	r.cutOff(first)
	r.writeSome(first)
	r.awaitNewLeader()
	r.awaitServed(2, others)
	r.clients.areQuiet = true
	r.waitTimeouts(0.1)
	r.cutOff(r.leader())
	r.awaitNewLeader()
}

// Each leader is cut off soon after its election, with entries that few have, as in the course's
// test of Figure 8.
func (r *run) churnLeaders() {
	for n := 2 + r.random.Intn(3); n > 0; n-- {
		leader, others := r.leaderAndOthers()
		r.writeSome(leader)
		r.waitTimeouts(oneOf(r, 0, 0.01, 0.1))
		// The leader and the followers that it keeps are a minority.
		followersKept := r.random.Intn(max(1, (len(r.servers)-1)/2))
		r.cutOff(append(others[:followersKept], leader)...)
		r.awaitNewLeader()
	}
}

// The next leader inherits entries that a majority stores, and that nobody has committed
// (Figure 8).
func (r *run) orphanEntries() {
	leader := r.leader()
	// The leader hears no acknowledgments, so it can't commit what the followers store.
	r.network.loses = func(p *packet) bool { return p.to == leader }
	r.writeSome(leader)
	r.awaitMessage(1, isAcknowledgment)
	r.waitTimeouts(0.1)
	r.clients.areQuiet = true
	r.cutOff(leader)
	r.awaitNewLeader()
	r.waitTimeouts(0.9)
}

// An AppendEntries arrives right after the follower has acknowledged later entries. A follower that
// truncates its log without a conflict then loses those entries (Figure 2).
func (r *run) overtakeEntries() {
	endOf := func(p *packet) int64 { return p.parsed.prevIndex + p.parsed.entries }
	r.ask(r.leader(), "write")
	late := r.awaitMessage(0.5, hasEntries)
	if late == nil {
		return
	}

	r.network.holds = func(p *packet) bool { return p == late }
	r.ask(late.from(), "write")
	r.awaitMessage(1, func(p *packet) bool {
		return isAcknowledgment(p) && p.from() == late.to && endOf(p.request) > endOf(late)
	})

	// The reply might make the leader send the lost entries again, which would hide the loss.
	if r.faults["drop"] {
		r.network.loses = func(p *packet) bool { return p.request == late }
	}
	r.release(anyMessage)
	r.waitTimeouts(0.2)
}

// Two candidates of one term ask the same voters, one of which may be restarted in between.
func (r *run) splitVote(restartsVoter bool) {
	leader := r.leader()
	// With equal logs, either candidate can get a vote.
	r.clients.areQuiet = true
	r.waitTimeouts(0.2)
	r.network.holds = func(p *packet) bool {
		// Holding the leader's requests makes the followers time out.
		isRequestOfLeader := p.from() == leader && p.request == nil
		return isVoteRequest(p) || isVote(p) || isRequestOfLeader
	}
	first := r.awaitMessage(3, isVoteRequest)
	if first == nil {
		return
	}
	second := r.awaitMessage(1, func(p *packet) bool {
		return isVoteRequest(p) && p.from() != first.from()
	})
	r.waitTimeouts(0.02)

	// A voter that forgets its vote in a restart will vote for the second candidate, too.
	if restartsVoter && second != nil {
		r.release(func(p *packet) bool { return p.from() == first.from() })
		if vote := r.awaitMessage(1, isVote); vote != nil {
			r.crash(0, vote.from())
		}
	}

	r.network.holds = nil
	r.release(isVoteRequest)
	r.release(anyMessage)
	r.awaitNewLeader()
}

// The leader stops, perhaps with replies on their way to it, and goes on after it has been
// replaced.
func (r *run) pauseLeader() {
	leader, others := r.leaderAndOthers()
	if r.chance(0.5) {
		r.writeSome(leader)
		r.awaitMessage(0.5, hasEntries)
	}

	r.pause(leader)
	r.awaitNewLeader()
	r.awaitServed(2, others)
	r.resume(leader)
	// Clients may come first, before it learns that it has been replaced.
	r.ask(leader, "read")
	r.writeSome(leader)
	r.waitTimeouts(oneOf(r, 0, 0.01))
}

// A follower is killed between its acknowledgment and the commit. After the restart, its answer to
// the leader's next request shows which entries it has kept. If it hears from nobody, its own vote
// requests show that.
func (r *run) restartAfterAcknowledgment() {
	r.ask(r.leader(), "write")
	acknowledgment := r.awaitMessage(2, isAcknowledgment)
	if acknowledgment == nil {
		return
	}

	follower := acknowledgment.from()
	r.network.loses = func(p *packet) bool { return p.to == follower }
	r.waitTimeouts(0.03)
	r.crash(0, follower)
	if r.faults["drop"] && r.chance(0.5) {
		r.awaitMessage(2, isVoteRequest)
	}
}

// The leader and any number of followers are down together, for up to one election timeout.
func (r *run) restartSeveral() {
	leader, others := r.leaderAndOthers()
	downTimeouts := r.random.Float64()
	followers := others[:r.random.Intn(len(r.servers))]
	r.crash(downTimeouts, append(followers, leader)...)
}

// For a while, messages are dropped, duplicated, and delayed at eight times the base rates.
func (r *run) storm() {
	r.setFaultIntensity(8)
	r.waitTimeouts(1.5)
}
