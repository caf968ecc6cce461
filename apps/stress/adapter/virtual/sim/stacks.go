//go:build faketime && go1.22

// Detects deadlocks, and ends a run with the stacks of its goroutines on standard error, where
// apps/stress/virtual/traceback.ts reads them. A Life is one server from a start to the next crash.

package sim

import (
	"runtime"
	"runtime/debug"
	"strconv"
	"syscall"
	"time"
)

const (
	// This fits the stacks of about a thousand goroutines. The parent process keeps no more.
	maxDumpBytes = 950000
	// Go's own limit of 1 GB would make an endless recursion look like a leak.
	maxStackBytes = 16 << 20
)

var mainGoroutine = runtime.SimSelf()

func init() {
	runtime.SimUnwritten = &unwritten
	debug.SetMaxStack(maxStackBytes)
}

// EndIfDeadlocked ends the run as a deadlock if a goroutine of a running server has waited for a
// lock for at least minWait. A student's server may hold its lock during an RPC, so minWait must be
// longer than any wait that a fault could explain.
func EndIfDeadlocked(minWait time.Duration) {
	var stuck *Life
	var longest time.Duration
	runtime.SimEach(func(goroutine *runtime.SimLocal, idleNs int64) {
		if goroutine.Awaited == nil || goroutine.Life == nil || goroutine.Life.Paused {
			return
		}
		life, idle := goroutine.Life.Owner.(*Life), time.Duration(idleNs)
		if !life.Dead && idle >= minWait && idle > longest {
			stuck, longest = life, idle
		}
	})
	if stuck == nil {
		return
	}

	seconds := strconv.FormatFloat(longest.Seconds(), 'f', 1, 64)
	server := stuck.Node
	if stuck.Group != "" {
		server += " in " + stuck.Group
	}
	EndWithStacks("deadlock", "A goroutine of "+server+" has waited for a lock for "+seconds+" s.", stuck)
}

// EndWithStacks prints the stacks of a life, or of all running servers if life is nil, and calls
// End. With the reason "deadlock", the user is told that a server hangs.
func EndWithStacks(reason, explanation string, life *Life) {
	printStacks("", func(goroutine *runtime.SimLocal) bool {
		if life != nil {
			return goroutine.Life == &life.scheduled
		}
		return goroutine.Life != nil && !*goroutine.Life.Dead
	})
	End(reason, explanation)
}

// PrintLivingStacks prints the stacks of all running servers, and that of the main goroutine, even
// if it is inside a call to a crashed server.
func PrintLivingStacks() {
	printStacks("", func(goroutine *runtime.SimLocal) bool {
		return goroutine == mainGoroutine || goroutine.Life != nil && !*goroutine.Life.Dead
	})
}

func printStacks(heading string, isWanted func(*runtime.SimLocal) bool) {
	text := make([]byte, maxDumpBytes)
	length := runtime.SimStacks(text, isWanted)
	rest := append([]byte("\n"+heading), text[:length]...)

	// If the caller belongs to a server, the stacks would otherwise be captured as that server's
	// prints.
	runtime.SimPrint = nil
	for len(rest) > 0 {
		n, err := syscall.Write(syscall.Stderr, rest)
		if err == nil {
			rest = rest[n:]
		} else if err != syscall.EINTR && err != syscall.EAGAIN {
			return
		}
	}
}

// Hold says who has a lock.
type Hold = runtime.SimHold

// Await notes that the calling goroutine is about to wait for a lock. Await(nil) ends the wait.
func Await(hold *Hold) { runtime.SimSelf().Awaited = hold }

// Take notes that the calling goroutine holds a lock. It counts stack frames, so the Lock method
// that the student calls must call it directly.
func Take(hold *Hold) {
	const skippedFrames = 3 // Callers, Take, and Lock.
	runtime.SimTakeLock(hold)
	// Walking the stack is expensive, so only a run whose recording is kept does it.
	if isReportedRun {
		runtime.Callers(skippedFrames, hold.Callers[:])
	}
}
