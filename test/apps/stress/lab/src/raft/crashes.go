// Planted bugs that break no rule of Raft, but crash, hang, or flood the program. The tests find their lines by the comments.

package raft

import (
	"bytes"
	"fmt"
	"log"
	"os"
	"time"
)

var leaked [][]byte

// crash is called by a leader that has the lock, for each new entry.
func (rf *Raft) crash() {
	if rf.lastIndex() < 10 {
		return
	}
	switch bug {
	case "panic":
		os.WriteFile("left-behind.txt", nil, 0o666)
		fmt.Println(rf.log[len(rf.log)+1]) // panic
	case "unlocks-twice":
		rf.mu.Unlock()
		rf.mu.Unlock() // unlocks-twice
	case "fatal":
		log.Fatal("giving up") // fatal
	case "recursion":
		rf.crash() // recursion
	case "locks-twice":
		rf.mu.Lock() // locks-twice
	case "spin":
		for deadline := time.Now().Add(time.Second); time.Now().Before(deadline); { // spin
		}
	case "floods-prints":
		for {
			fmt.Println(fmt.Sprint(rf.log)) // floods-prints
		}
	case "floods-calls":
		for {
			go rf.sendSnapshot((rf.me+1)%len(rf.peers), InstallSnapshotArgs{}) // floods-calls
		}
	case "leak":
		leaked = append(leaked, bytes.Repeat([]byte{1}, 10<<20))
	}
}

// applyWithLock deadlocks as soon as the service calls Snapshot.
func (rf *Raft) applyWithLock(applyCh chan ApplyMsg, m ApplyMsg) {
	rf.mu.Lock() // takes the lock
	defer rf.mu.Unlock()
	applyCh <- m // applies-with-lock
}
