// The service that our tiny tester puts on a Raft, in that Raft's process.

package raft

import (
	"bytes"
	"fmt"

	"6.5840/labrpc"
)

type rfsrv struct {
	rf      *Raft
	applied map[interface{}]bool
}

func NewServer(ends []*labrpc.ClientEnd, me int, persister *Persister) []interface{} {
	applyCh := make(chan ApplyMsg)
	rf := Make(ends, me, persister, applyCh)
	s := &rfsrv{rf, map[interface{}]bool{}}
	go func() {
		for m := range applyCh {
			if m.SnapshotValid {
				continue
			}
			s.applied[m.Command] = true
			if m.CommandIndex%5 == 0 {
				w := bytes.NewBufferString(fmt.Sprint("up to ", m.CommandIndex))
				rf.Snapshot(m.CommandIndex, w.Bytes())
			}
		}
	}()
	return []interface{}{rf, s}
}

// Offer starts the command, unless this server has applied it.
func (s *rfsrv) Offer(command int, isApplied *bool) {
	if *isApplied = s.applied[command]; !*isApplied {
		s.rf.Start(command)
	}
}
