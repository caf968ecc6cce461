//go:build faketime && go1.22

// Makes calls wait while the services are overloaded. Computing takes no virtual time, so a clerk
// (a client in the course's tests) that never pauses would otherwise do far more operations than
// any real machine allows. We estimate the work done so far, and let an imagined machine work it
// off. The time that this machine still needs is its backlog.

package course

import (
	"encoding/gob"
	"time"

	"lab/adapter/virtual/sim"
)

// What work costs on an imagined slow machine. Real CPU time would differ between two runs of a
// seed, so this counts what gob has encoded: all messages, saved states, and snapshots.
const (
	perCall  = 400 * time.Microsecond
	perType  = 50 * time.Microsecond
	perValue = 4 * time.Microsecond
	perByte  = 10 * time.Nanosecond
)

const (
	// Nobody waits for a burst that is shorter than this, so a test with pauses runs as on a fast
	// machine.
	freeBacklog = 100 * time.Millisecond
	// The backlog is capped, so that nobody waits for long after the load has ended.
	longestBacklog = 500 * time.Millisecond
	// The most that one call adds to the backlog, for each clerk that is calling. The course's tests
	// of speed give a single clerk 33 ms for each operation, and no lab may fail them because of our
	// estimate.
	longestShare = 15 * time.Millisecond
	// The most that a call waits, however many clerks are calling. Clerks have timeouts, and
	// controllers have leases, that are tuned for a network without delays.
	longestWait = 50 * time.Millisecond
	// Raft's own calls get slower too, or a crash would seldom find an entry on its way. This limit
	// is far below any election timeout.
	longestRaftWait = 10 * time.Millisecond
)

var load struct {
	calls, clerksCalling int64
	// The work up to the last call of a clerk, and when the machine will be done with it.
	work, doneAt time.Duration
}

// backlog returns the part of the backlog for which calls have to wait.
func backlog() time.Duration { return max(0, load.doneAt-sim.Now()-freeBacklog) }

// raftWait counts a call between Rafts as work, and returns how much longer that call may take. The
// result is 0 in a test without clerks.
func raftWait() time.Duration {
	load.calls++
	return min(backlog(), longestRaftWait)
}

// runServiceHandler runs the handler of a service once the imagined machine has caught up.
func runServiceHandler(handler func()) {
	load.calls++
	load.clerksCalling++
	defer func() { load.clerksCalling-- }()

	work := time.Duration(load.calls)*perCall + time.Duration(gob.SimTypes)*perType +
		time.Duration(gob.SimValues)*perValue + time.Duration(gob.SimBytes)*perByte
	// This call adds the work that was done since the last call of a clerk.
	share := min(work-load.work, time.Duration(load.clerksCalling)*longestShare)
	now := sim.Now()
	load.work = work
	// The machine starts on this share when it is next free, and the backlog is capped.
	load.doneAt = min(max(load.doneAt, now)+share, now+longestBacklog)

	time.Sleep(min(backlog(), longestWait) + upTo(longestCall))
	handler()
}
