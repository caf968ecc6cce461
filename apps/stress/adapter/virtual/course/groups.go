//go:build faketime && go1.22

// Tells the Raft groups of a test apart, by the names that the course's network gives their
// servers. A test of the sharded store has several groups, and may reuse a name for a new group.
// The judge checks each group as a separate Raft cluster.

package course

import (
	"fmt"
	"os"
	"regexp"

	"lab/adapter/virtual/sim"
)

// A group is a set of servers that are each other's peers, for as long as they keep their
// persisters.
type group struct {
	// The name is empty in a test of Raft itself, which has only one group.
	name string
	// The latest start of each server, or nil if it has not started yet.
	servers []*server
	// The group's messages no longer fit a single Raft cluster, so they are not recorded.
	isAbandoned bool
}

var (
	// The latest group for each name of a first server.
	groups = map[string]*group{}
	// How many groups have had each name.
	groupsPerName = map[string]int{}
	// The name of the server that each *labrpc.ClientEnd leads to.
	targets = map[any]any{}

	// Matches a name such as "server-100-2", in which 100 is the group's ID.
	serverWithGid = regexp.MustCompile(`^server-(\d+)-\d+$`)
	controller    = regexp.MustCompile(`^(ctrler|ctlr|master)`)
	number        = regexp.MustCompile(`^\d+$`)
)

// Connect is called when the network connects an end to a server.
func Connect(end, serverName any) { targets[end] = serverName }

// groupFor returns the group in which server number me is about to start. isRestart says that the
// server gets the persisted state of an earlier start.
func groupFor(names []string, me int, isRestart bool) *group {
	if !tester.IsService {
		return onlyGroup(len(names), me)
	}

	previous := groups[names[0]]
	if previous != nil && len(previous.servers) == len(names) {
		// The server belongs to the previous group in two cases: it restarts there with its state, or
		// it starts there for the first time, without state.
		hasRunBefore := previous.servers[me] != nil
		if isRestart == hasRunBefore {
			return previous
		}
	}

	// The names are new, or are reused by servers that know nothing of the earlier terms and logs.
	// The new group can't be judged if it starts from state that it has not written itself, or if a
	// server of the previous group is still running.
	g := &group{name: nameFor(names[0]), servers: make([]*server, len(names)), isAbandoned: isRestart}
	if previous != nil {
		previous.isAbandoned = true
		for _, s := range previous.servers {
			if s != nil && !s.Dead {
				g.isAbandoned = true
			}
		}
	}
	groups[names[0]] = g

	nodes := make([]string, len(names))
	for i := range nodes {
		nodes[i] = nodeName(i)
	}
	sim.Record("group", "group", g.name, "nodes", nodes)
	return g
}

// onlyGroup is groupFor in a test of Raft itself.
func onlyGroup(size, me int) *group {
	// The header of a recording needs the number of servers before the run. So each test is first
	// started with RAFT_NODES=0, and then only reports that number.
	if os.Getenv("RAFT_NODES") == "0" {
		sim.End("done", fmt.Sprint(size))
	}

	if g := groups[""]; g != nil {
		// If server me is still running (watched), this start can't be its restart.
		isSameCluster := len(g.servers) == size && !g.servers[me].isWatched()
		if isSameCluster {
			return g
		}
		// This is a second cluster, whose terms and logs have nothing to do with the first one's.
		StopWatching()
	}
	groups[""] = &group{servers: make([]*server, size)}
	return groups[""]
}

// nameFor returns a name for a new group that is unique in the run, such as "gid 100 (no. 2)".
func nameFor(firstServer string) string {
	name := "the group of " + firstServer
	if gid := serverWithGid.FindStringSubmatch(firstServer); gid != nil {
		name = "gid " + gid[1]
	} else if controller.MatchString(firstServer) {
		name = "the controller"
	} else if number.MatchString(firstServer) {
		name = "the cluster"
	}

	groupsPerName[name]++
	if groupsPerName[name] > 1 {
		return fmt.Sprintf("%s (no. %d)", name, groupsPerName[name])
	}
	return name
}
