// Package kvraft is a key-value service on the test lab's Raft, as a student would write it.
// It is correct unless the environment variable BUG names a mistake.
package kvraft

import (
	"bytes"
	"encoding/gob"
	"fmt"
	"os"
	"sync"
	"time"

	"6.5840/labrpc"
	"6.5840/raft"
)

var bug = os.Getenv("BUG")

const snapshotInterval = 10

type Op struct {
	Client, Number int64
	Key, Value     string
}

type Reply struct{ Err, Value string }

type state struct {
	Values map[string]string
	// The latest operation of each client, with its result as the value.
	Latest map[int64]Op
}

type KVServer struct {
	Raft *raft.Raft
	// Serves says whether a key is this group's.
	Serves func(key string) bool
	mu     sync.Mutex
	state
}

func StartKVServer(ends []*labrpc.ClientEnd, me int, persister *raft.Persister) *KVServer {
	gob.Register(Op{})
	applyCh := make(chan raft.ApplyMsg)
	kv := &KVServer{Serves: func(string) bool { return true }}
	kv.restore(persister.ReadSnapshot())
	kv.Raft = raft.Make(ends, me, persister, applyCh)
	go func() {
		for m := range applyCh {
			kv.apply(m)
		}
	}()
	return kv
}

func (kv *KVServer) Append(op *Op, reply *Reply) {
	if !kv.Serves(op.Key) {
		reply.Err = "ErrWrongGroup"
		return
	}
	reply.Err = "ErrWrongLeader"
	if _, _, isLeader := kv.Raft.Start(*op); !isLeader {
		return
	}
	if bug == "service-never-answers" && op.Number >= 3 {
		<-make(chan bool)
	}
	for try := 0; try < 30 && reply.Err != "OK"; try++ {
		time.Sleep(10 * time.Millisecond)
		kv.mu.Lock()
		if latest := kv.Latest[op.Client]; latest.Number == op.Number {
			*reply = Reply{"OK", latest.Value}
			if bug == "service-keeps-lock" {
				return
			}
		}
		kv.mu.Unlock()
	}
}

func (kv *KVServer) apply(m raft.ApplyMsg) {
	kv.mu.Lock()
	defer kv.mu.Unlock()
	if m.SnapshotValid {
		kv.restore(m.Snapshot)
		return
	}
	if op := m.Command.(Op); op.Number > kv.Latest[op.Client].Number || bug == "service-repeats" {
		kv.Values[op.Key] += op.Value
		op.Value = kv.Values[op.Key]
		kv.Latest[op.Client] = op
	}
	if m.CommandIndex%snapshotInterval == 0 {
		if os.Getenv("PRINTS") != "" {
			fmt.Println("the service takes a snapshot at", m.CommandIndex)
		}
		var snapshot bytes.Buffer
		gob.NewEncoder(&snapshot).Encode(kv.state)
		kv.Raft.Snapshot(m.CommandIndex, snapshot.Bytes())
	}
}

func (kv *KVServer) restore(snapshot []byte) {
	kv.state = state{map[string]string{}, map[int64]Op{}}
	gob.NewDecoder(bytes.NewReader(snapshot)).Decode(&kv.state)
	if bug == "service-panics" {
		kv.Values = nil
	}
}
