// Tests of the key-value service for our tiny tester.

package kvraft

import "testing"

func TestRestarts4A(t *testing.T) {
	cfg, makeClerk := MakeTest(t)
	defer cfg.Cleanup()
	cfg.CheckAppends(makeClerk, "a", "b")
	cfg.CheckHistory()
}

func TestUnreliable4B(t *testing.T) {
	cfg, makeClerk := MakeTest(t)
	defer cfg.Cleanup()
	cfg.Net.LosesReplies = true
	cfg.CheckAppends(makeClerk, "a", "b")
}
