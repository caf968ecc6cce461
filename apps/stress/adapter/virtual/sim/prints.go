//go:build faketime && go1.22

// Turns what a server prints into events. Prints of goroutines outside of any life go where they always do.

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

type prints struct {
	unfinished, last []byte
	second           time.Duration
	bytesInSecond    int
}

func printed(text []byte) bool {
	life := Current()
	if life == nil {
		return false
	}
	for p := &life.prints; len(text) > 0; {
		line, rest, isWhole := bytes.Cut(text, []byte{'\n'})
		p.unfinished = append(p.unfinished, line[:min(len(line), maxLineBytes-len(p.unfinished))]...)
		if isWhole {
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
		life.Record("stderr", "node", life.Node, "text", "(Too many prints. The rest of this run's are left out.)")
	} else if p.bytesInSecond > maxBytesPerSecond {
		life.Record("stderr", "node", life.Node, "text", "(Too many prints. The rest of this second's are left out.)")
	}
}
