// Tests of the sharded service that make it hard to tell its groups apart.

package shardkv

import (
	"testing"

	"6.5840/kvraft"
	"6.5840/kvtest1"
	"6.5840/labrpc"
	"6.5840/raft"
)

func TestGidAgain(t *testing.T) {
	cfg, makeClerk := MakeTest(t)
	defer cfg.Cleanup()
	cfg.CheckAppends(makeClerk, "a", "b")
	cfg.Groups[1].Renew()
	cfg.CheckAppends(makeClerk, "c")
	kvraft.MakeClerk(cfg.Groups[1].PeersOf(0)).Append("e", "over the ends of a Raft")
}

func TestPanicInSecondGroup(t *testing.T) {
	startWith := func(broken int) kvtest.StartServer {
		return func(ends []*labrpc.ClientEnd, me int, saved *raft.Persister) []interface{} {
			kv := kvraft.StartKVServer(ends, me, saved)
			if me == broken {
				kv.Values = nil
			}
			return []interface{}{kv, kv.Raft}
		}
	}
	cfg := kvtest.MakeConfig(t, startWith(-1), startWith(2))
	for _, sg := range cfg.Groups {
		cfg.CheckAppends(func() kvtest.Clerk { return kvraft.MakeClerk(sg.Ends()) }, "a")
	}
}
