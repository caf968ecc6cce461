//go:build faketime && go1.22

// Package course runs one of the course's tests, and records it by way of the hooks in
// apps/stress/virtual/course-hooks.ts. Nothing here blocks, so the tester sees events in their own order.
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
	// WatchesApplyCh is false if the hooks for that don't fit.
	WatchesApplyCh bool
	RejectsRepeats bool
	// IsService is true for a lab that builds on Raft.
	IsService bool
	// LimitSeconds is how long the tester of such a lab lets a test take.
	LimitSeconds int
}

// The course's tester only looks at the clock when a test ends. This is the limit of `go test`.
const timeout = 10 * time.Minute

// Far longer than the course's network holds up a call, so no fault explains such a wait for a lock.
const lockPatience = 5 * time.Minute

var (
	tester     Tester
	isWatching = true
	hasEnded   bool
)

// The servers of 2026 put their own arguments there.
var arguments = os.Args

// TestName is the program's first argument.
func TestName() string { return arguments[1] }

// Run runs a test, and ends the program. It leaves stalls off: the tests have deadlines, which a
// correct lab would then miss now and then.
func Run(own Tester, test func()) {
	tester, sim.OmitsCommands = own, own.IsService
	if tester.IsService {
		BeginLimit()
		// Only Rafts make events, and all of them may be down or stuck.
		go sim.KeepShowingClock()
		// The tests call the student's clerks, whose prints and stacks must not be lost.
		sim.NewLife("tester").Run(test)
	} else {
		time.AfterFunc(timeout, func() {
			sim.EndIfDeadlocked(lockPatience)
			Fatalf("test timed out after %v", timeout)
		})
		test()
	}
	if hasGivenUp {
		end("isHistoryUnchecked", true)
	}
	sim.End("done", "")
}

// StopWatching is called before the tester kills all servers, after which their replies mean nothing.
func StopWatching() { isWatching = false }

// Fatalf ends the run with the tester's words.
func Fatalf(format string, args ...any) {
	words := strings.TrimSpace(fmt.Sprintf(format, args...))
	end("failure", sim.Object{"words", words, "lines", callers()})
}

// MoveClock takes up to a few microseconds, without a turn for anybody else.
func MoveClock() { runtime.SimSpendTurn() }

// Skip ends the run without a verdict.
func Skip(why string) { sim.End("trouble", strings.TrimSpace("The test has skipped itself. "+why)) }

func end(fields ...any) {
	hasEnded = true
	sim.Record("end", append([]any{"reason", "done"}, fields...)...)
	sim.Flush()
	keepDrawing()
	syscall.Exit(0)
}

// InsteadOf takes the place of log.Fatalf, which stays in the file so that its import is still used.
func InsteadOf(func(string, ...any)) func(string, ...any) { return Fatalf }

// The lines in the course's files that led here.
func callers() string {
	var addresses [32]uintptr
	frames := runtime.CallersFrames(addresses[:runtime.Callers(1, addresses[:])])
	var lines []string
	for more := true; more; {
		var frame runtime.Frame
		frame, more = frames.Next()
		if strings.HasPrefix(frame.Function, "lab/student/") && !strings.HasSuffix(frame.Function, ".Fatalf") {
			lines = append(lines, fmt.Sprintf("%s:%d", filepath.Base(frame.File), frame.Line))
		}
	}
	return strings.Join(lines, ", ")
}
