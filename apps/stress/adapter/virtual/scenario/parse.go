//go:build faketime && go1.22

// Guesses what a student's message means in Raft's terms, from the names of its method and its
// fields. The guess aims the faults, and tells recovery.go whether the cluster makes progress. The
// judge, which checks the recording against Raft's rules, reads the messages itself.

package scenario

import (
	"reflect"
	"strings"

	"lab/adapter/service"
)

type parsedMessage struct {
	// The method's name mentions a vote. Any other request is assumed to come from a leader.
	isAboutVote                   bool
	term, prevIndex, leaderCommit int64
	// The number of log entries in the message.
	entries int64
	// A flag such as voteGranted or success is set.
	isPositive bool
}

func parseMessage(method string, value any) parsedMessage {
	m := parsedMessage{isAboutVote: strings.Contains(method, "Vote") || strings.Contains(method, "vote")}
	m.readField("", reflect.ValueOf(value))
	return m
}

// fieldNames is a cache, because asking reflect for a name is slow.
var fieldNames = map[reflect.Type][]string{}

func (m *parsedMessage) readField(name string, v reflect.Value) {
	switch kind := v.Kind(); {
	case v.CanInt():
		m.readNumber(name, v.Int())
	case v.CanUint():
		m.readNumber(name, int64(v.Uint()))
	case kind == reflect.Bool:
		// Any true flag counts as a yes, except one such as hasConflict, which reports a rejection.
		if v.Bool() && !strings.Contains(name, "conflict") {
			m.isPositive = true
		}
	case kind == reflect.Pointer || kind == reflect.Interface:
		m.readField(name, v.Elem())
	case (kind == reflect.Slice || kind == reflect.Map) && v.Type().Elem().Kind() != reflect.Uint8:
		// Any collection counts as entries, except the bytes of a snapshot.
		m.entries = max(m.entries, int64(v.Len()))
	case kind == reflect.Struct && v.Type() == reflect.TypeFor[service.Command]():
		// The message carries a single command instead of a list.
		m.entries = max(m.entries, 1)
	case kind == reflect.Struct:
		for i, name := range lowercaseFieldNames(v.Type()) {
			m.readField(name, v.Field(i))
		}
	}
}

func lowercaseFieldNames(t reflect.Type) []string {
	if fieldNames[t] == nil {
		for i := range t.NumField() {
			fieldNames[t] = append(fieldNames[t], strings.ToLower(t.Field(i).Name))
		}
	}
	return fieldNames[t]
}

func (m *parsedMessage) readNumber(name string, value int64) {
	switch {
	// A request may have several terms, such as prevLogTerm. The highest is the sender's own.
	case strings.Contains(name, "term"):
		m.term = max(m.term, value)
	case strings.HasPrefix(name, "pre"): // For example, prevLogIndex or preIndex.
		m.prevIndex = value
	case strings.Contains(name, "commit"):
		m.leaderCommit = value
	}
}

// A packet whose field request is nil is itself a request. Any other packet is a reply.

func isVoteRequest(p *packet) bool { return p.request == nil && p.parsed.isAboutVote }
func isVote(p *packet) bool {
	return p.request != nil && p.parsed.isAboutVote && p.parsed.isPositive
}
func isLeaderRequest(p *packet) bool { return p.request == nil && !p.parsed.isAboutVote }
func hasEntries(p *packet) bool      { return isLeaderRequest(p) && p.parsed.entries > 0 }

// isAcknowledgment reports whether a packet is a successful reply to a request with entries.
func isAcknowledgment(p *packet) bool {
	return p.request != nil && hasEntries(p.request) && p.parsed.isPositive
}
