//go:build faketime && go1.22

// Stands for a student's package in sim.long.ts. Each function shows one side of virtual time.
package probe

import (
	"fmt"
	"log"
	"math"
	"os"
	"runtime"
	"sync"
	"time"

	"lab/adapter/virtual/sim"
)

var Probes = map[string]func(){
	"prints": prints, "flood": flood, "lives": lives, "json": json, "stalls": stalls,
	"polls": polls, "garbage": garbage, "fatal": fatal, "panic": panics,
	"waiters": waiters,
}

func prints() {
	log.SetFlags(0)
	sim.NewLife("n1").Go(func() {
		fmt.Print("in two ")
		time.Sleep(time.Second)
		fmt.Println("parts")
		time.AfterFunc(time.Hour, func() { os.Stderr.WriteString("from a \"timer\"\n") })
	})
	sim.NewLife("n2").Run(func() {
		log.Print("log")
		go println("println", 2)
	})
	fmt.Println("of no server")
	time.Sleep(2 * time.Hour)
}

func flood() {
	sim.NewLife("n1").Run(func() {
		for range 100_000 {
			fmt.Printf("%9000d\n", 1)
		}
		time.Sleep(time.Second)
		fmt.Println("later")
	})
}

func lives() {
	life := sim.NewLife("n1")
	var tick func()
	tick = func() {
		sim.Record("tick")
		time.AfterFunc(time.Second, tick)
	}
	life.Go(tick)
	for _, change := range []func(){life.Pause, life.Resume, life.Stop, func() {}} {
		time.Sleep(2500 * time.Millisecond)
		change()
	}
}

type Base struct{ Term, Hidden int }

type args struct {
	Base
	Hidden  string `json:"-"`
	private int
	Data    []byte
	Entries []any
	Votes   map[int]bool
}

func json() {
	entries := []any{nil, &Base{1, 2}, math.NaN(), 1.5, uint8(7)}
	sim.Record("send", "body", sim.Object{"id", 1, "", &args{Base{3, 4}, "a\n\\", 5, make([]byte, 30), entries, map[int]bool{2: true}}})
}

// Records how long each kind of Lock has taken at most.
func stalls() {
	var outer, inner sync.Mutex
	longest := map[string]float64{}
	lock := func(kind string, m *sync.Mutex) {
		before := time.Now()
		m.Lock()
		longest[kind] = max(longest[kind], time.Since(before).Seconds()*1000)
	}
	sim.NewLife("n1").Run(func() {
		for range 100 {
			sim.Stalls = true
			lock("outer", &outer)
			lock("inner", &inner)
			inner.Unlock()
			outer.Unlock()
			lock("global", &global)
			global.Unlock()
			sim.Stalls = false
			lock("off", &outer)
			outer.Unlock()
		}
	})
	sim.Record("longest", "", struct{ Ms map[string]float64 }{longest})
}

var global sync.Mutex

// Each loop ends only if the clock moves while it spins.
func polls() {
	var lock sync.RWMutex
	lock.Lock()
	time.AfterFunc(time.Second, lock.Unlock)
	for !lock.TryRLock() {
	}
	lock.RUnlock()
	for sim.Now() < 2*time.Second {
		lock.RLocker().Lock()
		lock.RUnlock()
	}
	for sim.Now() < 3*time.Second {
		runtime.Gosched()
	}
}

var kept []byte

// Half of it is held by servers that are killed.
func garbage() {
	for range 500 {
		kept = make([]byte, 1<<20)
		life := sim.NewLife("n1")
		life.Go(func() {
			server := &struct {
				sync.Mutex
				log []byte
			}{log: make([]byte, len(kept))}
			go func() {
				server.Lock()
				sync.NewCond(server).Wait()
			}()
			for range time.Tick(300 * time.Microsecond) {
				server.log[0]++
			}
		})
		time.Sleep(time.Millisecond)
		life.Stop()
	}
	var stats runtime.MemStats
	runtime.ReadMemStats(&stats)
	sim.Record("memory", "megabytes", stats.Sys>>20)
}

// Killed servers wait on a channel that others still use, while its memory could be given away.
func waiters() {
	shared := make(chan int)
	for range 100 {
		life := sim.NewLife("n1")
		life.Go(func() { <-shared })
		time.Sleep(time.Millisecond)
		life.Stop()
	}
	for range 100 {
		kept = make([]byte, 1<<20)
		time.Sleep(time.Millisecond)
	}
	var junk [][]any
	for size := range 100_000 {
		junk = append(junk, make([]any, 5+size%4))
	}
	received := 0
	for isWaiting := true; isWaiting; {
		select {
		case shared <- 1:
			received++
		default:
			isWaiting = false
		}
	}
	sim.Record("waiters", "count", received, "junk", len(junk))
}

func fatal() {
	sim.Record("before")
	sim.NewLife("n1").Run(func() { log.Fatal("last words") })
}

func panics() {
	sim.NewLife("n1").Run(func() { panic("out of luck") })
}
