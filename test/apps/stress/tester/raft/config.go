// A tiny tester of our own for the test lab, with the lines that the hooks of --tests look for.

package raft

import (
	"bytes"
	"fmt"
	"testing"
	"time"

	"6.5840/labrpc"
)

const servers = 3

type config struct {
	t        *testing.T
	services [servers]labrpc.Service
	rafts    [servers]*Raft
	saved    [servers]*Persister
	applied  map[interface{}]int
}

func make_config(t *testing.T) *config {
	cfg := &config{t: t, applied: map[interface{}]int{}}
	for i := range cfg.rafts {
		cfg.saved[i] = &Persister{}
		cfg.restart(i)
	}
	return cfg
}

func (cfg *config) cleanup() {}

func (cfg *config) restart(i int) {
	cfg.saved[i] = cfg.saved[i].Copy()
	var ends []*labrpc.ClientEnd
	for j := range cfg.services {
		ends = append(ends, &labrpc.ClientEnd{From: &cfg.services[i], To: &cfg.services[j]})
	}
	applyCh := make(chan ApplyMsg)
	rf := Make(ends, i, cfg.saved[i], applyCh)
	cfg.rafts[i] = rf
	cfg.services[i].Serve(rf)
	go func() {
		for m := range applyCh {
			if m.SnapshotValid {
				continue
			}
			cfg.applied[m.Command]++
			if m.CommandIndex%5 == 0 {
				w := bytes.NewBufferString(fmt.Sprint("up to ", m.CommandIndex))
				rf.Snapshot(m.CommandIndex, w.Bytes())
			}
		}
	}()
}

// agree waits until a majority has applied the command.
func (cfg *config) agree(command int) {
	for try := 0; try < 20; try++ {
		for _, rf := range cfg.rafts {
			rf.Start(command)
		}
		time.Sleep(300 * time.Millisecond)
		if cfg.applied[command] > servers/2 {
			return
		}
	}
	cfg.t.Fatalf("no agreement on %d", command)
}
