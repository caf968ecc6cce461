//go:build faketime && ignore

// The second file that apps/stress/virtual/patch.ts adds to Go's runtime. It tells more in the stacks of
// a crash, for apps/stress/virtual/traceback.ts, and changes nothing in a run. During a crash, it can't allocate.

package runtime

import "unsafe"

// SimHold says who has a lock. It is zero if nobody has, or only readers, or if TryLock has taken it.
type SimHold struct {
	Places  [3]uintptr // The call of Lock, and the calls around it.
	goid    uint64
	sinceNs int64
}

var (
	SimUnwritten *[]byte // The events that package sim has not yet written.

	simStartNs int64
	simTracing bool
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

// SimStacks is Stack for some of the program's goroutines.
func SimStacks(text []byte, isWanted func(*SimLocal) bool) (n int) {
	simTracing = true
	me := getg()
	if isWanted(&me.sim) {
		n = Stack(text, false)
	}
	systemstack(func() {
		g0 := getg()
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

func simIsAlive(gp *g) bool {
	return gp.sim.id != 0 && readgstatus(gp) != _Gdead && (gp.sim.Life == nil || !gp.sim.Life.Stopped)
}

func simPrintStack(gp *g) {
	print("\n")
	goroutineheader(gp)
	traceback(^uintptr(0), ^uintptr(0), 0, gp)
}

// simPrintOthers takes the place of tracebackothers in a crash. It leaves out servers that were killed.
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

// simLabel prints what we know about a goroutine, ahead of Go's own header.
func simLabel(gp *g) {
	if getg().m.dying == 0 && !simTracing {
		return
	}
	print("sim nowNs=", faketime-simStartNs, " idleNs=", faketime-gp.sim.turnNs)
	if life := gp.sim.Life; life != nil {
		print(" node=", life.Node, " isDead=", *life.Dead)
	}
	if hold := gp.sim.Awaited; hold != nil {
		print(" holder=", hold.goid, " heldNs=", faketime-hold.sinceNs)
		for _, pc := range hold.Places {
			if f := findfunc(pc); f.valid() {
				// The address is that after the call.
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
		write1(3, unsafe.Pointer(&(*SimUnwritten)[0]), int32(len(*SimUnwritten)))
	}
}

// simPassQuit hands SIGQUIT to the thread that runs the program. No other can print that stack.
func simPassQuit() bool {
	running := allp[0].m.ptr()
	if running == nil || running == getg().m {
		return false
	}
	signalM(running, _SIGQUIT)
	return true
}
