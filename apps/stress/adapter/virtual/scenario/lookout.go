//go:build faketime && go1.22

// Learns from the messages what is needed to aim faults: who leads, and how long the lab's election
// timeout is.

package scenario

import (
	"cmp"
	"slices"
	"time"

	"lab/adapter/virtual/sim"
)

const (
	timeoutSamples = 9
	guessedTimeout = time.Second
	minTimeout     = 100 * time.Millisecond
	maxTimeout     = 8 * time.Second
	// The same as in apps/stress/judge/elections-only.ts.
	maxLeadWithoutCommand = 3 * time.Second
	// The most that --nodes allows.
	maxServers = 9
)

type lookout struct {
	// The highest term that has had a leader.
	term   int64
	leader *server
	// When a leader first sent a message, and when the one of the highest term last did.
	firstLedAt, ledAt time.Duration
	hasSeenEntry      bool
	// When a leader last tried a place in a follower's log that it had not tried before, or committed more.
	advancedAt  time.Duration
	committed   int64
	lowestTried map[*server]int64
	// When each server last heard from a leader, or 0 if that says nothing about its timeout.
	heardAt  [maxServers]time.Duration
	timeouts []time.Duration
	median   time.Duration
	// Gets every message between two servers.
	watcher func(*packet)
}

func (l *lookout) timeout() time.Duration {
	return min(maxTimeout, max(minTimeout, cmp.Or(l.median, guessedTimeout)))
}

func (r *run) hasOnlyElections() bool {
	l := &r.lookout
	return !l.hasSeenEntry && r.clients.wroteAt == 0 && l.ledAt-l.firstLedAt > maxLeadWithoutCommand
}

func (l *lookout) hear(request *packet) {
	if request.line != 0 && isLeaders(request) {
		l.heardAt[request.to.me] = sim.Now()
	}
}

func (r *run) see(p *packet) {
	l := &r.lookout
	if isLeaders(p) {
		l.seeLeaders(p)
	} else if heardAt := &l.heardAt[p.from().me]; isVoteRequest(p) && *heardAt != 0 {
		l.timeouts = append(l.timeouts[max(0, len(l.timeouts)+1-timeoutSamples):], sim.Now()-*heardAt)
		sorted := slices.Clone(l.timeouts)
		slices.Sort(sorted)
		l.median, *heardAt = sorted[len(sorted)/2], 0
	}
	if l.watcher != nil {
		l.watcher(p)
	}
}

func (l *lookout) seeLeaders(p *packet) {
	if p.says.term > l.term || p.says.term == l.term && p.from() != l.leader {
		l.term, l.leader, l.lowestTried = p.says.term, p.from(), map[*server]int64{}
	}
	l.hasSeenEntry = l.hasSeenEntry || hasEntries(p)
	l.heardAt[p.from().me] = 0
	if p.says.term != l.term {
		return
	}
	l.firstLedAt, l.ledAt = cmp.Or(l.firstLedAt, sim.Now()), sim.Now()
	if p.says.leaderCommit > l.committed {
		l.committed, l.advancedAt = p.says.leaderCommit, sim.Now()
	}
	if lowest, hasTried := l.lowestTried[p.to]; !hasTried || p.says.prevIndex < lowest {
		l.lowestTried[p.to] = p.says.prevIndex
		if hasTried {
			l.advancedAt = sim.Now()
		}
	}
}
