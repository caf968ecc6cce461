//go:build faketime && go1.22

// Waits until a cluster without faults serves its clients, and ends the run if it doesn't. It
// follows apps/stress/await-service.ts.

package scenario

import (
	"fmt"
	"time"

	"lab/adapter/virtual/sim"
	"lab/adapter/wire"
)

const (
	firstWriteLimit = 20 * time.Second
	// How long a cluster has to serve again: the longer of these.
	recoveryTime     = 10 * time.Second
	recoveryTimeouts = 10
	// It gets that time again as long as its logs make headway.
	recoveryRounds = 4
	// If all servers hang, none gets a request. Then a wait of this long for a lock shows it.
	lockPatience = recoveryTime / 2
	// Whatever the load is, a write is tried this often while we wait for one.
	probeInterval = 200 * time.Millisecond
)

func (r *run) patience() time.Duration {
	return max(recoveryTime, recoveryTimeouts*r.lookout.timeout())
}

// probing makes a condition ask for writes while it is false.
func (r *run) probing(isReady func() bool) func() bool {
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
	if r.until(r.probing(func() bool { return r.clients.wroteAt > 0 || r.hasOnlyElections() }), firstWriteLimit) {
		return
	}
	seen, told := "No server sent a leader's message.", "No write was answered."
	if leader := r.lookout.leader; leader != nil {
		seen = fmt.Sprintf("The last to send a leader's message was %s.", leader.name)
	}
	if r.clients.lastError != "" {
		told = fmt.Sprintf("The last answer was %s.", r.clients.lastError)
	}
	r.failIfHung()
	sim.EndIfDeadlocked(lockPatience)
	wire.Fail("No write succeeded in %.0f s, even without faults. %s %s", firstWriteLimit.Seconds(), seen, told)
}

// awaitRecovery stops all faults, and returns only if the cluster serves and no server hangs.
func (r *run) awaitRecovery() {
	r.network.weather = weather{}
	sim.Stalls = false
	sim.Record("calm")
	r.awaitService()
	// A majority can serve while another server hangs.
	r.until(func() bool { return r.silentFor(r.lookout.timeout()) == nil }, r.patience())
	r.failIfHung()
}

func (r *run) awaitService() {
	calmAt, patience := sim.Now(), r.patience()
	if r.hasOnlyElections() {
		if !r.until(func() bool { return r.lookout.ledAt > calmAt }, patience) {
			r.failIfHung()
			sim.EndIfDeadlocked(lockPatience)
			wire.Fail("No node led the latest term in the %.0f s after the last fault.", patience.Seconds())
		}
		return
	}
	for round := 1; !r.until(r.probing(func() bool { return r.clients.wroteAt > calmAt }), patience); round++ {
		r.failIfHung()
		if r.lookout.advancedAt < sim.Now()-patience/2 {
			sim.EndIfDeadlocked(lockPatience)
			sim.End("no-service", "")
		}
		if round == recoveryRounds {
			wire.Fail("%.0f s after the last fault, the cluster is still catching up, and no write has succeeded.", (sim.Now() - calmAt).Seconds())
		}
	}
}

// silentFor returns a server that has been handling a request, and has sent nothing, for that long.
func (r *run) silentFor(limit time.Duration) *server {
	for _, s := range r.servers {
		if l := s.life; l != nil && len(l.handling) > 0 && sim.Now()-max(l.spokeAt, l.busySince) >= limit {
			return s
		}
	}
	return nil
}

func (r *run) failIfHung() {
	if s := r.silentFor(recoveryTime); s != nil {
		says := fmt.Sprintf("%s has a request to answer, but has sent nothing for %.0f s.", s.name, (sim.Now() - s.life.spokeAt).Seconds())
		sim.EndWithStacks("deadlock", says, s.life.threads)
	}
}
