//go:build faketime && go1.22

// Package sim is the ground on which a run in virtual time stands: its seed, its clock, its events,
// and the lives of its servers. It needs the patched runtime. Only one goroutine runs at a time, and
// only until it blocks, so this package has no locks. None of its functions blocks or yields,
// except BeforeLock.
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

var began time.Time

// Each of the student's packages imports this one, so this runs before any of their code.
func init() {
	runtime.SimStart(uint64(Seed))
	runtime.SimPrint = printed
	runtime.SimExit = exiting
	cryptorand.Reader = NewRandom("crypto/rand")
	began = time.Now()
}

// Now returns the virtual time since the start of the run.
func Now() time.Duration { return time.Since(began) }

// NewRandom returns random numbers that depend only on the seed and on their purpose.
func NewRandom(purpose string) *rand.Rand {
	hash := fnv.New64a()
	hash.Write([]byte(purpose))
	state := uint64(Seed)
	return rand.New(&source{runtime.SimNext(&state) ^ hash.Sum64()})
}

type source struct{ state uint64 }

func (s *source) Int63() int64    { return int64(runtime.SimNext(&s.state) >> 1) }
func (s *source) Seed(seed int64) { s.state = uint64(seed) }
