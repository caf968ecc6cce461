// Tests for our tiny tester. Two of them fail on purpose.

package raft

import (
	"math/rand"
	"testing"
)

func TestRestarts3C(t *testing.T) {
	cfg := make_config(t)
	defer cfg.cleanup()
	for round := 0; round < 9; round++ {
		cfg.services[round%servers].IsCutOff = true
		for i := 0; i < 6; i++ {
			cfg.agree(100*round + i)
		}
		cfg.services[round%servers].IsCutOff = false
		cfg.restart(rand.Intn(servers))
	}
}

func TestSometimesNoMajority3B(t *testing.T) {
	cfg := make_config(t)
	defer cfg.cleanup()
	cfg.agree(1)
	cfg.services[0].IsCutOff = true
	cfg.services[1].IsCutOff = rand.Intn(2) == 0
	cfg.agree(2)
}

func TestHangs3A(t *testing.T) {
	make_config(t)
	select {}
}
