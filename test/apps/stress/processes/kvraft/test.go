// Starts the key-value service of test/apps/stress/services for our tiny tester.

package kvraft

import (
	"6.5840/labrpc"
	"6.5840/tester1"
)

func MakeTest() (*tester.Config, *Clerk) {
	cfg := tester.MakeConfig("kvraft1d")
	return cfg, MakeClerk(labrpc.NewEnds(tester.Servers, cfg.Deliver))
}
