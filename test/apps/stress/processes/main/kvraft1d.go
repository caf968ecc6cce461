// The program of a server in the tests of the key-value service.

package main

import (
	"os"

	"6.5840/kvraft"
	"6.5840/labrpc"
	"6.5840/tester1"
)

func main() {
	tester.InitDaemon(os.Args[1:], func(ends []*labrpc.ClientEnd, me int, saved *tester.Persister) []interface{} {
		kv := kvraft.StartKVServer(ends, me, saved)
		return []interface{}{kv, kv.Raft}
	})
}
