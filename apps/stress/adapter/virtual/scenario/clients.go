//go:build faketime && go1.22

// The clients: a light load, mostly at the leader, on a few keys at a time. A fault that needs an
// entry at a certain moment asks for it.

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
	// More operations that overlap would make the judge's search for an order slow.
	maxClients = 8
	hotKeys    = 2
	// A key is retired after this many, which keeps that search short.
	operationsPerKey = 40
	unknownsPerKey   = 4
	// Half of maxKeys in apps/stress/judge/history.ts.
	rememberedKeys = 32
	// A client gives up after this many election timeouts.
	clientPatience = 2
	// How often a client asks any server, which may wrongly think that it leads.
	strayChance = 0.15
	// To read a retired key shows whether an old write has been lost.
	oldKeyChance = 0.15
)

type key struct {
	name int64
	// The last value that a client has written, for a compare-and-set that may succeed.
	value                int64
	operations, unknowns int
}

type clients struct {
	// While this is true, there is no load. Some bugs show only in a term without new entries.
	areQuiet bool
	isBusy   [maxClients]bool
	keys     []*key
	lastKey  int64
	lastID   int64
	// The last write that succeeded.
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
		time.Sleep(time.Duration(r.random.ExpFloat64() / r.mix.operationsPerSec * float64(time.Second)))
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

// ask starts an operation, unless all clients are busy or the server can't hear it.
func (r *run) ask(to *server, op string) {
	place, receiver := slices.Index(r.clients.isBusy[:], false), to.life
	if place < 0 || receiver == nil || to.isPaused {
		return
	}
	r.clients.isBusy[place] = true
	client, id := fmt.Sprint("c", place+1), r.clients.nextID()
	k, command := r.nextCommand(op, id)
	line := recordMessage(client, to.name, append(sim.Object{"type", op, "msg_id", id}, command.Operands()...))
	sim.Record("deliver", "sent", line)
	isWaiting := true
	stopWaiting := func() {
		if isWaiting {
			isWaiting, r.clients.isBusy[place] = false, false
		}
	}
	after(clientPatience*r.lookout.timeout(), func() {
		if isWaiting {
			sim.Record("give-up", "sent", line)
			k.unknowns++
		}
		stopWaiting()
	})
	receiver.threads.Go(func() {
		answer := receiver.service.Serve(command)
		answer["in_reply_to"] = id
		sim.Record("deliver", "sent", recordMessage(to.name, client, answer))
		stopWaiting()
		r.clients.note(to, k, command, answer)
	})
}

func (c *clients) note(from *server, k *key, command service.Command, answer wire.Body) {
	switch answer["type"] {
	case "write_ok", "cas_ok":
		k.value = max(command.Value, command.To)
		c.wroteAt, c.wroteOn = sim.Now(), from
	case "error":
		c.lastError = fmt.Sprintf("error %v (%v)", answer["code"], answer["text"])
	}
}

// No value is written twice, so each read names the write that it has seen.
func (r *run) nextCommand(op string, id int64) (*key, service.Command) {
	c := &r.clients
	hot := slices.DeleteFunc(slices.Clone(c.keys), func(k *key) bool {
		return k.operations >= operationsPerKey || k.unknowns >= unknownsPerKey
	})
	for len(hot) < hotKeys {
		c.lastKey++
		k := &key{name: c.lastKey}
		hot, c.keys = append(hot, k), append(c.keys[max(0, len(c.keys)+1-rememberedKeys):], k)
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
