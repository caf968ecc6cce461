//go:build faketime && go1.22

// Holds up a goroutine that is about to take a lock, so that what it read earlier can go stale.

package sim

import (
	"fmt"
	"runtime"
	"time"
	"unsafe"
)

const (
	// Long enough for a few heartbeats, and shorter than most election timeouts.
	longestStall = 150 * time.Millisecond
	// One place in so many is slow. If all were, no goroutine would overtake another.
	placesPerSlowPlace = 8
	// A slow place stalls one goroutine in so many, which the others then overtake.
	visitsPerStall = 2
)

// Stalls says whether goroutines may be stalled. A scenario sets it, and may change it at any time.
var Stalls = false

var (
	stallRandom = NewRandom("stalls")
	// A place is a call of Lock and the call around it, since many labs lock in a helper. Places draw
	// their lots in the order in which they are reached, which a new print or folder doesn't change.
	slowByLines = map[string]bool{}
	// Only a cache: inlining gives a place several addresses, and a print changes what is inlined.
	slowByAddresses = map[[2]uintptr]bool{}
)

// BeforeLock lets other goroutines run. The method that the student calls must call it directly.
//
// A lock in a package-level variable is shared by all servers, and usually guards a debug log. It
// must not change the run, and a server must not be paused or stopped with it, so it never yields.
func BeforeLock(lock unsafe.Pointer) {
	self := runtime.SimSelf()
	if self.GlobalLocks > 0 || runtime.SimIsGlobal(lock) {
		return
	}
	// A stall with another lock held would only freeze the server, which a pause does.
	if Stalls && self.Locks == 0 && self.Life != nil && stallRandom.Intn(visitsPerStall) == 0 && isSlowPlace() {
		time.Sleep(time.Duration(1 + stallRandom.Int63n(int64(longestStall))))
	} else {
		runtime.Gosched()
	}
}

// CountLock notes that the calling goroutine has taken a lock (1) or released one (-1).
func CountLock(lock unsafe.Pointer, change int) {
	self := runtime.SimSelf()
	self.Locks = max(0, self.Locks+change)
	if runtime.SimIsGlobal(lock) {
		self.GlobalLocks = max(0, self.GlobalLocks+change)
	}
}

func isSlowPlace() bool {
	const ownFrames = 4 // Callers, isSlowPlace, BeforeLock, and Lock.
	var addresses [2]uintptr
	runtime.Callers(ownFrames, addresses[:])
	isSlow, isKnown := slowByAddresses[addresses]
	if isKnown {
		return isSlow
	}
	lines := lineAt(addresses[0]) + lineAt(addresses[1])
	if isSlow, isKnown = slowByLines[lines]; !isKnown {
		isSlow = stallRandom.Intn(placesPerSlowPlace) == 0
		slowByLines[lines] = isSlow
	}
	slowByAddresses[addresses] = isSlow
	return isSlow
}

func lineAt(address uintptr) string {
	frame, _ := runtime.CallersFrames([]uintptr{address}).Next()
	return fmt.Sprintln(frame.File, frame.Line)
}
