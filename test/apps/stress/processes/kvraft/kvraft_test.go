// A test of the key-value service for our tiny tester.

package kvraft

import (
	"strings"
	"testing"
)

func TestRestarts4A(t *testing.T) {
	cfg, clerk := MakeTest()
	for count := 1; count <= 30; count++ {
		if value := clerk.Append("a", "x"); value != strings.Repeat("x", count) {
			t.Fatalf("append %d returned %s", count, value)
		}
		if count%4 == 0 {
			cfg.Kill(count % 3)
			cfg.Start(count % 3)
		}
	}
}
