//go:build faketime && go1.22

// Tells the Raft groups of a test apart, by what the course's network calls their servers.

package course

import (
	"fmt"
	"os"
	"regexp"

	"lab/adapter/virtual/sim"
)

// The servers that are each other's peers, for as long as they keep their persisters.
type group struct {
	// Empty in a test of Raft itself, which has only one.
	name string
	// The latest life of each server.
	servers []*server
	// Its messages can no longer be explained by one Raft, so they are not recorded.
	isLost bool
}

var (
	// By the name of its first server.
	groups = map[string]*group{}
	// How many groups have had each name.
	namesakes = map[string]int{}
	// The name of the server that each *labrpc.ClientEnd leads to.
	targets = map[any]any{}

	serverWithGid = regexp.MustCompile(`^server-(\d+)-\d+$`)
	controller    = regexp.MustCompile(`^(ctrler|ctlr|master)`)
	number        = regexp.MustCompile(`^\d+$`)
)

// Connect is called when the network connects an end to a server.
func Connect(end, serverName any) { targets[end] = serverName }

// groupFor returns the group in which a server is about to start.
func groupFor(names []string, me int, isRestart bool) *group {
	if !tester.IsService {
		return onlyGroup(len(names), me)
	}
	known := groups[names[0]]
	isMember := known != nil && len(known.servers) == len(names)
	if isMember && isRestart == (known.servers[me] != nil) {
		return known
	}
	// The names are used again, by servers that know nothing of the earlier terms and logs.
	g := &group{name: nameFor(names[0]), servers: make([]*server, len(names)), isLost: isRestart}
	if known != nil {
		known.isLost = true
		for _, s := range known.servers {
			g.isLost = g.isLost || s != nil && !s.Dead
		}
	}
	groups[names[0]] = g
	nodes := make([]string, len(names))
	for i := range nodes {
		nodes[i] = nodeOf(i)
	}
	sim.Record("group", "group", g.name, "nodes", nodes)
	return g
}

func onlyGroup(size, me int) *group {
	// The header of a recording needs this number before the run, so each test is begun once just to ask.
	if os.Getenv("RAFT_NODES") == "0" {
		sim.End("done", fmt.Sprint(size))
	}
	g := groups[""]
	if g == nil || len(g.servers) != size || g.servers[me].isWatched() {
		if g != nil {
			// This is a second cluster, whose terms and logs have nothing to do with the first one's.
			StopWatching()
		}
		g = &group{servers: make([]*server, size)}
		groups[""] = g
	}
	return g
}

func nameFor(firstServer string) string {
	name := "the group of " + firstServer
	if gid := serverWithGid.FindStringSubmatch(firstServer); gid != nil {
		name = "gid " + gid[1]
	} else if controller.MatchString(firstServer) {
		name = "the controller"
	} else if number.MatchString(firstServer) {
		name = "the cluster"
	}
	if namesakes[name]++; namesakes[name] > 1 {
		return fmt.Sprintf("%s (no. %d)", name, namesakes[name])
	}
	return name
}
