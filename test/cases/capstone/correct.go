// Pipelined: optimistic nextIndex, at most 2 entries in a request, whole-log writes, one flat message.
package main

import (
	"encoding/json"
	"io"
	"log"
	"os"
)

type Entry struct {
	Term    int    `json:"term"`
	Command string `json:"command"`
}
type Saved struct {
	CurrentTerm int     `json:"currentTerm"`
	VotedFor    *string `json:"votedFor"`
	Log         []Entry `json:"log"`
}
type State struct {
	ID    string   `json:"id"`
	Peers []string `json:"peers"`
	Role  string   `json:"role"`
	Saved
	Commit  int             `json:"commitIndex"`
	Applied int             `json:"lastApplied"`
	Next    map[string]int  `json:"nextIndex"`
	Match   map[string]int  `json:"matchIndex"`
	Votes   map[string]bool `json:"got"`
	Lead    *string         `json:"lead"`
}
type Event struct {
	Type    string  `json:"type"`
	From    string  `json:"from"`
	To      string  `json:"to"`
	Term    int     `json:"term"`
	Command string  `json:"command,omitempty"`
	LLI     int     `json:"lastLogIndex"`
	LLT     int     `json:"lastLogTerm"`
	Granted bool    `json:"voteGranted"`
	PI      int     `json:"prevLogIndex"`
	PT      int     `json:"prevLogTerm"`
	Entries []Entry `json:"entries"`
	LC      int     `json:"leaderCommit"`
	Success bool    `json:"success"`
	Index   int     `json:"index"`
}
type Effect map[string]any

func initialize(id string, peers []string, saved Saved) State {
	if saved.Log == nil {
		saved.Log = []Entry{}
	}
	return State{ID: id, Peers: peers, Role: "follower", Saved: saved, Next: map[string]int{}, Match: map[string]int{}}
}
func min(a, b int) int {
	if a < b {
		return a
	}
	return b
}
func max(a, b int) int {
	if a > b {
		return a
	}
	return b
}
func (m *State) at(i int) int {
	if i == 0 {
		return 0
	}
	return m.Log[i-1].Term
}
func step(m *State, e Event) []Effect {
	fx := []Effect{}
	send := func(to string, x Event) {
		x.From, x.To, x.Term = m.ID, to, m.CurrentTerm
		x.Entries = append([]Entry{}, x.Entries...)
		fx = append(fx, Effect{"type": "send", "message": x})
	}
	timer := func(t string) { fx = append(fx, Effect{"type": "restartTimer", "timer": t}) }
	save := func() {
		fx = append(fx, Effect{"type": "persist", "fields": Effect{"currentTerm": m.CurrentTerm, "votedFor": m.VotedFor, "log": Effect{"upTo": 0, "from": 1, "entries": append([]Entry{}, m.Log...)}}})
	}
	feed := func(p string) {
		i := m.Next[p] - 1
		j := min(i+2, len(m.Log))
		send(p, Event{Type: "AppendEntries", PI: i, PT: m.at(i), Entries: m.Log[i:j], LC: m.Commit})
		m.Next[p] = j + 1
	}
	all := func() {
		for _, p := range m.Peers {
			feed(p)
		}
	}
	q := (len(m.Peers)+1)/2 + 1
	win := func() {
		if len(m.Votes) < q {
			return
		}
		m.Role, m.Next, m.Match = "leader", map[string]int{}, map[string]int{}
		for _, p := range m.Peers {
			m.Next[p] = len(m.Log) + 1
			m.Match[p] = 0
		}
		all()
		timer("heartbeat")
	}
	if e.Term > m.CurrentTerm {
		if m.Role == "leader" {
			timer("election")
		}
		m.CurrentTerm, m.Role, m.VotedFor, m.Lead = e.Term, "follower", nil, nil
		save()
	}
	now, leader := e.Term == m.CurrentTerm, m.Role == "leader"
	switch {
	case e.Type == "ElectionTimeout" && !leader:
		m.CurrentTerm++
		m.Role, m.VotedFor, m.Lead, m.Votes = "candidate", &m.ID, nil, map[string]bool{m.ID: true}
		save()
		timer("election")
		for _, p := range m.Peers {
			send(p, Event{Type: "RequestVote", LLI: len(m.Log), LLT: m.at(len(m.Log))})
		}
		win()
	case e.Type == "HeartbeatTimeout" && leader:
		all()
		timer("heartbeat")
	case e.Type == "ClientRequest" && leader:
		m.Log = append(m.Log, Entry{m.CurrentTerm, e.Command})
		save()
		all()
	case e.Type == "ClientRequest":
		fx = append(fx, Effect{"type": "answer", "command": e.Command, "applied": false, "leaderId": m.Lead})
	case e.Type == "RequestVote":
		t := m.at(len(m.Log))
		ok := now && (m.VotedFor == nil || *m.VotedFor == e.From) && (e.LLT > t || e.LLT == t && e.LLI >= len(m.Log))
		if ok {
			m.VotedFor = &e.From
			save()
			timer("election")
		}
		send(e.From, Event{Type: "RequestVoteReply", Granted: ok})
	case e.Type == "RequestVoteReply" && now && m.Role == "candidate" && e.Granted:
		m.Votes[e.From] = true
		win()
	case e.Type == "AppendEntries":
		if now {
			m.Role, m.Lead = "follower", &e.From
			timer("election")
		}
		if !now || e.PI > len(m.Log) || m.at(e.PI) != e.PT {
			send(e.From, Event{Type: "AppendEntriesReply", Index: min(e.PI, len(m.Log)+1)})
			break
		}
		i := e.PI
		for _, x := range e.Entries {
			i++
			if i > len(m.Log) || m.at(i) != x.Term {
				m.Log = append(m.Log[:i-1], x)
				save()
			}
		}
		m.Commit = max(m.Commit, min(e.LC, i))
		send(e.From, Event{Type: "AppendEntriesReply", Success: true, Index: i})
	case e.Type == "AppendEntriesReply" && now && leader:
		p := e.From
		if e.Success {
			m.Match[p] = max(m.Match[p], e.Index)
			m.Next[p] = max(m.Next[p], e.Index+1)
			if m.Next[p] <= len(m.Log) {
				feed(p)
			}
		} else if e.Index > m.Match[p] && e.Index < m.Next[p] {
			m.Next[p] = e.Index
			feed(p)
		}
	}
	for n := m.Commit + 1; leader && n <= len(m.Log); n++ {
		c := 1
		for _, v := range m.Match {
			if v >= n {
				c++
			}
		}
		if c >= q && m.at(n) == m.CurrentTerm {
			m.Commit = n
		}
	}
	for m.Applied < m.Commit {
		x := m.Log[m.Applied]
		m.Applied++
		fx = append(fx, Effect{"type": "apply", "index": m.Applied, "command": x.Command})
		if leader && x.Term == m.CurrentTerm {
			fx = append(fx, Effect{"type": "answer", "command": x.Command, "applied": true, "leaderId": m.ID})
		}
	}
	return fx
}
func main() {
	in, out := json.NewDecoder(os.Stdin), json.NewEncoder(os.Stdout)
	for {
		var line struct {
			Init *struct {
				ID    string
				Peers []string
				Saved Saved
			}
			Step struct {
				State State
				Event Event
			}
		}
		if err := in.Decode(&line); err == io.EOF {
			return
		} else if err != nil {
			log.Fatal(err)
		}
		if start := line.Init; start != nil {
			out.Encode(map[string]any{"state": initialize(start.ID, start.Peers, start.Saved)})
			continue
		}
		effects := step(&line.Step.State, line.Step.Event)
		out.Encode(map[string]any{"state": line.Step.State, "effects": effects})
	}
}
