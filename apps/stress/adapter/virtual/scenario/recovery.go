//go:build faketime && go1.22

// Checks liveness: waits until a cluster without faults serves its clients, and ends the run if it
// doesn't, or if a server hangs. apps/stress/await-service.ts does the same in real time. If the
// student has only written elections so far (hasOnlyElections), having a leader counts as serving.
//
// wire.Fail and sim.End end the run, and never return. So the checks for a hang or a deadlock come
// before them, because those name the cause.

package scenario

import (
	"fmt"
	"time"

	"lab/adapter/virtual/sim"
	"lab/adapter/wire"
)

const (
	firstWriteLimit = 20 * time.Second
	// A cluster must serve again within this time or this many election timeouts, whichever is
	// longer.
	recoveryTime     = 10 * time.Second
	recoveryTimeouts = 10
	// While its logs make progress, a cluster gets that time again, up to this many times in all.
	recoveryRounds = 4
	// If all servers hang, none gets a request, so none looks silent. A wait of this long for a lock
	// then shows the deadlock.
	deadlockWait = recoveryTime / 2
	// Whatever the load is, a write is tried this often while we wait for one.
	probeInterval = 200 * time.Millisecond
)

func (r *run) recoveryLimit() time.Duration {
	return max(recoveryTime, recoveryTimeouts*r.tracker.electionTimeout())
}

// withProbeWrites wraps a condition so that checking it also sends writes, for as long as it is
// false.
func (r *run) withProbeWrites(isReady func() bool) func() bool {
	var nextProbe time.Duration
	return func() bool {
		if isReady() {
			return true
		}
		if sim.Now() >= nextProbe {
			nextProbe = sim.Now() + probeInterval
			r.ask(r.leader(), "write")
			// The messages may have misled us about who leads.
			r.ask(oneOf(r, r.servers...), "write")
		}
		return false
	}
}

func (r *run) awaitFirstWrite() {
	isServing := func() bool { return r.clients.wroteAt > 0 || r.hasOnlyElections() }
	if r.waitUntil(r.withProbeWrites(isServing), firstWriteLimit) {
		return
	}

	lastLeader, lastAnswer := "No server acted as a leader.", "No write got a reply."
	if leader := r.tracker.leader; leader != nil {
		lastLeader = fmt.Sprintf("The leader with the highest term was %s.", leader.name)
	}
	if r.clients.lastError != "" {
		lastAnswer = fmt.Sprintf("The last error reply to a client was %s.", r.clients.lastError)
	}
	r.failIfHung()
	sim.EndIfDeadlocked(deadlockWait)
	wire.Fail("No write succeeded in %.0f s, even without faults. %s %s",
		firstWriteLimit.Seconds(), lastLeader, lastAnswer)
}

// awaitRecovery stops all faults, and returns only if the cluster serves and no server hangs.
func (r *run) awaitRecovery() {
	r.network.rates = faultRates{}
	sim.Stalls = false // Goroutines are no longer delayed at locks.
	sim.Record("calm") // This tells the judge that the faults have ended.
	r.awaitService()

	// A majority can serve while another server hangs.
	isNobodySilent := func() bool { return r.findSilentServer(r.tracker.electionTimeout()) == nil }
	r.waitUntil(isNobodySilent, r.recoveryLimit())
	r.failIfHung()
}

func (r *run) awaitService() {
	calmAt, limit := sim.Now(), r.recoveryLimit()
	if r.hasOnlyElections() {
		if !r.waitUntil(func() bool { return r.tracker.ledAt > calmAt }, limit) {
			r.failIfHung()
			sim.EndIfDeadlocked(deadlockWait)
			wire.Fail("No node acted as the leader of the latest term in the %.0f s after the last fault.", limit.Seconds())
		}
		return
	}

	hasWritten := func() bool { return r.clients.wroteAt > calmAt }
	for round := 1; ; round++ {
		if r.waitUntil(r.withProbeWrites(hasWritten), limit) {
			return
		}

		r.failIfHung()
		// The logs are stuck if they have made no progress in the second half of this round.
		areLogsStuck := r.tracker.advancedAt < sim.Now()-limit/2
		if areLogsStuck {
			sim.EndIfDeadlocked(deadlockWait)
			sim.End("no-service", "")
		}
		if round == recoveryRounds {
			wire.Fail("The cluster was still catching up %.0f s after the last fault, and no write had succeeded since that fault.",
				(sim.Now() - calmAt).Seconds())
		}
	}
}

// findSilentServer returns a server that has been handling requests, but has sent nothing, for at
// least the given time. It returns nil if there is none.
func (r *run) findSilentServer(limit time.Duration) *server {
	for _, s := range r.servers {
		isHandling := s.life != nil && len(s.life.handling) > 0
		if isHandling && sim.Now()-max(s.life.lastSentAt, s.life.busySince) >= limit {
			return s
		}
	}
	return nil
}

func (r *run) failIfHung() {
	if s := r.findSilentServer(recoveryTime); s != nil {
		explanation := fmt.Sprintf("%s has a request to answer, but has sent nothing for %.0f s.",
			s.name, (sim.Now() - s.life.lastSentAt).Seconds())
		sim.EndWithStacks("deadlock", explanation, s.life.goroutines)
	}
}
