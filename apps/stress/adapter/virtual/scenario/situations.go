//go:build faketime && go1.22

// The situations in which Raft's rules matter, and which chance alone seldom reaches. Most are
// those of apps/stress/nemesis.ts. The load is lighter here, so they ask for the entries that they need.

package scenario

type situation struct {
	needs []string
	cause func(*run)
}

// Any change to this list changes the runs of all seeds.
var firstSituations = []situation{
	{[]string{"partition"}, (*run).cutOffLeader},
	{[]string{"partition"}, (*run).leaveNoMajority},
	{[]string{"partition"}, (*run).bringBackStaleLog},
	{[]string{"partition"}, (*run).divergeLogs},
	{[]string{"partition"}, (*run).churnLeaders},
	{[]string{"drop", "partition"}, (*run).orphanEntries},
	{[]string{"delay"}, (*run).overtakeEntries},
	{[]string{"delay"}, func(r *run) { r.splitVote(false) }},
	{[]string{"pause"}, (*run).pauseLeader},
	{[]string{"restart"}, (*run).restartAfterAcknowledgment},
	{[]string{"restart"}, (*run).restartSeveral},
	{[]string{"restart", "delay"}, func(r *run) { r.splitVote(true) }},
	{nil, (*run).storm},
}

// A new situation goes at the end of this list. It needs a new fault, so that it changes no run without that.
var addedSituations = []situation{}

// writeSome gives a server that thinks it leads up to three new entries.
func (r *run) writeSome(at *server) {
	for n := r.random.Intn(3); n >= 0; n-- {
		r.ask(at, "write")
	}
}

// A leader goes on with a minority, while the others elect a new one.
func (r *run) cutOffLeader() {
	leader, others := r.aroundLeader()
	company := 0
	if r.chance(0.7) {
		company = max(0, (len(r.servers)+1)/2-2)
	}
	r.partition(others[company:])
	r.writeSome(leader)
	r.newLeader()
	r.served(2, others[company:])
	r.ask(leader, "read")
	r.wait(0.5)
}

// Candidates get votes, but not enough.
func (r *run) leaveNoMajority() {
	leader, others := r.aroundLeader()
	r.partition([]*server{leader}, others[:len(r.servers)/2])
	r.wait(1.5)
}

// A server misses entries, and comes back as a candidate just when the leader is gone.
func (r *run) bringBackStaleLog() {
	leader, others := r.aroundLeader()
	r.partition(others[:min(1, len(others))])
	r.writeSome(leader)
	// It times out before the others do.
	r.wait(0.4)
	r.cutOff(leader)
	r.newLeader()
}

// A former leader has entries that nobody else has, and meets a leader with other entries at the same indexes.
func (r *run) divergeLogs() {
	first, others := r.aroundLeader()
	r.cutOff(first)
	r.writeSome(first)
	r.newLeader()
	r.served(2, others)
	r.clients.areQuiet = true
	r.wait(0.1)
	r.cutOff(r.leader())
	r.newLeader()
}

// Each leader is cut off soon after its election, with entries that few have, as in the course's test of Figure 8.
func (r *run) churnLeaders() {
	for n := 2 + r.random.Intn(3); n > 0; n-- {
		leader, others := r.aroundLeader()
		r.writeSome(leader)
		r.wait(oneOf(r, 0, 0.01, 0.1))
		r.cutOff(append(others[:r.random.Intn(max(1, (len(r.servers)-1)/2))], leader)...)
		r.newLeader()
	}
}

// The next leader inherits entries that a majority stores, and that nobody has committed (Figure 8).
func (r *run) orphanEntries() {
	leader := r.leader()
	r.network.loses = func(p *packet) bool { return p.to == leader }
	r.writeSome(leader)
	r.sees(1, isAcknowledgment)
	r.wait(0.1)
	r.clients.areQuiet = true
	r.cutOff(leader)
	r.newLeader()
	r.wait(0.9)
}

// An AppendEntries arrives right after the follower has acknowledged later entries.
func (r *run) overtakeEntries() {
	endOf := func(p *packet) int64 { return p.says.prevIndex + p.says.entries }
	r.ask(r.leader(), "write")
	late := r.sees(0.5, hasEntries)
	if late == nil {
		return
	}
	r.network.holds = func(p *packet) bool { return p == late }
	r.ask(late.from(), "write")
	r.sees(1, func(p *packet) bool {
		return isAcknowledgment(p) && p.from() == late.to && endOf(p.request) > endOf(late)
	})
	// The reply might make the leader send the lost entries again, which would hide the loss.
	if r.faults["drop"] {
		r.network.loses = func(p *packet) bool { return p.request == late }
	}
	r.release(everything)
	r.wait(0.2)
}

// Two candidates of one term ask the same voters, one of which may be restarted in between.
func (r *run) splitVote(restartsVoter bool) {
	leader := r.leader()
	// With equal logs, either candidate can get a vote.
	r.clients.areQuiet = true
	r.wait(0.2)
	r.network.holds = func(p *packet) bool {
		return isVoteRequest(p) || isVote(p) || p.from() == leader && p.request == nil
	}
	first := r.sees(3, isVoteRequest)
	if first == nil {
		return
	}
	second := r.sees(1, func(p *packet) bool { return isVoteRequest(p) && p.from() != first.from() })
	r.wait(0.02)
	if restartsVoter && second != nil {
		r.release(func(p *packet) bool { return p.from() == first.from() })
		if vote := r.sees(1, isVote); vote != nil {
			r.crash(0, vote.from())
		}
	}
	r.network.holds = nil
	r.release(isVoteRequest)
	r.release(everything)
	r.newLeader()
}

// The leader stops, perhaps with replies on their way to it, and goes on after it has been replaced.
func (r *run) pauseLeader() {
	leader, others := r.aroundLeader()
	if r.chance(0.5) {
		r.writeSome(leader)
		r.sees(0.5, hasEntries)
	}
	r.pause(leader)
	r.newLeader()
	r.served(2, others)
	r.resume(leader)
	// Clients may come first, before it learns that it has been replaced.
	r.ask(leader, "read")
	r.writeSome(leader)
	r.wait(oneOf(r, 0, 0.01))
}

// A follower is killed between its acknowledgment and the commit. Then a request shows what it has kept, or its own election.
func (r *run) restartAfterAcknowledgment() {
	r.ask(r.leader(), "write")
	acknowledgment := r.sees(2, isAcknowledgment)
	if acknowledgment == nil {
		return
	}
	follower := acknowledgment.from()
	r.network.loses = func(p *packet) bool { return p.to == follower }
	r.wait(0.03)
	r.crash(0, follower)
	if r.faults["drop"] && r.chance(0.5) {
		r.sees(2, isVoteRequest)
	}
}

func (r *run) restartSeveral() {
	leader, others := r.aroundLeader()
	r.crash(r.random.Float64(), append(others[:r.random.Intn(len(r.servers))], leader)...)
}

func (r *run) storm() {
	r.setWeather(8)
	r.wait(1.5)
}
