//go:build faketime && go1.22

// Simulates the clients of the key-value store. They send a light load, mostly to the leader, on a
// few "hot" keys at a time. A fault that needs a new log entry at a certain moment calls ask
// itself. The judge later checks that the recorded operations are linearizable.

package scenario

import (
	"fmt"
	"slices"
	"time"

	"lab/adapter/service"
	"lab/adapter/virtual/sim"
	"lab/adapter/wire"
)

const (
	// More overlapping operations would make the judge's search for a linearization slow.
	maxClients = 8
	hotKeys    = 2
	// A key is retired after this many operations, or this many with an unknown outcome. That keeps
	// the search short.
	operationsPerKey = 40
	unknownsPerKey   = 4
	// How many recent keys can still be read. It is half of maxTrackedKeys in
	// apps/stress/judge/history.ts.
	rememberedKeys = 32
	// A client gives up after this many election timeouts.
	clientTimeouts = 2
	// How often a client asks any server, which may wrongly think that it leads.
	strayChance = 0.15
	// How often a read may pick a retired key, which shows whether an old write has been lost.
	oldKeyChance = 0.15
)

type key struct {
	name int64
	// The last value that a client has written, for a compare-and-set that may succeed.
	value                int64
	operations, timedOut int
}

type clients struct {
	// While this is true, there is no load. Some bugs show only in a term without new entries.
	areQuiet bool
	isBusy   [maxClients]bool
	keys     []*key
	lastKey  int64
	lastID   int64
	// When and where the last write succeeded. Until one has, wroteAt is 0.
	wroteAt time.Duration
	wroteOn *server
	// The last error that a client got, in words.
	lastError string
}

// nextID returns a number that no message or value of this run has had.
func (c *clients) nextID() int64 {
	c.lastID++
	return c.lastID
}

func (r *run) sendLoad() {
	for {
		// Exponential gaps give random arrivals at the average rate operationsPerSec.
		time.Sleep(time.Duration(r.random.ExpFloat64() / r.profile.operationsPerSec * float64(time.Second)))
		if r.clients.areQuiet {
			continue
		}
		to := r.leader()
		if r.chance(strayChance) {
			to = oneOf(r, r.servers...)
		}
		r.ask(to, oneOf(r, "read", "write", "write", "cas"))
	}
}

// ask starts a "read", "write", or "cas" (compare-and-set), and does not wait for the answer. It
// does nothing if all clients are busy, or if the server is down or paused.
func (r *run) ask(to *server, op string) {
	slot := slices.Index(r.clients.isBusy[:], false)
	if slot < 0 {
		return
	}
	receiver := to.life // The running instance of the server, or nil while it is down.
	if receiver == nil || to.isPaused {
		return
	}

	r.clients.isBusy[slot] = true
	client, id := fmt.Sprint("c", slot+1), r.clients.nextID()
	k, command := r.nextCommand(op, id)
	body := append(sim.Object{"type", op, "msg_id", id}, command.Operands()...)
	// Later events refer to a message by its line in the recording.
	line := recordMessage(client, to.name, body)
	sim.Record("deliver", "sent", line)

	// The answer or the timeout frees the client, whichever comes first.
	isWaiting := true
	stopWaiting := func() {
		if isWaiting {
			isWaiting, r.clients.isBusy[slot] = false, false
		}
	}
	after(clientTimeouts*r.tracker.electionTimeout(), func() {
		if isWaiting {
			sim.Record("give-up", "sent", line)
			k.timedOut++
		}
		stopWaiting()
	})

	receiver.goroutines.Go(func() {
		answer := receiver.service.Serve(command)
		answer["in_reply_to"] = id
		sim.Record("deliver", "sent", recordMessage(to.name, client, answer))
		stopWaiting()
		r.clients.noteAnswer(to, k, command, answer)
	})
}

func (c *clients) noteAnswer(from *server, k *key, command service.Command, answer wire.Body) {
	switch answer["type"] {
	case "write_ok", "cas_ok":
		// A write sets Value, and a compare-and-set sets To. The other field is 0.
		k.value = max(command.Value, command.To)
		c.wroteAt, c.wroteOn = sim.Now(), from
	case "error":
		c.lastError = fmt.Sprintf("error %v (%v)", answer["code"], answer["text"])
	}
}

// nextCommand picks a key and builds a command. It writes the unique id as the value, so each read
// identifies the write that it has seen.
func (r *run) nextCommand(op string, id int64) (*key, service.Command) {
	c := &r.clients
	hot := slices.DeleteFunc(slices.Clone(c.keys), func(k *key) bool {
		return k.operations >= operationsPerKey || k.timedOut >= unknownsPerKey
	})
	for len(hot) < hotKeys {
		c.lastKey++
		k := &key{name: c.lastKey}
		hot = append(hot, k)
		forgotten := max(0, len(c.keys)+1-rememberedKeys)
		c.keys = append(c.keys[forgotten:], k)
	}

	k := oneOf(r, hot...)
	if op == "read" && r.chance(oldKeyChance) {
		k = oneOf(r, c.keys...)
	}
	k.operations++

	command := service.Command{ID: fmt.Sprint(id), Op: op, Key: k.name}
	switch op {
	case "write":
		command.Value = id
	case "cas":
		command.From, command.To = k.value, id
	}
	return k, command
}
