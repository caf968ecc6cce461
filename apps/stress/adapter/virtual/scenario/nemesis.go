//go:build faketime && go1.22

// Causes the faults, one situation after another, at the pace of the lab's election timeout.

package scenario

import (
	"slices"
	"time"

	"lab/adapter/virtual/sim"
)

// How likely each situation is to be in a seed's mix.
const situationChance = 0.6

// A server that answers no request for this many election timeouts may hang.
const suspectTimeouts = 3

func (r *run) causeFaults(length time.Duration) {
	r.faultsEnd = sim.Now() + length
	chosen := r.chooseSituations()
	r.idle()
	for sim.Now() < r.faultsEnd {
		sim.Stalls = true
		r.setWeather(r.mix.weather)
		oneOf(r, chosen...).cause(r)
		r.heal()
		// More faults would only hide why a cluster has stopped, and a restart why a server has.
		if !r.served(8, r.servers) || r.silentFor(suspectTimeouts*r.lookout.timeout()) != nil {
			if sim.Now() < r.faultsEnd {
				r.awaitRecovery()
			}
		}
		r.wait(oneOf(r, 0, 0.3))
	}
	// It never comes back, so this is the last fault.
	if r.faults["kill"] && len(r.servers) >= 3 && r.silentFor(r.lookout.timeout()) == nil {
		r.kill(r.leader())
	}
}

// A shuffle draws a number for each item, so a situation that can't happen must stay out of it, or
// adding one would change every run. The first ones stay in, because released seeds depend on that.
func (r *run) chooseSituations() (chosen []situation) {
	isImpossible := func(each situation) bool {
		return slices.ContainsFunc(each.needs, func(fault string) bool { return !r.faults[fault] })
	}
	added := slices.DeleteFunc(slices.Clone(addedSituations), isImpossible)
	for _, each := range shuffled(r, slices.Concat(firstSituations, added)) {
		if !isImpossible(each) && (len(chosen) < 2 || r.chance(situationChance)) {
			chosen = append(chosen, each)
		}
	}
	return chosen
}

// Only the heartbeats of an idle leader show the judge what exactly its leaderCommit means.
func (r *run) idle() {
	r.clients.areQuiet = true
	r.wait(0.6)
	r.clients.areQuiet = false
}

func (r *run) setWeather(strength float64) {
	chance := func(fault string, usual float64) float64 {
		if r.faults[fault] {
			return usual * strength
		}
		return 0
	}
	r.network.weather = weather{chance("drop", 0.01), chance("duplicate", 0.04), chance("delay", 0.03)}
}

// partition cuts each of these groups off from the others, and from the servers that it doesn't name.
func (r *run) partition(groups ...[]*server) {
	var sideOf [maxServers]int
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

func (r *run) heal() {
	n := &r.network
	if n.isSplit {
		sim.Record("heal")
	}
	n.isSplit, n.loses, n.holds, r.clients.areQuiet = false, nil, nil, false
	r.release(everything)
	r.setWeather(r.mix.weather)
}

func everything(*packet) bool { return true }

func (r *run) crash(downTimeouts float64, some ...*server) {
	for _, s := range some {
		r.kill(s)
	}
	r.wait(downTimeouts)
	for _, s := range some {
		r.restart(s)
	}
}

func (r *run) leader() *server {
	if r.lookout.leader == nil {
		return oneOf(r, r.servers...)
	}
	return r.lookout.leader
}

func (r *run) aroundLeader() (leader *server, others []*server) {
	leader = r.leader()
	return leader, slices.DeleteFunc(shuffled(r, r.servers), func(s *server) bool { return s == leader })
}

// waitFor waits for some election timeouts, unless something comes true first, or the time for faults is over.
func (r *run) waitFor(timeouts float64, isReady func() bool) bool {
	return r.until(isReady, min(time.Duration(timeouts*float64(r.lookout.timeout())), r.faultsEnd-sim.Now()))
}

func (r *run) wait(timeouts float64) {
	r.waitFor(timeouts, func() bool { return false })
}

func (r *run) newLeader() {
	term, leader := r.lookout.term, r.lookout.leader
	timeouts := 4.0
	if r.lookout.median == 0 {
		timeouts = float64(maxTimeout / guessedTimeout)
	}
	r.waitFor(timeouts, func() bool { return r.lookout.term > term || r.lookout.leader != leader })
}

// served reports whether a write succeeded at one of these servers in time. A lab with only elections just has to lead.
func (r *run) served(timeouts float64, at []*server) bool {
	start := sim.Now()
	if r.hasOnlyElections() {
		return r.waitFor(timeouts, func() bool { return r.lookout.ledAt > start && slices.Contains(at, r.lookout.leader) })
	}
	return r.waitFor(timeouts, r.probing(func() bool {
		return r.clients.wroteAt > start && slices.Contains(at, r.clients.wroteOn)
	}))
}

// sees returns the next message of a kind, or nil if none is sent within some election timeouts.
func (r *run) sees(timeouts float64, isWanted filter) (found *packet) {
	r.lookout.watcher = func(p *packet) {
		if found == nil && isWanted(p) {
			found = p
			r.recheck()
		}
	}
	r.waitFor(timeouts, func() bool { return found != nil })
	r.lookout.watcher = nil
	return found
}
