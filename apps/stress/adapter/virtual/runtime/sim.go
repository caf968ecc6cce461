//go:build faketime && ignore

// A deterministic scheduler, which apps/stress/virtual/patch.ts adds to a copy of Go's runtime.
// That file also inserts the calls of these functions. The program runs in turns: one goroutine
// runs until it blocks or yields, and then the seed picks the next. The clock moves with each turn,
// and jumps to the next timer when all goroutines sleep. There is one processor and no preemption,
// so nothing here needs a lock. A life is one server from a start to the next crash.
//
// Some names are the runtime's own: a g is a goroutine, getg returns the current one, and faketime
// is the simulated clock in nanoseconds.

package runtime

import "unsafe"

const (
	// A turn takes up to this long, so that no two goroutines read the same time.
	simTurnNs = 2000
	// After this many turns without a moment of rest, some goroutine is polling in a loop.
	simBusyTurns = 2000
	// Each turn then takes this much longer, or the timer that the loop waits for would take ages to
	// fire.
	simBusyTurnNs = 50000
	// How much garbage a small program may pile up.
	simSpareBytes = 16 << 20
	// The initial stack is enough for a call through gob. With Go's 2 KB, growing the stacks took a
	// sixth of a run's time.
	simStackBytes = 8 << 10
	// A life remembers this many tickers, to stop them at a crash. A server starts its long-lived
	// tickers early. The limit guards against code that makes a new ticker in each round of a loop.
	simTickersPerLife = 1000
)

// SimLife is what the scheduler knows about one life of a server.
type SimLife struct {
	Paused  bool // Its goroutines get no turn for now.
	Stopped bool // Its goroutines never get another turn.
	Owner   any  // The *sim.Life that contains this struct.
	Tickers []interface{ Stop() }
	Node    string // The server's label in stack traces.
	Dead    *bool  // Whether the server has crashed, also for stack traces.
}

// SimLocal is a new field of each goroutine.
type SimLocal struct {
	Life        *SimLife
	Locks       int      // How many locks it holds.
	GlobalLocks int      // How many of those locks are package-level variables.
	id          uint64   // Its serial number, or 0 for a goroutine of the runtime.
	wasStopped  bool     // Its life was stopped before the last collection.
	isGone      bool     // The collector ignores its stack.
	Awaited     *SimHold // The lock that it waits for.
	turnNs      int64    // When it last had a turn.

	Origin [12]uintptr // The stack at its go statement, if SimNotesOrigins.
}

var (
	SimPrint func(text []byte) bool // Sees what is printed, and says whether it has taken it.
	SimExit  func(code int)         // Runs before os.Exit.

	SimNotesOrigins bool

	simOn         bool
	simChoices    uint64 // The state of the generator for the scheduler and select.
	simNumbers    uint64 // The state of the generator for math/rand.
	simTurn       uint64 // A random number that stays the same for a whole turn.
	simLastID     uint64
	simBusy       int      // Turns since all goroutines were last asleep.
	simRunnable   guintptr // A list, linked by schedlink.
	simCollector  guintptr // The goroutine that runs simCollect.
	simCollecting bool
	simHeapBytes  uint64 = simSpareBytes // The heap size that triggers the next collection.
)

// SimStart takes over the scheduler. The date depends on the seed, since programs seed with it.
func SimStart(seed uint64) {
	simChoices, simNumbers, simTurn = SimNext(&seed), SimNext(&seed), SimNext(&seed)
	faketime += int64(SimNext(&seed) % 1e15)
	startingStackSize, debug.adaptivestackstart = simStackBytes, 0
	simOn, simStartNs = true, faketime
	go simCollect()
}

// SimNext is the generator SplitMix64.
//
//go:nosplit
func SimNext(state *uint64) uint64 {
	*state += 0x9e3779b97f4a7c15
	z := *state
	z = (z ^ z>>30) * 0xbf58476d1ce4e5b9
	z = (z ^ z>>27) * 0x94d049bb133111eb
	return z ^ z>>31
}

// SimSelf returns the fields of the calling goroutine.
func SimSelf() *SimLocal { return &getg().sim }

// SimSpendTurn moves the clock as far as one turn does.
func SimSpendTurn() { faketime += 1 + int64(simRandn(simTurnNs)) }

// SimIsGlobal says whether p points into a package-level variable.
func SimIsGlobal(p unsafe.Pointer) bool { return !inHeapOrStack(uintptr(p)) }

// SimJoin makes the calling goroutine part of a life, and waits if that may not run.
func SimJoin(life *SimLife) {
	getg().sim.Life = life
	if life != nil && (life.Paused || life.Stopped) {
		Gosched()
	}
}

// SimOwn notes that a ticker belongs to the life of the calling goroutine.
func SimOwn(ticker interface{ Stop() }) {
	if life := getg().sim.Life; life != nil && len(life.Tickers) < simTickersPerLife {
		life.Tickers = append(life.Tickers, ticker)
	}
}

// simRandn returns a number in [0, n), by scaling 32 random bits: bits * n / 2^32.
func simRandn(n uint32) uint32 { return uint32(SimNext(&simChoices) >> 32 * uint64(n) >> 32) }

// simRand is the source of math/rand.
//
//go:linkname simRand
func simRand() uint64 { return SimNext(&simNumbers) }

// simBorn numbers a new goroutine, which belongs to the same life as its parent.
func simBorn(gp, parent *g) {
	gp.sim = SimLocal{}
	if !isSystemGoroutine(gp, false) {
		simLastID++
		gp.sim = SimLocal{Life: parent.sim.Life, id: simLastID, turnNs: faketime}
		if SimNotesOrigins && parent.sim.id != 0 {
			gcallers(parent, 0, gp.sim.Origin[:])
		}
	}
}

// simTake puts a runnable goroutine of the program into simRunnable, instead of Go's own queues. It
// returns false for a goroutine that Go should schedule itself.
func simTake(gp *g) bool {
	if !simOn || gp.sim.id == 0 {
		return false
	}
	gp.schedlink = simRunnable
	simRunnable.set(gp)
	return true
}

// simPick returns the goroutine whose turn it is, or tells the scheduler to look at its timers and
// queues again. The runtime's own goroutines go first, and take no time.
func simPick(pp *p) (next *g, again bool) {
	if !simOn || simCollecting || !runqempty(pp) || !sched.runq.empty() {
		return nil, false
	}

	if gcController.heapLive.Load() > simHeapBytes {
		simCollecting = true
		ready(simCollector.ptr(), 0, true)
		return nil, true
	}

	next = simDraw()
	if next != nil {
		simTurn = SimNext(&simChoices)
		SimSpendTurn()
		simBusy++
		if simBusy > simBusyTurns {
			faketime += simBusyTurnNs
		}
		next.sim.turnNs = faketime
		return next, false
	}

	// No goroutine can run, so the clock jumps to the next timer.
	when := timeSleepUntil()
	if when == maxWhen {
		return nil, false // Go reports the deadlock.
	}
	if when > faketime {
		faketime, simBusy = when, 0
	}
	return nil, true
}

// simDraw removes a random goroutine from simRunnable and returns it, or nil if none may run. Each
// goroutine gets a lot, which is a hash of the turn and its ID, and the lowest lot wins. So the
// order of the list doesn't matter. Goroutines of stopped lives are unlinked along the way.
func simDraw() *g {
	var winner *guintptr
	var lowest uint64
	// link and winner point to the list's pointer to a goroutine, so assigning to them unlinks it.
	for link := &simRunnable; *link != 0; {
		gp := link.ptr()
		life := gp.sim.Life
		if life != nil && life.Stopped {
			*link = gp.schedlink
			continue
		}

		state := simTurn + gp.sim.id
		lot := SimNext(&state)
		isPaused := life != nil && life.Paused
		if !isPaused && (winner == nil || lot < lowest) {
			winner, lowest = link, lot
		}
		link = &gp.schedlink
	}

	if winner == nil {
		return nil
	}
	gp := winner.ptr()
	*winner = gp.schedlink
	return gp
}

// simCollect collects garbage between two turns. A collection must not affect the schedule, or a
// new print, which makes garbage, would change the run.
func simCollect() {
	simCollector.set(getg())
	for {
		// Sleep until simPick finds that the heap is too large.
		gopark(nil, nil, waitReasonForceGCIdle, traceBlockSystemGoroutine, 1)
		forEachG(simForget)
		GC()
		simHeapBytes = simSpareBytes + 2*gcController.heapMarked
		simCollecting = false
	}
}

// simForget lets the collector ignore a goroutine that will never run. It waits one collection,
// since a value that the goroutine was sending may still be received.
func simForget(gp *g) {
	if gp.sim.wasStopped {
		gp.sim.isGone = true
		// Only gp.waiting keeps the goroutine's entry in a channel's queue from being freed, and other
		// goroutines may still use that channel.
		why := gp.waitreason
		waitsOnChannel := why == waitReasonChanReceive || why == waitReasonChanSend ||
			why == waitReasonSelect
		if !waitsOnChannel {
			gp.waiting = nil
		}
	}
	gp.sim.wasStopped = gp.sim.Life != nil && gp.sim.Life.Stopped
}

// simPrinted offers a write to SimPrint, and reports whether SimPrint has consumed it.
func simPrinted(fd uintptr, p unsafe.Pointer, n int32) bool {
	isStdoutOrStderr := fd == 1 || fd == 2
	if !isStdoutOrStderr || SimPrint == nil {
		return false
	}
	// The report of a crash comes from a system stack or a dying thread, and must get through.
	gp := getg()
	if gp == nil || gp != gp.m.curg || gp.m.dying > 0 {
		return false
	}
	return SimPrint(unsafe.Slice((*byte)(noescape(p)), n))
}
