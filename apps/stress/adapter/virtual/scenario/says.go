//go:build faketime && go1.22

// Reads a message in Raft's terms, by the usual names of its fields. This only aims the faults: the
// judge reads the messages itself.

package scenario

import (
	"reflect"
	"strings"

	"lab/adapter/service"
)

type says struct {
	// Any other call is taken for a leader's.
	isAboutVote                            bool
	term, prevIndex, leaderCommit, entries int64
	// A flag such as voteGranted or success is set.
	agrees bool
}

func read(method string, value any) says {
	s := says{isAboutVote: strings.Contains(method, "Vote") || strings.Contains(method, "vote")}
	s.readField("", reflect.ValueOf(value))
	return s
}

// Asking reflect for a name is slow.
var fieldNames = map[reflect.Type][]string{}

func (s *says) readField(name string, v reflect.Value) {
	switch kind := v.Kind(); {
	case v.CanInt():
		s.readNumber(name, v.Int())
	case v.CanUint():
		s.readNumber(name, int64(v.Uint()))
	case kind == reflect.Bool:
		s.agrees = s.agrees || v.Bool() && !strings.Contains(name, "conflict")
	case kind == reflect.Pointer || kind == reflect.Interface:
		s.readField(name, v.Elem())
	case (kind == reflect.Slice || kind == reflect.Map) && v.Type().Elem().Kind() != reflect.Uint8:
		s.entries = max(s.entries, int64(v.Len()))
	case kind == reflect.Struct && v.Type() == reflect.TypeFor[service.Command]():
		s.entries = max(s.entries, 1)
	case kind == reflect.Struct:
		for i, name := range namesIn(v.Type()) {
			s.readField(name, v.Field(i))
		}
	}
}

func namesIn(t reflect.Type) []string {
	if fieldNames[t] == nil {
		for i := range t.NumField() {
			fieldNames[t] = append(fieldNames[t], strings.ToLower(t.Field(i).Name))
		}
	}
	return fieldNames[t]
}

func (s *says) readNumber(name string, value int64) {
	switch {
	// No other term in a request is higher than its sender's.
	case strings.Contains(name, "term"):
		s.term = max(s.term, value)
	case strings.HasPrefix(name, "pre"):
		s.prevIndex = value
	case strings.Contains(name, "commit"):
		s.leaderCommit = value
	}
}

func isVoteRequest(p *packet) bool { return p.request == nil && p.says.isAboutVote }
func isVote(p *packet) bool        { return p.request != nil && p.says.isAboutVote && p.says.agrees }
func isLeaders(p *packet) bool     { return p.request == nil && !p.says.isAboutVote }
func hasEntries(p *packet) bool    { return isLeaders(p) && p.says.entries > 0 }

func isAcknowledgment(p *packet) bool {
	return p.request != nil && hasEntries(p.request) && p.says.agrees
}
