// The side of our tiny tester that runs in each server's process.

package tester

import (
	"strconv"

	"6.5840/labrpc"
	"6.5840/tester1/sockrpc"
)

type DaemonSrv struct {
	persister *Persister
	rpcs      *sockrpc.RPCSrv
}

// InitDaemon takes the server's number and the name of its socket.
func InitDaemon(args []string, mks func([]*labrpc.ClientEnd, int, *Persister) []interface{}) {
	me, _ := strconv.Atoi(args[0])
	toTester := sockrpc.NewRPCClnt(args[1], "tester")
	ends := labrpc.NewEnds(Servers, func(to int, method string, args []byte) ([]byte, bool) {
		var reply Parcel
		ok := toTester.RPCMarshall("TesterRPC.Forward", &Parcel{From: me, To: to, Method: method, Bytes: args}, &reply)
		return reply.Bytes, ok && reply.OK
	})
	var saved Saved
	toTester.RPCMarshall("TesterRPC.Load", me, &saved)
	ds := &DaemonSrv{persister: &Persister{raftstate: saved.State, snapshot: saved.Snapshot}}
	svcs := mks(ends, me, ds.persister)
	ds.rpcs = sockrpc.NewRPCSrv(args[1])
	for _, svc := range append(svcs, ds) {
		ds.rpcs.AddService(svc)
	}
	select {}
}

func (ds *DaemonSrv) Fetch(_ int, reply *Saved) {
	saved := ds.persister.Checkpoint()
	*reply = saved
}
