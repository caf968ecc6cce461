// Starts the key-value service for our tiny tester.

package kvraft

import (
	"testing"

	"6.5840/kvtest1"
	"6.5840/labrpc"
	"6.5840/raft"
)

func MakeTest(t *testing.T) (*kvtest.Config, func() kvtest.Clerk) {
	cfg := kvtest.MakeConfig(t, func(ends []*labrpc.ClientEnd, me int, saved *raft.Persister) []interface{} {
		kv := StartKVServer(ends, me, saved)
		return []interface{}{kv, kv.Raft}
	})
	return cfg, func() kvtest.Clerk { return makeClient(cfg) }
}

func makeClient(cfg *kvtest.Config) *Clerk {
	return MakeClerk(cfg.Groups[0].Ends())
}
