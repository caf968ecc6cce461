// The client of the key-value service.

package kvraft

import (
	"fmt"
	"math/rand"
	"os"
	"time"

	"6.5840/labrpc"
)

type Clerk struct {
	servers    []*labrpc.ClientEnd
	leader     int
	id, number int64
}

func MakeClerk(servers []*labrpc.ClientEnd) *Clerk {
	if os.Getenv("IDS_FROM_CLOCK") != "" {
		return &Clerk{servers: servers, id: time.Now().UnixNano()}
	}
	return &Clerk{servers: servers, id: rand.Int63()}
}

// Append returns the new value.
func (ck *Clerk) Append(key, value string) string {
	ck.number++
	if os.Getenv("PRINTS") != "" {
		fmt.Println("the clerk appends", value)
	}
	for op := (Op{ck.id, ck.number, key, value}); ; ck.leader = (ck.leader + 1) % len(ck.servers) {
		var reply Reply
		if ck.servers[ck.leader].Call("KVServer.Append", &op, &reply) && reply.Err == "OK" {
			return reply.Value
		}
	}
}
