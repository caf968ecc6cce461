//go:build faketime && go1.22

// Package exec replaces os/exec in the course's tester of 2026, which starts a process for each
// server. In virtual time, everything must run in one process. So a "process" is a sim.Life: the
// goroutines that descend from the main function of its program.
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

// Cmd has the parts of exec.Cmd that the tester uses.
type Cmd struct {
	// These writers are ignored: what a server prints goes into the recording.
	Stdout, Stderr io.Writer
	Process        *Process
	args           []string
}

type Process struct{ life *sim.Life }

// Command is like exec.Command, but also takes the life in which the program will run.
func Command(life *sim.Life, path string, args ...string) *Cmd {
	return &Cmd{Process: &Process{life}, args: append([]string{path}, args...)}
}

func (c *Cmd) Start() error {
	name := filepath.Base(c.args[0])
	main, isKnown := Programs[name]
	if !isKnown {
		sim.End("trouble", fmt.Sprintf("The tester starts the program %s, but its source was not found in src/main.", name))
	}

	c.Process.life.Go(func() {
		time.Sleep(startup)
		// All programs share os.Args. Each reads it before it first blocks, so no other program can
		// overwrite it in between.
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
