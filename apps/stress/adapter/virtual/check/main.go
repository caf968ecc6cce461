//go:build faketime && go1.22

// This program tests that our patch makes Go's runtime deterministic. It uses each source of chance
// in Go, and prints a hash of what happened, which must depend on the seed alone. CHECK_PRINTS=1
// adds prints and garbage, which must not change the hash.
package main

import (
	"context"
	cryptorand "crypto/rand"
	"fmt"
	"hash/fnv"
	"math/rand"
	randv2 "math/rand/v2"
	"os"
	"runtime"
	"time"

	"lab/adapter/virtual/sim"
	"lab/adapter/virtual/sync"
)

const (
	workers = 8
	rounds  = 40
	// Over all workers and rounds, this makes 20 MiB, which is enough for a garbage collection.
	garbageBytes = 64 << 10
)

var (
	history = fnv.New64a()
	garbage []byte
)

func main() {
	runtime.GOMAXPROCS(4)
	sim.Stalls = true

	var lock sync.Mutex
	var running sync.WaitGroup
	for worker := range workers {
		running.Add(1)
		sim.NewLife("n1").Go(func() {
			defer running.Done()
			for range rounds {
				lock.Lock()
				hashRandomSources(worker)
				lock.Unlock()
				raceTimers()
			}
		})
	}
	running.Wait()
	fmt.Println(history.Sum64())
}

// hashRandomSources adds the order of a map, the time, and random numbers to the history.
func hashRandomSources(worker int) {
	if os.Getenv("CHECK_PRINTS") == "1" {
		garbage = make([]byte, garbageBytes)
		fmt.Println(map[int]int{1: worker, 2: len(garbage)})
	}

	keys := map[string]bool{}
	for key := range 20 {
		keys[fmt.Sprint(key)] = true
	}
	for key := range keys {
		fmt.Fprint(history, key)
	}

	secret := make([]byte, 4)
	cryptorand.Read(secret)
	fmt.Fprint(history, worker, time.Now().UnixNano(), rand.Int(), randv2.Int(), secret)
}

// raceTimers lets select choose among three channels that are ready at about the same time.
func raceTimers() {
	timeout, cancel := context.WithTimeout(context.Background(), time.Second)
	defer cancel()
	first, second := time.After(time.Second), time.After(time.Second)
	time.Sleep(time.Duration(rand.Intn(3)) * time.Second)
	select {
	case <-first:
		fmt.Fprint(history, "first")
	case <-second:
		fmt.Fprint(history, "second")
	case <-timeout.Done():
		fmt.Fprint(history, "timeout")
	}
}
