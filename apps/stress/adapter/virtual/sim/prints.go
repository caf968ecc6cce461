//go:build faketime && go1.22

// Turns what a server prints into "stderr" events of the recording, one for each line. Prints of
// goroutines that belong to no server go to standard output or standard error as usual.

package sim

import (
	"bytes"
	"os"
	"time"
)

const (
	// Enough for a line that shows a short log.
	maxLineBytes = 2000
	// A limit for each second leaves room for the last prints of a run, which matter most.
	maxBytesPerSecond = 256 << 10
	// Keeps a recording small enough to open.
	maxBytesPerRun = 128 << 20
	// What an event takes up besides its text.
	eventBytes = 56
)

var (
	recordsPrints = os.Getenv("RAFT_PRINTS") == "1"
	bytesInRun    int
)

// prints is the state of one server's output.
type prints struct {
	// The line that is being printed, and the last complete line.
	unfinished, last []byte
	// The second of virtual time in which the server last printed, and how much it printed then.
	second        time.Duration
	bytesInSecond int
}

// capturePrint gets all output from the runtime, and reports whether it has consumed the text.
func capturePrint(text []byte) bool {
	life := Current()
	if life == nil {
		return false
	}

	p := &life.prints
	for len(text) > 0 {
		line, rest, isComplete := bytes.Cut(text, []byte{'\n'})
		keptBytes := min(len(line), maxLineBytes-len(p.unfinished))
		p.unfinished = append(p.unfinished, line[:keptBytes]...)
		if isComplete {
			// The two buffers swap roles, which avoids an allocation for each line.
			p.last, p.unfinished = p.unfinished, p.last[:0]
			if recordsPrints && !life.Dead {
				p.recordLast(life)
			}
		}
		text = rest
	}
	return true
}

func (p *prints) recordLast(life *Life) {
	if second := Now().Truncate(time.Second); second != p.second {
		p.second, p.bytesInSecond = second, 0
	}
	if p.bytesInSecond > maxBytesPerSecond || bytesInRun > maxBytesPerRun {
		return
	}

	life.Record("stderr", "node", life.Node, "text", string(p.last))
	p.bytesInSecond += eventBytes + len(p.last)
	bytesInRun += eventBytes + len(p.last)

	if bytesInRun > maxBytesPerRun {
		life.Record("stderr", "node", life.Node, "text", "(Too many prints. Output is omitted for the rest of this run.)")
	} else if p.bytesInSecond > maxBytesPerSecond {
		life.Record("stderr", "node", life.Node, "text", "(Too many prints. Output is omitted for the rest of this second.)")
	}
}
