//go:build faketime && go1.22

// Fits Porcupine, the linearizability checker that the course's tests use, to virtual time.
// Computing takes no virtual time, so the tester's timeout would never end a search that is too
// hard. The hooks here charge time for the search. They also keep Porcupine's drawing of a history.

package course

import (
	"bytes"
	"io"
	"os"
	"time"
)

// What the search costs. Costs are added up until they are worth a sleep.
const (
	stepTime           = 2 * time.Microsecond
	comparisonTime     = 100 * time.Nanosecond
	bytesPerComparison = 500
	shortestSleep      = 2 * time.Millisecond
)

var (
	pendingCost time.Duration
	// Porcupine has a goroutine for each key. They share one imagined processor, which is busy until
	// then.
	busyUntil  time.Time
	draw       func(Writer) error
	hasGivenUp bool
)

// Writer lets the code that we insert into the course's files do without an import of io.
type Writer = io.Writer

// Step is called for each operation that Porcupine tries on the model.
func Step() { spend(stepTime) }

// Equal compares two states as Porcupine does by default. Concurrent appends give a state for each
// of their orders, and then a single step compares thousands.
func Equal(a, b any) bool {
	text, _ := a.(string)
	spend(comparisonTime * time.Duration(1+len(text)/bytesPerComparison))
	return a == b
}

// spend charges virtual time by sleeping. After the test has ended (hasEnded), it charges nothing.
func spend(cost time.Duration) {
	pendingCost += cost
	if pendingCost < shortestSleep || hasEnded {
		return
	}

	if now := time.Now(); busyUntil.Before(now) {
		busyUntil = now
	}
	busyUntil, pendingCost = busyUntil.Add(pendingCost), 0
	time.Sleep(time.Until(busyUntil))
}

// GiveUp is called when the tester passes a history because Porcupine has run out of time.
func GiveUp() { hasGivenUp = true }

// DrawLater takes the place of a call of Visualize. That can need more time and memory than a run
// may have, so it waits until the verdict is written.
func DrawLater(visualize func(Writer) error) error {
	draw = visualize
	return nil
}

// DrawingName is what the tester prints in place of its temporary file.
func DrawingName(*os.File) string { return "porcupine.html" }

// saveDrawing writes the drawing, if there is one. Only a run whose recording is kept has a path
// for it.
func saveDrawing() {
	var page bytes.Buffer
	if path := os.Getenv("RAFT_DRAWING"); path != "" && draw != nil && draw(&page) == nil {
		os.WriteFile(path, page.Bytes(), 0o666)
	}
}
