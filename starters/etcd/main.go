// Makes etcd's Raft a node of docs/protocol.md. This file answers the requests.
//
// The notebook asks about states in any order, but nobody can put a state into a RawNode. So the
// state holds the node's history, and a new RawNode gets there by replaying it.
package main

import (
	"encoding/json"
	"flag"
	"io"
	"log"
	"os"
	"strings"
)

var uncappedHeartbeats = flag.Bool("uncapped-heartbeats", false,
	"a deliberate bug: heartbeats carry the leader's commit index, even if the follower is behind")

// Start is an init request. Saved is empty unless the node has crashed.
type Start struct {
	ID    string   `json:"id"`
	Peers []string `json:"peers"`
	Saved struct {
		CurrentTerm uint64  `json:"currentTerm,omitempty"`
		VotedFor    string  `json:"votedFor,omitempty"`
		CommitIndex uint64  `json:"commitIndex,omitempty"`
		Log         []Entry `json:"log,omitempty"`
	} `json:"saved"`
}

type Request struct {
	Init *Start
	Step struct {
		State struct {
			// All that has happened since the node started: a line of JSON for its Start, and one for each Event.
			History string `json:"$private"`
		}
		Event Event
	}
}

type object = map[string]any

func main() {
	flag.Parse()
	input, output := json.NewDecoder(os.Stdin), json.NewEncoder(os.Stdout)
	var node *Node
	for {
		var request Request
		err := input.Decode(&request)
		if err == io.EOF {
			return
		}
		must(err)
		if request.Init != nil {
			node = newNode(*request.Init)
			must(output.Encode(object{"state": node.state()}))
			continue
		}
		// Most requests continue from the last answer, and need no replay.
		if history := request.Step.State.History; node == nil || history != node.history {
			node = replay(history)
		}
		effects := node.step(request.Step.Event)
		must(output.Encode(object{"state": node.state(), "effects": effects}))
	}
}

func replay(history string) *Node {
	lines := strings.Split(history, "\n")
	var start Start
	must(json.Unmarshal([]byte(lines[0]), &start))
	node := newNode(start)
	for _, line := range lines[1:] {
		var event Event
		must(json.Unmarshal([]byte(line), &event))
		node.step(event) // these effects have already happened
	}
	return node
}

func toJSON(value any) string {
	text, err := json.Marshal(value)
	must(err)
	return string(text)
}

func must(err error) {
	if err != nil {
		log.Panic(err)
	}
}
