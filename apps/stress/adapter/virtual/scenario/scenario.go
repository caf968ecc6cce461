//go:build faketime && go1.22

// Package scenario is one run of a lab in virtual time: it starts the servers, waits until they
// serve, causes faults, and sees whether they serve again. It follows apps/stress/run.ts.
//
// No goroutine is ever preempted here, and ours never wait halfway through a change, so our state
// needs no locks.
package scenario

import (
	"fmt"
	"math"
	"math/rand"
	"os"
	"strconv"
	"strings"
	"time"

	"lab/adapter/service"
	"lab/adapter/virtual/sim"
	"lab/adapter/wire"
)

// Conditions that no message announces are checked this often.
const pollInterval = 5 * time.Millisecond

// mix is what a seed draws once. A bug that one fault hides can show in a run without that fault.
type mix struct {
	// The longest that a message takes without a fault. Were it zero, retries would stop the clock.
	latency time.Duration
	// Within this time, a caller learns that its call is lost.
	lossNotice time.Duration
	// How bad the weather is between storms.
	weather          float64
	operationsPerSec float64
	snapshotInterval int
}

type run struct {
	lab     service.Lab
	random  *rand.Rand
	mix     mix
	faults  map[string]bool
	servers []*server
	network network
	lookout lookout
	clients clients
	// Makes until check its condition.
	wake      chan struct{}
	faultsEnd time.Duration
}

// Run ends the process when the run is over.
func Run(lab service.Lab) {
	wire.Abort = func(why string) { sim.End("trouble", why) }
	r := &run{lab: lab, random: sim.NewRandom("scenario"), faults: map[string]bool{}}
	for _, fault := range strings.Split(os.Getenv("RAFT_FAULTS"), ",") {
		r.faults[fault] = true
	}
	r.mix = mix{
		latency:          oneOf(r, time.Millisecond, 2*time.Millisecond, 5*time.Millisecond),
		lossNotice:       oneOf(r, 30*time.Millisecond, 100*time.Millisecond, 250*time.Millisecond),
		weather:          oneOf(r, 0, 1, 1, 3.0),
		operationsPerSec: r.spread(2, 20),
		snapshotInterval: oneOf(r, 3, 10, 30, 100),
	}
	r.wake = make(chan struct{}, 1)
	go func() {
		for range time.Tick(pollInterval) {
			r.recheck()
		}
	}()
	for me := 0; me < int(setting("RAFT_NODES")); me++ {
		r.servers = append(r.servers, &server{me: me, name: fmt.Sprint("n", me+1)})
	}
	for _, each := range r.servers {
		r.start(each)
	}
	go r.sendLoad()
	r.awaitFirstWrite()
	r.causeFaults(time.Duration(setting("RAFT_SECONDS") * float64(time.Second)))
	r.awaitRecovery()
	sim.End("done", "")
}

func setting(name string) float64 {
	value, err := strconv.ParseFloat(os.Getenv(name), 64)
	if err != nil {
		wire.Fail("%s must be a number.", name)
	}
	return value
}

// after sets a timer of the scenario's own, which fires even if the calling server is paused or killed.
func after(delay time.Duration, f func()) {
	var nobody *sim.Life
	nobody.Run(func() { time.AfterFunc(delay, f) })
}

func (r *run) recheck() {
	select {
	case r.wake <- struct{}{}:
	default:
	}
}

// until reports whether something came true in time. Only the goroutine of Run may call it.
func (r *run) until(isReady func() bool, limit time.Duration) bool {
	for deadline := sim.Now() + limit; !isReady(); <-r.wake {
		if sim.Now() >= deadline {
			return false
		}
	}
	return true
}

func (r *run) chance(probability float64) bool {
	return r.random.Float64() < probability
}

func (r *run) upTo(limit time.Duration) time.Duration {
	return time.Duration(1 + r.random.Int63n(int64(limit)))
}

// spread draws a number such that each magnitude is as likely.
func (r *run) spread(low, high float64) float64 {
	return low * math.Pow(high/low, r.random.Float64())
}

func oneOf[Item any](r *run, items ...Item) Item {
	return items[r.random.Intn(len(items))]
}

func shuffled[Item any](r *run, items []Item) []Item {
	mixed := append([]Item(nil), items...)
	r.random.Shuffle(len(mixed), func(i, j int) { mixed[i], mixed[j] = mixed[j], mixed[i] })
	return mixed
}
