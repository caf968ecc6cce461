//go:build faketime && go1.22

// Stalls a goroutine that is about to take a lock, so that what it read earlier can go stale. That
// exposes code that fails to recheck its state after it locks again. Stalls happen at a random
// subset of the call sites of Lock, which we call slow sites.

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
	// One site in this many is slow. If all were, no goroutine would overtake another.
	sitesPerSlowSite = 8
	// A slow site stalls one goroutine in this many, which the others then overtake.
	visitsPerStall = 2
)

// Stalls says whether goroutines may be stalled. A scenario sets it, and may change it at any time.
var Stalls = false

var (
	stallRandom = NewRandom("stalls")
	// A site is the line that calls Lock, plus the line that calls that function, since many students
	// lock in a helper. Whether a site is slow is drawn when it is first reached. That order stays
	// the same if the student adds a print or moves the folder.
	slowByLines = map[string]bool{}
	// This map is only a cache. Addresses can't identify a site, because inlining gives a site
	// several addresses, and a new print changes what is inlined.
	slowByAddresses = map[[2]uintptr]bool{}
)

// BeforeLock lets other goroutines run. It counts stack frames, so the Lock method that the student
// calls must call it directly.
//
// A lock in a package-level variable is shared by all servers, and usually guards a debug log. It
// must not change the run, and a server must not be paused or stopped with it, so it never yields.
func BeforeLock(lock unsafe.Pointer) {
	self := runtime.SimSelf()
	// The goroutine already holds a package-level lock, or is about to take one.
	if self.GlobalLocks > 0 || runtime.SimIsGlobal(lock) {
		return
	}

	// A stall with another lock held would only freeze the server, which pauses already test.
	// A goroutine without a Life belongs to no server, and is never stalled.
	mayStall := Stalls && self.Locks == 0 && self.Life != nil
	if mayStall && stallRandom.Intn(visitsPerStall) == 0 && isSlowSite() {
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

func isSlowSite() bool {
	const skippedFrames = 4 // Callers, isSlowSite, BeforeLock, and Lock.
	var addresses [2]uintptr
	runtime.Callers(skippedFrames, addresses[:])
	isSlow, isKnown := slowByAddresses[addresses]
	if isKnown {
		return isSlow
	}

	lines := lineAt(addresses[0]) + lineAt(addresses[1])
	isSlow, isKnown = slowByLines[lines]
	if !isKnown {
		isSlow = stallRandom.Intn(sitesPerSlowSite) == 0
		slowByLines[lines] = isSlow
	}
	slowByAddresses[addresses] = isSlow
	return isSlow
}

func lineAt(address uintptr) string {
	frame, _ := runtime.CallersFrames([]uintptr{address}).Next()
	return fmt.Sprintln(frame.File, frame.Line)
}
