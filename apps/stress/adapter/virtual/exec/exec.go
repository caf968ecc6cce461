//go:build faketime && go1.22

// Package exec stands in for os/exec in the tester of 2026, which starts a process for each server.
// Here, a process is a life: the goroutines that descend from the main function of its program.
package exec

import (
	"fmt"
	"io"
	"os"
	"path/filepath"
	"time"

	"lab/adapter/virtual/sim"
	"lab/adapter/virtual/sockrpc"
)

// A real process takes a moment to start, so the tester's first attempt to reach it fails.
const startup = 5 * time.Millisecond

// Programs has the main function of each of the lab's programs, by its name.
var Programs = map[string]func(){}

// Cmd has what the tester uses of Go's.
type Cmd struct {
	// What a life prints goes into the recording, whatever these are.
	Stdout, Stderr io.Writer
	Process        *Process
	args           []string
}

type Process struct{ life *sim.Life }

// Command also takes the life in which the program will run.
func Command(life *sim.Life, path string, args ...string) *Cmd {
	return &Cmd{Process: &Process{life}, args: append([]string{path}, args...)}
}

func (c *Cmd) Start() error {
	main, isKnown := Programs[filepath.Base(c.args[0])]
	if !isKnown {
		sim.End("trouble", fmt.Sprintf("The tester starts %s, but we have not found its source in src/main.", filepath.Base(c.args[0])))
	}
	c.Process.life.Go(func() {
		time.Sleep(startup)
		// The program reads them before it first blocks, so no other gets in between.
		os.Args = c.args
		main()
	})
	return nil
}

func (c *Cmd) Wait() error { return nil }

func (p *Process) Kill() error {
	p.life.Stop()
	sockrpc.CloseAll(p.life)
	return nil
}
