// Package shardkv spreads the keys over two groups of the key-value service. No shard ever moves.
package shardkv

import (
	"os"

	"6.5840/kvraft"
	"6.5840/labrpc"
	"6.5840/raft"
)

const groups = 2

func groupOf(key string) int { return int(key[0]) % groups }

func StartServer(ends []*labrpc.ClientEnd, me int, persister *raft.Persister, group int) *kvraft.KVServer {
	kv := kvraft.StartKVServer(ends, me, persister)
	kv.Serves = func(key string) bool { return groupOf(key) == group }
	return kv
}

type Clerk [groups]*kvraft.Clerk

func (ck *Clerk) Append(key, value string) string {
	if os.Getenv("BUG") == "asks-wrong-group" {
		return ck[0].Append(key, value)
	}
	return ck[groupOf(key)].Append(key, value)
}
