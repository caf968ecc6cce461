// Package node runs a student's Raft in real time, as one server process. It speaks the protocol of
// Maelstrom, a test bench for distributed systems: "init" names the servers, clients send "read",
// "write", and "cas" (the lin-kv workload), and all other messages are Raft's own calls.
package node

import (
	"fmt"
	"math/rand"
	"os"
	"reflect"
	"time"

	"lab/adapter/disk"
	"lab/adapter/labrpc"
	"lab/adapter/lines"
	"lab/adapter/service"
	"lab/adapter/wire"
)

// The service takes a snapshot after this many entries.
const snapshotInterval = 30

// Run serves until standard input closes.
func Run(lab service.Lab) {
	lines.IsOn = true
	store := service.New(lab, service.Host{
		// A report tells the recording what Raft has applied. Like any message, it leaves only when the
		// persister is on disk. Otherwise, a kill could make a correct Raft lose an entry that it has
		// applied.
		Report: func(kind string, fields ...interface{}) {
			wire.Send("recording", wire.BodyOf(append(fields, "type", kind)))
		},
		HasSnapshot:      disk.HasSnapshot,
		SnapshotInterval: snapshotInterval,
	})

	// Before Go 1.20, all processes would draw the same election timeouts.
	rand.Seed(time.Now().UnixNano() ^ int64(os.Getpid())<<16)

	wire.Listen(func(m wire.Message) {
		switch m.Type() {
		case "init":
			var names []string
			// Only the first valid init counts. Get stores the field, so this also sets wire.Self.
			if wire.Self == "" && m.Get("node_ids", &names) && m.Get("node_id", &wire.Self) {
				m.Reply(wire.Body{"type": "init_ok"})
				go start(lab, store, names)
			}
		case "read", "write", "cas":
			go serve(store, m)
		default:
			go labrpc.Receive(m)
		}
	})
}

func start(lab service.Lab, store *service.Service, names []string) {
	me, peers := 0, make([]*labrpc.ClientEnd, len(names))
	for i, name := range names {
		peers[i] = labrpc.To(name)
		if name == wire.Self {
			me = i
		}
	}

	persister := lab.NewPersister()
	snapshot, err := disk.Open(os.Getenv("RAFT_DATA_DIR"), persister.Interface().(disk.Persister))
	if err != nil {
		wire.Fail("Could not read the persister from disk: %v", err)
	}

	store.Start(reflect.ValueOf(peers), me, persister, snapshot)
	labrpc.Serve(store.Raft())
}

// serve answers a client's request.
func serve(store *service.Service, m wire.Message) {
	// Wait for the student's Make to return. Until then, this node may not know its name.
	store.Raft()

	command := service.Command{ID: fmt.Sprint(wire.Self, "-", wire.NextID()), Op: m.Type()}
	if !readOperands(m, &command) {
		m.Reply(service.Malformed())
		return
	}
	m.Reply(store.Serve(command))
}

// readOperands fills in the command's key and values, and reports whether all of them are valid.
func readOperands(m wire.Message, command *service.Command) bool {
	if !m.Get("key", &command.Key) {
		return false
	}
	switch command.Op {
	case "write":
		return m.Get("value", &command.Value)
	case "cas":
		return m.Get("from", &command.From) && m.Get("to", &command.To)
	}
	return true
}
