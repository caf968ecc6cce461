// Lets a test use a gid again, and call a server's peers.

package kvtest

import (
	"6.5840/labrpc"
	"6.5840/raft"
)

// Renew crashes all servers, and starts new ones with the same names and empty persisters.
func (sg *Group) Renew() {
	for i := range sg.saved {
		sg.Crash(i)
	}
	for i := range sg.saved {
		sg.saved[i] = &raft.Persister{}
		sg.Start(i)
	}
}

// PeersOf returns the ends that a server has given to its Raft.
func (sg *Group) PeersOf(i int) []*labrpc.ClientEnd { return sg.ends[i] }
