// The key-value store: every request, even a read, is answered when its own log entry is applied.

package service

import (
	"encoding/gob"
	"fmt"
	"time"

	"lab/adapter/wire"
)

// The error codes of Maelstrom, whose protocol the clients speak. Only outcomeUnknown leaves open
// whether the request took effect.
const (
	unavailable        = 11
	malformed          = 12
	outcomeUnknown     = 13
	keyDoesNotExist    = 20
	preconditionFailed = 22
)

const commitTimeout = 5 * time.Second

// Command is a client's request, as Raft's log stores it. Op is "read", "write", or "cas"
// (compare-and-set). Commands can be compared with ==, like those in the course's tests.
type Command struct {
	ID, Op               string
	Key, Value, From, To int64
}

func init() {
	gob.RegisterName("command", Command{})
}

// AdapterView returns the fields to record for the command, as alternating names and values.
func (c Command) AdapterView() []interface{} {
	return append([]interface{}{"id", c.ID, "op", c.Op}, c.Operands()...)
}

// Operands returns the command's key and values, as alternating names and values.
func (c Command) Operands() []interface{} {
	switch c.Op {
	case "write":
		return []interface{}{"key", c.Key, "value", c.Value}
	case "cas":
		return []interface{}{"key", c.Key, "from", c.From, "to", c.To}
	}
	return []interface{}{"key", c.Key}
}

// String differs for any two commands, because each has its own ID.
func (c Command) String() string {
	switch c.Op {
	case "write":
		return fmt.Sprintf("write key %d = %d (%s)", c.Key, c.Value, c.ID)
	case "cas":
		return fmt.Sprintf("cas key %d from %d to %d (%s)", c.Key, c.From, c.To, c.ID)
	}
	return fmt.Sprintf("%s key %d (%s)", c.Op, c.Key, c.ID)
}

func failure(code int, text string) wire.Body {
	return wire.Body{"type": "error", "code": code, "text": text}
}

// Malformed is the answer to a request that is no Command.
func Malformed() wire.Body {
	return failure(malformed, "keys and values must be integers")
}

// Serve passes a command to Raft, and waits for the answer to its client.
func (s *Service) Serve(c Command) wire.Body {
	// Register first, because the entry may be applied before Raft's Start returns.
	answer := make(chan wire.Body, 1)
	s.waiting.Store(c, answer)
	defer s.waiting.Delete(c)
	if !s.propose(c) {
		return failure(unavailable, "not the leader")
	}

	timeout := time.NewTimer(commitTimeout)
	defer timeout.Stop()
	select {
	case body := <-answer:
		return body
	case <-timeout.C:
		return failure(outcomeUnknown, "not applied in time")
	}
}

func (s *Service) execute(c Command) {
	body := s.state.Values.execute(c)
	if answer, ok := s.waiting.LoadAndDelete(c); ok {
		answer.(chan wire.Body) <- body
	}
}

type store map[int64]int64

func (s store) execute(c Command) wire.Body {
	value, exists := s[c.Key]
	switch {
	case c.Op == "write":
		s[c.Key] = c.Value
		return wire.Body{"type": "write_ok"}
	case !exists:
		return failure(keyDoesNotExist, "no such key")
	case c.Op == "read":
		return wire.Body{"type": "read_ok", "value": value}
	case value != c.From: // From here on, the command is a compare-and-set.
		return failure(preconditionFailed, fmt.Sprintf("expected %d, but found %d", c.From, value))
	}
	s[c.Key] = c.To
	return wire.Body{"type": "cas_ok"}
}
