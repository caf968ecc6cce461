//go:build faketime && go1.22

// Writes the recording of a run, and ends the run. A recording has one event per line, as JSON (see
// apps/stress/judge/recording.ts). The events go through a pipe to the parent process.

package sim

import (
	"os"
	"runtime"
	"strconv"
	"syscall"
	"time"
)

const (
	// The file descriptor of the pipe.
	eventsFd = 3
	// About what a pipe holds.
	flushBytes = 1 << 16
	// Events are flushed after this much virtual time, because apps/stress/virtual/watchdog.ts tells
	// from them that the clock still moves.
	flushIntervalUs = 200000
)

var (
	// A run whose recording is kept flushes every event. The runs of a search don't, for speed.
	isReportedRun = os.Getenv("RAFT_FLUSH") == "1"
	unwritten     []byte
	flushedUs     int64
	// The line number of the last event. The header of the recording is line 1.
	lastLine = 1
)

// Record writes an event with alternating names and values, as in Object, and returns its line
// number. Prints take up lines too, and must not change a run. So a line number must never decide
// anything, nor serve as the ID of a message.
//
//	body := Object{"type", name, "msg_id", id, "", args}
//	line := Record("send", "from", "n1", "to", "n2", "body", body)
//	Record("deliver", "sent", line)
func Record(kind string, fields ...any) int { return record("", kind, fields) }

func record(group, kind string, fields []any) int {
	nowUs := Now().Microseconds()
	// The time is in milliseconds with three decimals: 12045 µs becomes 12.045.
	out := strconv.AppendInt(append(unwritten, `{"ms":`...), nowUs/1000, 10)
	out = append(out, '.', byte('0'+nowUs/100%10), byte('0'+nowUs/10%10), byte('0'+nowUs%10))
	out = appendString(append(out, `,"type":`...), kind)
	if group != "" {
		out = appendString(append(out, `,"group":`...), group)
	}
	unwritten = append(appendPairs(out, fields), "}\n"...)

	if isReportedRun || len(unwritten) >= flushBytes || nowUs >= flushedUs+flushIntervalUs {
		flushedUs = nowUs
		Flush()
	}
	lastLine++
	return lastLine
}

// KeepShowingClock regularly writes the time as a bare number, for the watchdog. That number is no
// event, and does not count as a line. The function is for a program that may work for long without
// an event, and never returns.
func KeepShowingClock() {
	for {
		time.Sleep(flushIntervalUs * time.Microsecond)
		unwritten = append(strconv.AppendInt(unwritten, Now().Milliseconds(), 10), '\n')
		Flush()
	}
}

// Flush writes the events so far. It makes the system call itself, because an os.File would let
// other goroutines run while the pipe is full.
func Flush() {
	for rest := unwritten; len(rest) > 0; {
		n, err := syscall.Write(eventsFd, rest)
		if err == nil {
			rest = rest[n:]
		} else if err != syscall.EINTR && err != syscall.EAGAIN {
			syscall.Exit(1) // Nobody is listening anymore.
		}
	}
	unwritten = unwritten[:0]
}

// End records the last event and exits with code 0. The reason is a keyword such as "done" or
// "trouble". The explanation is a sentence for the user, and may be empty.
func End(reason, explanation string) {
	if explanation == "" {
		Record("end", "reason", reason)
	} else {
		Record("end", "reason", reason, "says", explanation)
	}
	Flush()
	syscall.Exit(0)
}

// exiting runs before os.Exit. If a server is the caller, as with log.Fatal, its last printed line
// and its stack go to standard error.
func exiting(code int) {
	Flush()
	if life := Current(); life != nil {
		self := runtime.SimSelf()
		heading := "os.Exit(" + strconv.Itoa(code) + "), after printing: " + string(life.prints.last) + "\n\n"
		printStacks(heading, func(each *runtime.SimLocal) bool { return each == self })
	}
}
