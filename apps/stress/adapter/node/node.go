// Package node runs a student's Raft as a node of Maelstrom's lin-kv workload.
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

const snapshotInterval = 30

// Run serves until standard input closes.
func Run(lab service.Lab) {
	lines.IsOn = true
	store := service.New(lab, service.Host{
		// Like a message, a report leaves only when the persister is on disk. Otherwise, a kill could
		// make a correct Raft lose an entry that it has applied.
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

	saved := lab.NewPersister()
	snapshot, err := disk.Open(os.Getenv("RAFT_DATA_DIR"), saved.Interface().(disk.Persister))
	if err != nil {
		wire.Fail("Could not read the persister from disk: %v", err)
	}

	store.Start(reflect.ValueOf(peers), me, saved, snapshot)
	labrpc.Serve(store.Raft())
}

func serve(store *service.Service, m wire.Message) {
	// Until Make has returned, this node may not know its name.
	store.Raft()
	c := service.Command{ID: fmt.Sprint(wire.Self, "-", wire.NextID()), Op: m.Type()}
	if !m.Get("key", &c.Key) ||
		c.Op == "write" && !m.Get("value", &c.Value) ||
		c.Op == "cas" && !(m.Get("from", &c.From) && m.Get("to", &c.To)) {
		m.Reply(service.Malformed())
		return
	}
	m.Reply(store.Serve(c))
}
