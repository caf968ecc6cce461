//go:build faketime && go1.22

// Infers from the messages who leads, and how long the student's election timeout is, because the
// servers' state is hidden from us. The faults use both to choose their victim and their pace.
// Times are virtual times since the start of the run, and 0 means "not yet".

package scenario

import (
	"cmp"
	"slices"
	"time"

	"lab/adapter/virtual/sim"
)

const (
	maxTimeoutSamples = 9
	// The election timeout that is assumed until there is a sample.
	guessedTimeout = time.Second
	minTimeout     = 100 * time.Millisecond
	maxTimeout     = 8 * time.Second
	// See hasOnlyElections. The same limit is in apps/stress/judge/elections-only.ts.
	maxLeadWithoutCommand = 3 * time.Second
	// The most that --nodes allows.
	maxServers = 9
)

type leaderTracker struct {
	// The highest term that has had a leader, and that leader.
	term   int64
	leader *server
	// When any leader first sent a request, and when the leader of the highest term last did.
	firstLedAt, ledAt time.Duration
	hasSeenEntry      bool
	// When the logs last made progress: a leader committed more, or backed up further in a follower's
	// log.
	advancedAt time.Duration
	committed  int64
	// The lowest prevLogIndex that the current leader has sent to each follower.
	lowestPrevIndex map[*server]int64
	// When each server last heard from a leader. It is 0 if the server's next election would say
	// nothing about its timeout, such as after a pause.
	heardAt [maxServers]time.Duration
	// The latest times from hearing a leader to asking for votes.
	timeoutSamples []time.Duration
	medianTimeout  time.Duration
	// If it is set, watcher is called with every message that one server sends to another.
	watcher func(*packet)
}

// electionTimeout returns the current estimate of the student's election timeout.
func (l *leaderTracker) electionTimeout() time.Duration {
	estimate := cmp.Or(l.medianTimeout, guessedTimeout)
	return min(maxTimeout, max(minTimeout, estimate))
}

// hasOnlyElections reports whether the student seems not to have written log replication yet:
// leaders have been active for a while, but none has sent an entry or completed a write.
func (r *run) hasOnlyElections() bool {
	l := &r.tracker
	return !l.hasSeenEntry && r.clients.wroteAt == 0 && l.ledAt-l.firstLedAt > maxLeadWithoutCommand
}

func (l *leaderTracker) observeDelivery(request *packet) {
	isFromPeer := request.line != 0 // A call to oneself has no line in the recording.
	if isFromPeer && isLeaderRequest(request) {
		l.heardAt[request.to.me] = sim.Now()
	}
}

func (r *run) observeSend(p *packet) {
	l := &r.tracker
	if isLeaderRequest(p) {
		l.observeLeaderRequest(p)
	} else if isVoteRequest(p) {
		l.sampleTimeout(p.from())
	}
	if l.watcher != nil {
		l.watcher(p)
	}
}

// sampleTimeout notes how long a candidate has waited since it last heard from a leader.
func (l *leaderTracker) sampleTimeout(candidate *server) {
	heardAt := l.heardAt[candidate.me]
	if heardAt == 0 {
		return
	}
	l.heardAt[candidate.me] = 0

	forgotten := max(0, len(l.timeoutSamples)+1-maxTimeoutSamples)
	l.timeoutSamples = append(l.timeoutSamples[forgotten:], sim.Now()-heardAt)
	sorted := slices.Clone(l.timeoutSamples)
	slices.Sort(sorted)
	l.medianTimeout = sorted[len(sorted)/2]
}

func (l *leaderTracker) observeLeaderRequest(p *packet) {
	isRivalInSameTerm := p.parsed.term == l.term && p.from() != l.leader
	if p.parsed.term > l.term || isRivalInSameTerm {
		l.term, l.leader, l.lowestPrevIndex = p.parsed.term, p.from(), map[*server]int64{}
	}
	l.hasSeenEntry = l.hasSeenEntry || hasEntries(p)
	l.heardAt[p.from().me] = 0 // A leader's next election says nothing about its timeout.
	if p.parsed.term != l.term {
		return // The sender leads an older term.
	}

	// cmp.Or keeps firstLedAt once it is set.
	l.firstLedAt, l.ledAt = cmp.Or(l.firstLedAt, sim.Now()), sim.Now()
	if p.parsed.leaderCommit > l.committed {
		l.committed, l.advancedAt = p.parsed.leaderCommit, sim.Now()
	}
	// Backing up in a follower's log is progress, but the first request is only the starting point.
	if lowest, hasTried := l.lowestPrevIndex[p.to]; !hasTried || p.parsed.prevIndex < lowest {
		l.lowestPrevIndex[p.to] = p.parsed.prevIndex
		if hasTried {
			l.advancedAt = sim.Now()
		}
	}
}

// forgetLastHeard keeps the time that a server was down or paused out of the timeout samples.
func (l *leaderTracker) forgetLastHeard(s *server) { l.heardAt[s.me] = 0 }
