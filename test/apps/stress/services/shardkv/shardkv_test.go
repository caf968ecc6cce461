// Tests of the sharded service for our tiny tester.

package shardkv

import "testing"

func TestTwoGroups5A(t *testing.T) {
	cfg, makeClerk := MakeTest(t)
	defer cfg.Cleanup()
	cfg.Net.LosesReplies = true
	cfg.CheckAppends(makeClerk, "a", "b", "c")
}

func TestHistory5B(t *testing.T) {
	cfg, makeClerk := MakeTest(t)
	defer cfg.Cleanup()
	cfg.CheckAppends(makeClerk, "a")
	cfg.CheckHistory()
}
