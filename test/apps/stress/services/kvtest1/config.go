// Package kvtest is a tiny tester of our own for services, with the lines that the hooks of --tests look for.
package kvtest

import (
	"fmt"
	"testing"
	"time"

	"6.5840/labrpc"
	"6.5840/raft"
)

const Servers = 3

type Config struct {
	T      *testing.T
	Net    *labrpc.Network
	Groups []*Group
	start  time.Time
}

// StartServer returns what the network may call: the service and its Raft.
type StartServer func(ends []*labrpc.ClientEnd, me int, persister *raft.Persister) []interface{}

type Group struct {
	net   *labrpc.Network
	gid   int
	mks   StartServer
	saved [Servers]*raft.Persister
	ends  [Servers][]*labrpc.ClientEnd
}

// MakeConfig starts a group for each function. The first has gid 100.
func MakeConfig(t *testing.T, starts ...StartServer) *Config {
	cfg := &Config{T: t, Net: labrpc.MakeNetwork(), start: time.Now()}
	for place, start := range starts {
		sg := &Group{net: cfg.Net, gid: 100 + place, mks: start}
		cfg.Groups = append(cfg.Groups, sg)
		for i := range sg.saved {
			sg.saved[i] = &raft.Persister{}
			sg.Start(i)
		}
	}
	return cfg
}

func (cfg *Config) Cleanup() {
	if time.Since(cfg.start) > 20*time.Second {
		cfg.T.Fatal("test took longer than 20 seconds")
	}
}

func (sg *Group) name(i int) string { return fmt.Sprintf("server-%d-%d", sg.gid, i) }

// Ends returns new ends to all servers of the group.
func (sg *Group) Ends() (ends []*labrpc.ClientEnd) {
	for i := range sg.saved {
		ends = append(ends, sg.net.EndTo(sg.name(i)))
	}
	return ends
}

func (sg *Group) Start(i int) {
	ends := sg.Ends()
	sg.ends[i] = ends
	receivers := sg.mks(ends, i, sg.saved[i])
	for _, each := range receivers {
		sg.net.Servers[sg.name(i)] = append(sg.net.Servers[sg.name(i)], labrpc.MakeService(each))
	}
}

// Crash lets the server run on, but nobody hears it.
func (sg *Group) Crash(i int) {
	delete(sg.net.Servers, sg.name(i))
	for _, end := range sg.ends[i] {
		end.IsCutOff = true
	}
	sg.saved[i] = sg.saved[i].Copy()
}

type Clerk interface {
	Append(key, value string) string
}

// CheckAppends has a client for each key, and restarts servers while they append.
func (cfg *Config) CheckAppends(makeClerk func() Clerk, keys ...string) {
	done := make(chan bool)
	for _, key := range keys {
		go func(ck Clerk, key string) {
			for i, wanted := 0, ""; i < 15; i++ {
				wanted += fmt.Sprint(i, ";")
				if got := ck.Append(key, fmt.Sprint(i, ";")); got != wanted {
					cfg.T.Fatalf("wrong value of %s, wanted:\n%s\ngot:\n%s", key, wanted, got)
				}
			}
			done <- true
		}(makeClerk(), key)
	}
	for i := 0; i < Servers; i++ {
		time.Sleep(500 * time.Millisecond)
		for _, sg := range cfg.Groups {
			sg.Crash(i)
			sg.Start(i)
		}
	}
	for range keys {
		<-done
	}
}
