//go:build faketime && go1.22

// Writes the events of a recording, which apps/stress/judge/recording.ts describes, and ends the run.

package sim

import (
	"os"
	"runtime"
	"strconv"
	"syscall"
	"time"
)

const (
	eventsFd = 3
	// About what a pipe holds.
	flushBytes = 1 << 16
	// The watchdog of apps/stress/virtual/watchdog.ts sees from the events that the clock moves.
	flushUs = 200000
)

var (
	flushesAlways = os.Getenv("RAFT_FLUSH") == "1"
	unwritten     []byte
	flushedUs     int64
	// The header is line 1.
	lastLine = 1
)

// Record writes an event with these names and values, as in Object, and returns its line. Prints
// take up lines too, so a line must never decide anything, nor serve as the ID of a message.
//
//	line := Record("send", "from", "n1", "to", "n2", "body", Object{"type", name, "msg_id", id, "", args})
//	Record("deliver", "sent", line)
func Record(kind string, fields ...any) int { return record("", kind, fields) }

func record(group, kind string, fields []any) int {
	us := Now().Microseconds()
	out := strconv.AppendInt(append(unwritten, `{"ms":`...), us/1000, 10)
	out = append(out, '.', byte('0'+us/100%10), byte('0'+us/10%10), byte('0'+us%10))
	out = appendString(append(out, `,"type":`...), kind)
	if group != "" {
		out = appendString(append(out, `,"group":`...), group)
	}
	unwritten = append(appendPairs(out, fields), "}\n"...)
	if flushesAlways || len(unwritten) >= flushBytes || us >= flushedUs+flushUs {
		flushedUs = us
		Flush()
	}
	lastLine++
	return lastLine
}

// KeepShowingClock writes the time as a bare number now and then, which is no event and takes up no
// line. It is for a program that may work for long without an event, and never returns.
func KeepShowingClock() {
	for {
		time.Sleep(flushUs * time.Microsecond)
		unwritten = append(strconv.AppendInt(unwritten, Now().Milliseconds(), 10), '\n')
		Flush()
	}
}

// Flush writes the events so far. An os.File would let other goroutines run while the pipe is full.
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

// End records the last event and exits with code 0. Says may be empty.
func End(reason, says string) {
	if says == "" {
		Record("end", "reason", reason)
	} else {
		Record("end", "reason", reason, "says", says)
	}
	Flush()
	syscall.Exit(0)
}

// If a server calls os.Exit, as log.Fatal does, standard error gets its last words and its stack.
func exiting(code int) {
	Flush()
	if life := Current(); life != nil {
		self := runtime.SimSelf()
		heading := "os.Exit(" + strconv.Itoa(code) + "), after printing: " + string(life.prints.last) + "\n\n"
		printStacks(heading, func(each *runtime.SimLocal) bool { return each == self })
	}
}
