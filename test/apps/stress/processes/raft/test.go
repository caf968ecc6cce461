// The side of the tests of Raft that runs in the tester's process.

package raft

import (
	"testing"
	"time"

	"6.5840/tester1"
)

type Test struct {
	*tester.Config
	t *testing.T
}

func makeTest(t *testing.T) *Test { return &Test{tester.MakeConfig("raft1d"), t} }

func (ts *Test) cleanup() {}

// agree waits until some server has applied the command.
func (ts *Test) agree(command int) {
	for try := 0; try < 50; try++ {
		for _, socket := range ts.Sockets {
			var isApplied bool
			if socket.RPCMarshall("rfsrv.Offer", command, &isApplied) && isApplied {
				return
			}
		}
		time.Sleep(100 * time.Millisecond)
	}
	ts.t.Fatalf("no agreement on %d", command)
}
