// Tests of Raft for our tiny tester. One of them fails on purpose.

package raft

import (
	"math/rand"
	"testing"
)

func TestRestarts3C(t *testing.T) {
	ts := makeTest(t)
	defer ts.cleanup()
	for round := 0; round < 9; round++ {
		ts.IsCutOff[round%3] = true
		for i := 1; i < 7; i++ {
			ts.agree(100*round + i)
		}
		ts.IsCutOff[round%3] = false
		victim := rand.Intn(3)
		ts.Kill(victim)
		ts.Start(victim)
	}
}

func TestNoMajority3B(t *testing.T) {
	ts := makeTest(t)
	defer ts.cleanup()
	ts.agree(1)
	ts.Kill(0)
	ts.Kill(1)
	ts.agree(2)
}
