//go:build faketime && go1.22

// Package sim is the base of a run in virtual time, in which all servers share one process, the
// clock is simulated, and a seed decides the schedule. It needs the patched runtime in ../runtime.
// Only one goroutine runs at a time, and only until it blocks, so this package has no locks. None
// of its functions blocks or yields, except BeforeLock and KeepShowingClock.
//
// Read life.go (which server a goroutine belongs to) and record.go (the events of a run) first.
package sim

import (
	cryptorand "crypto/rand"
	"hash/fnv"
	"math/rand"
	"os"
	"runtime"
	"strconv"
	"time"
)

// Seed decides everything that happens in the run.
var Seed, _ = strconv.ParseInt(os.Getenv("RAFT_SEED"), 10, 64)

var startTime time.Time

// Each of the student's packages imports this one, so this runs before any of their code.
func init() {
	runtime.SimStart(uint64(Seed))
	runtime.SimPrint = capturePrint
	runtime.SimExit = exiting
	cryptorand.Reader = NewRandom("crypto/rand")
	startTime = time.Now()
}

// Now returns the virtual time since the start of the run.
func Now() time.Duration { return time.Since(startTime) }

// NewRandom returns a generator that depends only on the seed and on the purpose. So drawing more
// numbers for one purpose does not change those for another.
func NewRandom(purpose string) *rand.Rand {
	hash := fnv.New64a()
	hash.Write([]byte(purpose))
	state := uint64(Seed)
	return rand.New(&source{runtime.SimNext(&state) ^ hash.Sum64()})
}

type source struct{ state uint64 }

func (s *source) Int63() int64    { return int64(runtime.SimNext(&s.state) >> 1) }
func (s *source) Seed(seed int64) { s.state = uint64(seed) }
