//go:build faketime && ignore

// Labels each goroutine in a stack trace with its server, its idle time, and the holder of the lock
// that it awaits. apps/stress/virtual/traceback.ts parses the labels. Like sim.go, this file is
// added to Go's runtime by apps/stress/virtual/patch.ts. It changes nothing in a run, and must not
// allocate during a crash.

package runtime

import "unsafe"

// SimHold says which goroutine holds a lock. It is zero if the lock is free, is held only by
// readers, or was taken with TryLock.
type SimHold struct {
	Callers [3]uintptr // The call of Lock, and the calls around it.
	goid    uint64
	sinceNs int64
}

var (
	SimUnwritten *[]byte // The events that package sim has not yet written.

	simStartNs int64
	simTracing bool // True during SimStacks, so that its stacks get labels.
)

// SimTakeLock notes that the calling goroutine has a lock from now on.
func SimTakeLock(hold *SimHold) { hold.goid, hold.sinceNs = getg().goid, faketime }

// SimEach visits the program's goroutines, with the time since the last turn of each.
func SimEach(visit func(each *SimLocal, idleNs int64)) {
	forEachGRace(func(gp *g) {
		if simIsAlive(gp) {
			visit(&gp.sim, faketime-gp.sim.turnNs)
		}
	})
}

// SimStacks is like Stack, but writes only the wanted goroutines. It returns the length of the
// text.
func SimStacks(text []byte, isWanted func(*SimLocal) bool) (n int) {
	simTracing = true
	me := getg()
	if isWanted(&me.sim) {
		n = Stack(text, false)
	}
	systemstack(func() {
		g0 := getg()
		// While writebuf is set, print appends to it.
		g0.writebuf = text[:n:len(text)]
		forEachGRace(func(gp *g) {
			if gp != me && simIsAlive(gp) && isWanted(&gp.sim) {
				simPrintStack(gp)
			}
		})
		n, g0.writebuf = len(g0.writebuf), nil
	})
	simTracing = false
	return n
}

// simIsAlive is true for a goroutine of the program (the runtime's own have ID 0) that has not
// ended, and whose server (its Life) has not been stopped.
func simIsAlive(gp *g) bool {
	return gp.sim.id != 0 && readgstatus(gp) != _Gdead && (gp.sim.Life == nil || !gp.sim.Life.Stopped)
}

func simPrintStack(gp *g) {
	print("\n")
	goroutineheader(gp)
	// These two arguments tell Go to start from the goroutine's saved position.
	traceback(^uintptr(0), ^uintptr(0), 0, gp)
}

// simPrintOthers takes the place of tracebackothers in a crash. It leaves out servers that were
// killed.
func simPrintOthers(me *g) {
	current := getg().m.curg
	if current != nil && current != me {
		simPrintStack(current)
	}
	forEachGRace(func(gp *g) {
		if gp != me && gp != current && simIsAlive(gp) && readgstatus(gp) != _Grunning {
			simPrintStack(gp)
		}
	})
}

// simLabel prints what we know about a goroutine, ahead of Go's own header. For example:
//
//	sim nowNs=9000 idleNs=500 node=n1 isDead=false holder=17 heldNs=700
//
// After a holder come the frames in which it took the lock.
func simLabel(gp *g) {
	// Label only the stacks of a crash (when the thread is dying) and those of SimStacks.
	if getg().m.dying == 0 && !simTracing {
		return
	}
	print("sim nowNs=", faketime-simStartNs, " idleNs=", faketime-gp.sim.turnNs)
	if life := gp.sim.Life; life != nil {
		print(" node=", life.Node, " isDead=", *life.Dead)
	}
	if hold := gp.sim.Awaited; hold != nil {
		print(" holder=", hold.goid, " heldNs=", faketime-hold.sinceNs)
		for _, pc := range hold.Callers {
			if f := findfunc(pc); f.valid() {
				// pc is a return address, so pc-1 lies within the call.
				unwinder, frame := newInlineUnwinder(f, pc-1)
				file, line := unwinder.fileLine(frame)
				print("\n", unwinder.srcFunc(frame).name(), "()\n\t", file, ":", line)
			}
		}
	}
	print("\n")
}

// simCrashing writes the last events, so that the judge sees everything up to a panic.
func simCrashing() {
	if SimUnwritten != nil && len(*SimUnwritten) > 0 && getg().m.dying == 0 {
		const eventsFd = 3 // As in sim/record.go.
		write1(eventsFd, unsafe.Pointer(&(*SimUnwritten)[0]), int32(len(*SimUnwritten)))
	}
}

// simPassQuit hands SIGQUIT to the thread that runs the program. No other thread can print the
// running goroutine's stack. It returns false if this thread should handle the signal itself.
func simPassQuit() bool {
	running := allp[0].m.ptr()
	if running == nil || running == getg().m {
		return false
	}
	signalM(running, _SIGQUIT)
	return true
}
