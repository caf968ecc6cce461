//go:build faketime && go1.22

// Causes the faults of a run, one situation after another. A situation is a short script from
// situations.go, such as "cut off the leader". This file also has the steps that those scripts are
// made of. Durations are multiples of the student's election timeout, as tracker.go estimates it.

package scenario

import (
	"slices"
	"time"

	"lab/adapter/virtual/sim"
)

// How likely a run is to use each situation, after the first two.
const situationChance = 0.6

// A server that answers no request for this many election timeouts may hang.
const suspectTimeouts = 3

// After a situation, the cluster gets this many election timeouts to serve a write.
const serveTimeouts = 8

func (r *run) causeFaults(length time.Duration) {
	r.faultsEnd = sim.Now() + length
	chosen := r.chooseSituations()
	r.idle()

	for sim.Now() < r.faultsEnd {
		sim.Stalls = true // Goroutines may be delayed when they take a lock.
		r.setFaultIntensity(r.profile.faultIntensity)
		oneOf(r, chosen...).cause(r)
		r.heal()

		// More faults would hide why a cluster has stopped, and a restart would hide a hung server.
		isHealthy := r.awaitServed(serveTimeouts, r.servers) &&
			r.findSilentServer(suspectTimeouts*r.tracker.electionTimeout()) == nil
		if !isHealthy && sim.Now() < r.faultsEnd {
			r.awaitRecovery()
		}
		// Half of the time, the next situation follows without a rest.
		r.waitTimeouts(oneOf(r, 0, 0.3))
	}

	// This leader is never restarted, so this is the last fault, and a majority must remain.
	mayKill := r.faults["kill"] && len(r.servers) >= 3
	if mayKill && r.findSilentServer(r.tracker.electionTimeout()) == nil {
		r.kill(r.leader())
	}
}

// chooseSituations draws the situations that this run uses.
//
// A seed must keep its run from release to release, and a shuffle draws a random number for each
// item. So the original list, firstSituations, is always shuffled whole, and filtered afterward.
// Those from later releases, addedSituations, are filtered before the shuffle, so that they can't
// change a run that forbids their faults.
func (r *run) chooseSituations() (chosen []situation) {
	needsForbiddenFault := func(each situation) bool {
		return slices.ContainsFunc(each.needs, func(fault string) bool { return !r.faults[fault] })
	}

	added := slices.DeleteFunc(slices.Clone(addedSituations), needsForbiddenFault)
	for _, each := range shuffled(r, slices.Concat(firstSituations, added)) {
		if needsForbiddenFault(each) {
			continue
		}
		if len(chosen) < 2 || r.chance(situationChance) {
			chosen = append(chosen, each)
		}
	}
	return chosen
}

// idle pauses the clients for a moment. Only the heartbeats of an idle leader show the judge, which
// checks the recording, what exactly the student's leaderCommit means.
func (r *run) idle() {
	r.clients.areQuiet = true
	r.waitTimeouts(0.6)
	r.clients.areQuiet = false
}

// setFaultIntensity scales the chances of the message faults that the user allows.
func (r *run) setFaultIntensity(intensity float64) {
	chance := func(fault string, baseRate float64) float64 {
		if r.faults[fault] {
			return baseRate * intensity
		}
		return 0
	}
	r.network.rates = faultRates{
		drop:      chance("drop", 0.01),
		duplicate: chance("duplicate", 0.04),
		delay:     chance("delay", 0.03),
	}
}

// partition cuts each of these groups off from the others, and from the servers that it doesn't
// name.
func (r *run) partition(groups ...[]*server) {
	var sideOf [maxServers]int // The servers in no group are on side 0.
	for i, group := range groups {
		for _, s := range group {
			sideOf[s.me] = i + 1
		}
	}

	names := make([][]string, len(groups)+1)
	for _, s := range r.servers {
		names[sideOf[s.me]] = append(names[sideOf[s.me]], s.name)
	}
	names = slices.DeleteFunc(names, func(side []string) bool { return side == nil })
	sim.Record("partition", "groups", names)

	r.network.loses = func(p *packet) bool { return sideOf[p.from().me] != sideOf[p.to.me] }
	r.network.isSplit = true
}

func (r *run) cutOff(group ...*server) {
	r.partition(group)
}

// heal undoes what a situation has done to the network and the clients.
func (r *run) heal() {
	n := &r.network
	if n.isSplit {
		sim.Record("heal")
	}
	n.isSplit = false
	n.loses, n.holds = nil, nil
	r.clients.areQuiet = false
	r.release(anyMessage)
	r.setFaultIntensity(r.profile.faultIntensity)
}

func anyMessage(*packet) bool { return true }

// crash kills servers, and restarts them after some election timeouts.
func (r *run) crash(downTimeouts float64, victims ...*server) {
	for _, s := range victims {
		r.kill(s)
	}
	r.waitTimeouts(downTimeouts)
	for _, s := range victims {
		r.restart(s)
	}
}

// leader returns the last known leader, or a random server if there has been none.
func (r *run) leader() *server {
	if r.tracker.leader == nil {
		return oneOf(r, r.servers...)
	}
	return r.tracker.leader
}

// leaderAndOthers returns the other servers in random order.
func (r *run) leaderAndOthers() (leader *server, others []*server) {
	leader = r.leader()
	others = slices.DeleteFunc(shuffled(r, r.servers), func(s *server) bool { return s == leader })
	return leader, others
}

// waitUpTo waits for a condition, and reports whether it came true. It gives up after some election
// timeouts, or when the time for faults is over.
func (r *run) waitUpTo(timeouts float64, isReady func() bool) bool {
	limit := time.Duration(timeouts * float64(r.tracker.electionTimeout()))
	return r.waitUntil(isReady, min(limit, r.faultsEnd-sim.Now()))
}

func (r *run) waitTimeouts(timeouts float64) {
	r.waitUpTo(timeouts, func() bool { return false })
}

func (r *run) awaitNewLeader() {
	term, leader := r.tracker.term, r.tracker.leader
	timeouts := 4.0
	if r.tracker.medianTimeout == 0 {
		// The election timeout is still a guess, so wait for the longest one that we support.
		timeouts = float64(maxTimeout / guessedTimeout)
	}
	r.waitUpTo(timeouts, func() bool { return r.tracker.term > term || r.tracker.leader != leader })
}

// awaitServed reports whether a write succeeds at one of these servers in time. If the student has
// only written elections so far, it is enough that one of them leads.
func (r *run) awaitServed(timeouts float64, at []*server) bool {
	start := sim.Now()
	if r.hasOnlyElections() {
		return r.waitUpTo(timeouts, func() bool {
			return r.tracker.ledAt > start && slices.Contains(at, r.tracker.leader)
		})
	}
	return r.waitUpTo(timeouts, r.withProbeWrites(func() bool {
		return r.clients.wroteAt > start && slices.Contains(at, r.clients.wroteOn)
	}))
}

// awaitMessage returns the next matching message, or nil if none is sent within some election
// timeouts.
func (r *run) awaitMessage(timeouts float64, isWanted filter) (found *packet) {
	r.tracker.watcher = func(p *packet) {
		if found == nil && isWanted(p) {
			found = p
			r.recheck()
		}
	}
	r.waitUpTo(timeouts, func() bool { return found != nil })
	r.tracker.watcher = nil
	return found
}
