// Starts the sharded service for our tiny tester.

package shardkv

import (
	"testing"

	"6.5840/kvraft"
	"6.5840/kvtest1"
	"6.5840/labrpc"
	"6.5840/raft"
)

func MakeTest(t *testing.T) (*kvtest.Config, func() kvtest.Clerk) {
	startIn := func(group int) kvtest.StartServer {
		return func(ends []*labrpc.ClientEnd, me int, saved *raft.Persister) []interface{} {
			kv := StartServer(ends, me, saved, group)
			return []interface{}{kv, kv.Raft}
		}
	}
	cfg := kvtest.MakeConfig(t, startIn(0), startIn(1))
	return cfg, func() kvtest.Clerk {
		return &Clerk{kvraft.MakeClerk(cfg.Groups[0].Ends()), kvraft.MakeClerk(cfg.Groups[1].Ends())}
	}
}
