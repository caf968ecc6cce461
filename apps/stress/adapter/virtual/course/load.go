//go:build faketime && go1.22

// Makes calls wait while the services are overloaded. Computing takes no virtual time, so a client
// that never pauses would otherwise do far more operations than any real machine allows.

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
	// Nobody waits for a burst that is shorter than this, so a test with pauses runs as on a fast machine.
	freeBacklog = 100 * time.Millisecond
	// More is forgiven, so that nobody waits for long after the load has ended.
	longestBacklog = 500 * time.Millisecond
	// The most that one call pays for each clerk that is calling. The course's tests of speed give
	// a single clerk 33 ms for each operation, and no lab may fail them because of our guess.
	longestShare = 15 * time.Millisecond
	// However many are calling. Clerks have timeouts, and controllers have leases, that are tuned for a network without delays.
	longestWait = 50 * time.Millisecond
	// Raft's own calls get slower too, or a crash would seldom find an entry on its way. This is far from any election timeout.
	longestRaftWait = 10 * time.Millisecond
)

var load struct {
	calls, clerksCalling int64
	// The work up to the last call of a clerk, and when the machine will be done with it.
	work, doneAt time.Duration
}

func backlog() time.Duration { return max(0, load.doneAt-sim.Now()-freeBacklog) }

// raftWait is how much longer a call between Rafts may take. It is 0 in a test without clerks.
func raftWait() time.Duration {
	load.calls++
	return min(backlog(), longestRaftWait)
}

// asClerk runs the handler of a service once the machine has caught up.
func asClerk(handler func()) {
	load.calls++
	load.clerksCalling++
	defer func() { load.clerksCalling-- }()
	work := time.Duration(load.calls)*perCall + time.Duration(gob.SimTypes)*perType +
		time.Duration(gob.SimValues)*perValue + time.Duration(gob.SimBytes)*perByte
	share := min(work-load.work, time.Duration(load.clerksCalling)*longestShare)
	now := sim.Now()
	load.work, load.doneAt = work, min(max(load.doneAt, now)+share, now+longestBacklog)
	time.Sleep(min(backlog(), longestWait) + upTo(longestCall))
	handler()
}
