//go:build faketime && go1.22

// Ends a run with the stacks of its goroutines on standard error, where apps/stress/virtual/traceback.ts reads them.

package sim

import (
	"runtime"
	"runtime/debug"
	"strconv"
	"syscall"
	"time"
)

const (
	// The stacks of about a thousand goroutines. The reader keeps no more.
	maxStacksBytes = 950000
	// Go's own limit of 1 GB would make an endless recursion look like a leak.
	maxStackBytes = 16 << 20
)

var mainGoroutine = runtime.SimSelf()

func init() {
	runtime.SimUnwritten = &unwritten
	debug.SetMaxStack(maxStackBytes)
}

// EndIfDeadlocked ends the run as a deadlock if a goroutine of a running server has waited for a
// lock for this long. No fault may explain such a wait: a lab may hold its lock during a call.
func EndIfDeadlocked(patience time.Duration) {
	var stuck *Life
	var longest time.Duration
	runtime.SimEach(func(each *runtime.SimLocal, idleNs int64) {
		if each.Awaited == nil || each.Life == nil || each.Life.Paused {
			return
		}
		life, idle := each.Life.Owner.(*Life), time.Duration(idleNs)
		if !life.Dead && idle >= patience && idle > longest {
			stuck, longest = life, idle
		}
	})
	if stuck != nil {
		seconds := strconv.FormatFloat(longest.Seconds(), 'f', 1, 64)
		server := stuck.Node
		if stuck.Group != "" {
			server += " in " + stuck.Group
		}
		EndWithStacks("deadlock", "A goroutine of "+server+" has waited for a lock for "+seconds+" s.", stuck)
	}
}

// EndWithStacks is End, and the result shows where the goroutines of this life are, or those of
// all running servers if it is nil. With the reason "deadlock", the result is that a server hangs.
func EndWithStacks(reason, says string, life *Life) {
	printStacks("", func(each *runtime.SimLocal) bool {
		if life != nil {
			return each.Life == &life.scheduled
		}
		return each.Life != nil && !*each.Life.Dead
	})
	End(reason, says)
}

// PrintLivingStacks leaves out the servers that have been killed, unless the main goroutine is in a call of one.
func PrintLivingStacks() {
	printStacks("", func(each *runtime.SimLocal) bool {
		return each == mainGoroutine || each.Life != nil && !*each.Life.Dead
	})
}

func printStacks(heading string, isWanted func(*runtime.SimLocal) bool) {
	text := make([]byte, maxStacksBytes)
	rest := append([]byte("\n"+heading), text[:runtime.SimStacks(text, isWanted)]...)
	// In the life of a server, this would be one of its prints.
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

// Await notes that the calling goroutine is about to wait for a lock, or with nil that it has it.
func Await(hold *Hold) { runtime.SimSelf().Awaited = hold }

// Take notes who has taken a lock. The method that the student calls must call it directly.
func Take(hold *Hold) {
	const ownFrames = 3 // Callers, Take, and Lock.
	runtime.SimTakeLock(hold)
	// The place is dear, so only the run that is reported notes it.
	if flushesAlways {
		runtime.Callers(ownFrames, hold.Places[:])
	}
}
