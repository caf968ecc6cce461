// Package wire reads and writes a server's messages on standard input and output. It uses the
// protocol of Maelstrom, a test bench for distributed systems: one JSON object per line, with the
// fields src, dest, and body.
package wire

import (
	"bufio"
	"encoding/json"
	"fmt"
	"os"
	"sync"
	"sync/atomic"
	"time"

	"lab/adapter/disk"
)

// Body is the body of a message to send.
type Body map[string]interface{}

// BodyOf makes a body of a name, its value, a name, its value, and so on.
func BodyOf(pairs []interface{}) Body {
	body := Body{}
	for i := 0; i < len(pairs); i += 2 {
		body[pairs[i].(string)] = pairs[i+1]
	}
	return body
}

// Message is a message that has arrived. Its body is a map, because encoding/json matches the
// fields of a struct regardless of case, and would take a student's Type for our type.
type Message struct {
	Src  string
	Body map[string]json.RawMessage
}

var (
	// Self is the name of this node. It is set once, before the first message leaves.
	Self string

	// Messages go to a copy of standard output, because init redirects os.Stdout itself.
	realStdout = *os.Stdout
	sending    sync.Mutex

	// Counting from the clock keeps a late reply from matching a call made after a restart.
	// Microseconds still fit into a JavaScript number.
	lastID = time.Now().UnixNano() / 1000
)

// init sends the student's prints to standard error, where they can't corrupt the messages. Each of
// the student's packages imports this package, so init runs before they can print. Changing the
// file, not the variable, also redirects libraries that already have the pointer.
func init() {
	*os.Stdout = *os.Stderr
}

// NextID returns a number that this node has never used.
func NextID() int64 {
	return atomic.AddInt64(&lastID, 1)
}

// Get reads a field of the body, and reports whether it was there and had the right type.
func (m Message) Get(field string, into interface{}) bool {
	raw := m.Body[field]
	return string(raw) != "null" && json.Unmarshal(raw, into) == nil
}

// Type returns the type of the message.
func (m Message) Type() (name string) {
	m.Get("type", &name)
	return name
}

// Reply answers the message.
func (m Message) Reply(body Body, extraFields ...interface{}) {
	body["in_reply_to"] = m.Body["msg_id"]
	Send(m.Src, body, extraFields...)
}

// Send writes a message, once everything that Raft has saved is on disk. extraFields has
// alternating names and values, which go next to src, dest, and body.
func Send(dest string, body Body, extraFields ...interface{}) {
	line, err := json.Marshal(BodyOf(append(extraFields, "src", Self, "dest", dest, "body", body)))
	if err != nil {
		Fail("Could not encode a message: %v", err)
	}

	sending.Lock()
	defer sending.Unlock()
	if err := disk.Flush(); err != nil {
		Fail("Could not write the persister to disk: %v", err)
	}
	if _, err := realStdout.Write(append(line, '\n')); err != nil {
		Fail("Could not send a message: %v", err)
	}
}

// Listen hands over each message that arrives, and returns when standard input closes.
func Listen(receive func(Message)) {
	input := bufio.NewReader(os.Stdin)
	for {
		line, err := input.ReadBytes('\n')
		var m Message
		if json.Unmarshal(line, &m) == nil {
			receive(m)
		}
		if err != nil {
			return
		}
	}
}

// Abort ends the process with one line on standard error. It is a variable so that virtual time can
// record the reason instead.
var Abort = func(why string) {
	fmt.Fprintln(os.Stderr, why)
	os.Exit(1)
}

// Fail says why the process can't go on, and ends it.
func Fail(format string, values ...interface{}) {
	Abort(fmt.Sprintf(format, values...))
}
