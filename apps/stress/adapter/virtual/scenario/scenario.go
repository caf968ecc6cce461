//go:build faketime && go1.22

// Package scenario is one run of a student's Raft in virtual time: it starts the servers, waits
// until they serve, causes faults, and checks that they serve again. apps/stress/run.ts does the
// same in real time. The judge later checks the run's recording against Raft's rules.
//
// After this file, read servers.go, network.go, and clients.go, which simulate the cluster. Then
// read nemesis.go and situations.go, which cause the faults, and recovery.go.
//
// No goroutine is ever preempted here, and ours never wait halfway through a change, so our state
// needs no locks. A seed must keep giving the same run, so don't reorder, add, or remove random
// draws, timers, or goroutines.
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

// A profile has the parameters that a seed draws once for its run. A bug that one fault hides can
// show in a run without that fault.
type profile struct {
	// The longest that a message takes without a fault. Were it zero, retries would stop the clock.
	latency time.Duration
	// Within this time, a caller learns that its call is lost.
	lossNotice time.Duration
	// Scales the chances that a message is dropped, duplicated, or delayed, except during a storm.
	faultIntensity   float64
	operationsPerSec float64
	snapshotInterval int
}

type run struct {
	lab     service.Lab
	random  *rand.Rand
	profile profile
	// The kinds of fault that the user allows, such as "drop" or "partition".
	faults  map[string]bool
	servers []*server
	network network
	tracker leaderTracker
	clients clients
	// A send on this channel makes waitUntil check its condition.
	wake chan struct{}
	// The virtual time at which the faults stop.
	faultsEnd time.Duration
}

// Run performs the whole run, and then ends the process.
func Run(lab service.Lab) {
	wire.Abort = func(why string) { sim.End("trouble", why) }
	r := &run{lab: lab, random: sim.NewRandom("scenario"), faults: map[string]bool{}}
	for _, fault := range strings.Split(os.Getenv("RAFT_FAULTS"), ",") {
		r.faults[fault] = true
	}
	r.profile = profile{
		latency:          oneOf(r, time.Millisecond, 2*time.Millisecond, 5*time.Millisecond),
		lossNotice:       oneOf(r, 30*time.Millisecond, 100*time.Millisecond, 250*time.Millisecond),
		faultIntensity:   oneOf(r, 0, 1, 1, 3.0),
		operationsPerSec: r.logUniform(2, 20),
		snapshotInterval: oneOf(r, 3, 10, 30, 100),
	}

	r.wake = make(chan struct{}, 1)
	go func() {
		for range time.Tick(pollInterval) {
			r.recheck()
		}
	}()

	for me := 0; me < int(numberFromEnv("RAFT_NODES")); me++ {
		r.servers = append(r.servers, &server{me: me, name: fmt.Sprint("n", me+1)})
	}
	for _, each := range r.servers {
		r.start(each)
	}

	go r.sendLoad()
	r.awaitFirstWrite()
	r.causeFaults(time.Duration(numberFromEnv("RAFT_SECONDS") * float64(time.Second)))
	r.awaitRecovery()
	sim.End("done", "")
}

func numberFromEnv(name string) float64 {
	value, err := strconv.ParseFloat(os.Getenv(name), 64)
	if err != nil {
		wire.Fail("%s must be a number.", name)
	}
	return value
}

// after sets a timer that belongs to no server, so it fires even if the calling server is paused or
// killed.
func after(delay time.Duration, f func()) {
	// A timer belongs to the server whose code sets it. Run on a nil Life runs code as no server.
	var nobody *sim.Life
	nobody.Run(func() { time.AfterFunc(delay, f) })
}

// recheck makes waitUntil check its condition again. It never blocks.
func (r *run) recheck() {
	select {
	case r.wake <- struct{}{}:
	default:
	}
}

// waitUntil reports whether a condition came true in time. Only the goroutine of Run may call it.
func (r *run) waitUntil(isReady func() bool, limit time.Duration) bool {
	deadline := sim.Now() + limit
	for !isReady() {
		if sim.Now() >= deadline {
			return false
		}
		<-r.wake
	}
	return true
}

func (r *run) chance(probability float64) bool {
	return r.random.Float64() < probability
}

func (r *run) upTo(limit time.Duration) time.Duration {
	return time.Duration(1 + r.random.Int63n(int64(limit)))
}

// logUniform draws a number such that each order of magnitude is equally likely.
func (r *run) logUniform(low, high float64) float64 {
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
