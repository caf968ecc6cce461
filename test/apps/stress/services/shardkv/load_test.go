// Tests with clients and checks that never pause, for load.long.ts. They say their figures by failing.

package shardkv

import (
	"encoding/gob"
	"io"
	"testing"
	"time"

	"6.5840/kvraft"
	"6.5840/kvtest1"
	"6.5840/labrpc"
	"6.5840/raft"
)

// Echo answers at once, so only the network and the load set the pace.
type Echo struct{}

func (*Echo) Say(args, reply *kvraft.Reply) { *reply = *args }

// The build takes only the test files that call a function with a name like this one's.
func makeTestWithOneGroup(t *testing.T) *kvtest.Config {
	return kvtest.MakeConfig(t, func(ends []*labrpc.ClientEnd, me int, saved *raft.Persister) []interface{} {
		kv := kvraft.StartKVServer(ends, me, saved)
		return []interface{}{kv, kv.Raft}
	})
}

// Says how many calls the clerks make together in 2 s. Before each, they encode that many bytes.
func countCalls(t *testing.T, clerks, bytes int) {
	cfg := makeTestWithOneGroup(t)
	cfg.Net.Servers["echo"] = []*labrpc.Service{labrpc.MakeService(&Echo{})}
	count, state := 0, make([]byte, bytes)
	for i := 0; i < clerks; i++ {
		go func() {
			for end := cfg.Net.EndTo("echo"); ; count++ {
				gob.NewEncoder(io.Discard).Encode(state)
				end.Call("Echo.Say", &kvraft.Reply{}, &kvraft.Reply{})
			}
		}()
	}
	time.Sleep(2 * time.Second)
	t.Fatalf("%d", count)
}

func TestOneClerk(t *testing.T)      { countCalls(t, 1, 0) }
func TestManyClerks(t *testing.T)    { countCalls(t, 60, 0) }
func TestOneHeavyClerk(t *testing.T) { countCalls(t, 1, 5<<20) }
func TestHeavyClerks(t *testing.T)   { countCalls(t, 10, 5<<20) }

// It has the shape of the course's model for Porcupine.
var model = struct {
	Equal func(a, b interface{}) bool
	Step  func(state, input, output interface{})
}{
	Step: func(state, input, output interface{}) {},
}

// There are no servers, so nothing makes an event.
func TestComparisonsThenLoop(t *testing.T) {
	for began := time.Now(); time.Since(began) < time.Second; {
		model.Equal(1, 2)
	}
	time.Sleep(4 * time.Second)
	for {
	}
}
