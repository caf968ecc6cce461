//go:build faketime && ignore

// The file that apps/stress/virtual/patch.ts adds to a copy of Go's runtime. The program runs in turns:
// one goroutine runs until it blocks or yields, and then the seed picks the next. Only turns move
// the clock. There is one processor and no preemption, so nothing here needs a lock.

package runtime

import "unsafe"

const (
	// A turn takes up to this long, so that no two goroutines read the same time.
	simTurnNs = 2000
	// After this many turns without a moment of rest, some goroutine is polling in a loop.
	simBusyTurns = 2000
	// Then each turn takes this much longer, or the timer that it waits for would take ages to fire.
	simBusyTurnNs = 50000
	// How much garbage a small program may pile up.
	simSpareBytes = 16 << 20
	// Enough for a call through gob. From Go's 2 KB, growing the stacks took a sixth of a run.
	simStackBytes = 8 << 10
	// A server starts the tickers that last early. The limit is for one that makes another in each round of a loop.
	simTickersPerLife = 1000
)

// SimLife is what the scheduler knows about one life of a server.
type SimLife struct {
	Paused  bool // Its goroutines wait for their turn.
	Stopped bool // Its goroutines never get another.
	Owner   any
	Tickers []interface{ Stop() }
	Node    string // These two are for the stacks of a crash.
	Dead    *bool
}

// SimLocal is a new field of each goroutine.
type SimLocal struct {
	Life        *SimLife
	Locks       int      // How many locks it holds,
	GlobalLocks int      // and how many of those are package-level variables.
	id          uint64   // Counts the program's goroutines. The runtime's own have 0.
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
	simChoices    uint64 // The state of the random numbers for the scheduler and select,
	simNumbers    uint64 // and of those for math/rand.
	simTurn       uint64 // A random number that stays the same for a whole turn.
	simLastID     uint64
	simBusy       int      // Turns since all goroutines were last asleep.
	simRunnable   guintptr // A list, linked by schedlink.
	simCollector  guintptr
	simCollecting bool
	simHeapBytes  uint64 = simSpareBytes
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

func simRandn(n uint32) uint32 { return uint32(SimNext(&simChoices) >> 32 * uint64(n) >> 32) }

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

// simTake keeps a goroutine of the program out of Go's own queues.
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
	if next = simDraw(); next != nil {
		simTurn = SimNext(&simChoices)
		SimSpendTurn()
		if simBusy++; simBusy > simBusyTurns {
			faketime += simBusyTurnNs
		}
		next.sim.turnNs = faketime
		return next, false
	}
	when := timeSleepUntil()
	if when == maxWhen {
		return nil, false // Go reports the deadlock.
	}
	if when > faketime {
		faketime, simBusy = when, 0
	}
	return nil, true
}

// simDraw removes the goroutine with the lowest lot, so the order of the list doesn't matter.
func simDraw() *g {
	var winner *guintptr
	var lowest uint64
	for link := &simRunnable; *link != 0; {
		gp := link.ptr()
		life := gp.sim.Life
		if life != nil && life.Stopped {
			*link = gp.schedlink
			continue
		}
		state := simTurn + gp.sim.id
		if lot := SimNext(&state); (life == nil || !life.Paused) && (winner == nil || lot < lowest) {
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

// simCollect collects garbage between two turns. Prints make garbage, so the program must not notice.
func simCollect() {
	simCollector.set(getg())
	for {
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
		// Only gp.waiting keeps its place in a channel's queue from being freed while others still use the channel.
		if why := gp.waitreason; why != waitReasonChanReceive && why != waitReasonChanSend && why != waitReasonSelect {
			gp.waiting = nil
		}
	}
	gp.sim.wasStopped = gp.sim.Life != nil && gp.sim.Life.Stopped
}

// simPrinted offers a print to SimPrint. The report of a crash comes from another stack, and passes.
func simPrinted(fd uintptr, p unsafe.Pointer, n int32) bool {
	gp := getg()
	if fd != 1 && fd != 2 || SimPrint == nil || gp == nil || gp != gp.m.curg || gp.m.dying > 0 {
		return false
	}
	return SimPrint(unsafe.Slice((*byte)(noescape(p)), n))
}
