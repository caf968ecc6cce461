//go:build faketime && go1.22

// Package course runs one of the tests of MIT 6.5840 in virtual time, and records it for the judge,
// which checks the recording against Raft's rules. The tester is the course's code that starts,
// crashes, and connects the servers. apps/stress/virtual/course-hooks.ts and service-files.ts
// insert calls of this package into a copy of it. The hooks that report events don't block, so the
// tester sees events in their original order.
//
// This file starts and ends a test. Read servers.go, calls.go, and applies.go next. groups.go,
// load.go, stuck.go, and porcupine.go serve the later labs, which build a service on Raft, and
// whose clients are called clerks. processes.go serves the tester of 2026.
package course

import (
	"fmt"
	"os"
	"path/filepath"
	"runtime"
	"strings"
	"syscall"
	"time"

	"lab/adapter/virtual/sim"
)

// Tester says what the lab's own tester is like.
type Tester struct {
	// WatchesApplyCh is false if the hooks for Raft's apply channel could not be inserted.
	WatchesApplyCh bool
	// RejectsRepeats is true if the tester fails a Raft that applies an index again.
	RejectsRepeats bool
	// IsService is true for a lab that builds on Raft.
	IsService bool
	// LimitSeconds is how long the tester of such a lab lets a test take.
	LimitSeconds int
}

// The course's tester only looks at the clock when a test ends. This is the limit of `go test`.
const timeout = 10 * time.Minute

// Far longer than the course's network holds up a call, so no fault explains such a wait for a
// lock.
const deadlockWait = 5 * time.Minute

var (
	tester     Tester
	isWatching = true
	hasEnded   bool
)

// This copy is needed because each server of 2026 overwrites os.Args with its own arguments.
var arguments = os.Args

// TestName is the program's first argument.
func TestName() string { return arguments[1] }

// Run runs a test, and ends the program. It leaves sim.Stalls (random delays at locks) off: the
// tests have deadlines, which a correct lab would then miss now and then.
func Run(description Tester, test func()) {
	tester, sim.OmitsCommands = description, description.IsService
	if tester.IsService {
		BeginLimit() // This starts the test's time limit; see stuck.go.
		// The parent process tells from our output that the clock moves. Only Rafts make events, and
		// all of them may be down or stuck, so also write the time regularly.
		go sim.KeepShowingClock()
		// The tests call the student's clerks, whose prints and stacks must not be lost.
		sim.NewLife("tester").Run(test)
	} else {
		time.AfterFunc(timeout, func() {
			sim.EndIfDeadlocked(deadlockWait)
			Fatalf("test timed out after %v", timeout)
		})
		test()
	}

	// The test has passed, but the linearizability checker may have run out of time.
	if hasGivenUp {
		end("isHistoryUnchecked", true)
	}
	sim.End("done", "")
}

// StopWatching is called before the tester kills all servers, after which their replies mean
// nothing.
func StopWatching() { isWatching = false }

// Fatalf ends the run as a failure, with the tester's message.
func Fatalf(format string, args ...any) {
	message := strings.TrimSpace(fmt.Sprintf(format, args...))
	end("failure", sim.Object{"words", message, "lines", callers()})
}

// MoveClock advances the clock by up to a few microseconds, and lets no other goroutine run.
func MoveClock() { runtime.SimSpendTurn() }

// Skip ends the run without a verdict.
func Skip(why string) { sim.End("trouble", strings.TrimSpace("The test skipped itself. "+why)) }

// end records the last event, with these alternating names and values, and exits. The reason "done"
// means that the test has reached a verdict, which may be a failure.
func end(fields ...any) {
	hasEnded = true
	sim.Record("end", append([]any{"reason", "done"}, fields...)...)
	sim.Flush()
	saveDrawing()
	syscall.Exit(0)
}

// InsteadOf takes the place of log.Fatalf, which stays in the file so that its import is still
// used.
func InsteadOf(func(string, ...any)) func(string, ...any) { return Fatalf }

// callers lists the lines of the lab that led here, such as "config.go:512, raft_test.go:80".
func callers() string {
	var addresses [32]uintptr
	count := runtime.Callers(1, addresses[:])
	frames := runtime.CallersFrames(addresses[:count])

	var lines []string
	for more := true; more; {
		var frame runtime.Frame
		frame, more = frames.Next()
		isInLab := strings.HasPrefix(frame.Function, "lab/student/")
		if isInLab && !strings.HasSuffix(frame.Function, ".Fatalf") {
			lines = append(lines, fmt.Sprintf("%s:%d", filepath.Base(frame.File), frame.Line))
		}
	}
	return strings.Join(lines, ", ")
}
