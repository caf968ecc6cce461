//go:build faketime && go1.22

// Ends a test of a later lab that would never end, and says what its last calls were answered.

package course

import (
	"fmt"
	"reflect"
	"regexp"
	"sort"
	"strings"
	"time"

	"lab/adapter/virtual/sim"
)

const (
	// After the tester's limit, a test can only fail. One that is merely slow gets to say so itself.
	grace = 10 * time.Second
	// Calls are counted only during that time, and this many kinds are shown.
	shownCalls = 8
)

var (
	limitTimer *time.Timer
	// How often each kind of call has had each answer. It is nil within the limit.
	lateCalls map[string]int

	verdictField = regexp.MustCompile(`^(Err|Status|Wrong)`)
)

// BeginLimit is called when the tester starts its own clock. A test may do that more than once.
func BeginLimit() {
	if limitTimer != nil {
		limitTimer.Stop()
	}
	limit := time.Duration(tester.LimitSeconds) * time.Second
	lateCalls = nil
	limitTimer = time.AfterFunc(limit, func() {
		lateCalls = map[string]int{}
		limitTimer = time.AfterFunc(grace, func() { endStuck(limit) })
	})
}

func endStuck(limit time.Duration) {
	sim.EndIfDeadlocked(limit / 2)
	words := fmt.Sprintf("The test had not ended after %v s of virtual time, and may take only %v s.", (limit + grace).Seconds(), limit.Seconds())
	sim.PrintLivingStacks()
	end("says", sayLateCalls(), "failure", sim.Object{"words", words, "lines", ""})
}

// Called is deferred in the network's Call.
func Called(method string, reply any, ok *bool) {
	if lateCalls == nil || strings.HasPrefix(method, "Raft.") {
		return
	}
	caller := "clients"
	if life := sim.Current(); life != nil && life.Group != "" {
		if life.Dead {
			return
		}
		caller = life.Group
	}
	answer := "no reply"
	if *ok {
		answer = verdictIn(reply)
	}
	lateCalls[fmt.Sprintf("%s → %s: %s", caller, method, answer)]++
}

// The fields of a reply that say whether the call has worked.
func verdictIn(reply any) string {
	var parts []string
	if value := reflect.Indirect(reflect.ValueOf(reply)); value.Kind() == reflect.Struct {
		for i := range value.NumField() {
			if name := value.Type().Field(i).Name; verdictField.MatchString(name) && !value.Field(i).IsZero() {
				parts = append(parts, fmt.Sprintf("%s = %.40v", name, fmt.Sprint(value.Field(i))))
			}
		}
	}
	if parts == nil {
		return "a reply"
	}
	return strings.Join(parts, ", ")
}

func sayLateCalls() string {
	if len(lateCalls) == 0 {
		return fmt.Sprintf("In the last %v s, no call to a service returned.", grace.Seconds())
	}
	var kinds []string
	for kind := range lateCalls {
		kinds = append(kinds, kind)
	}
	sort.Strings(kinds)
	sort.SliceStable(kinds, func(a, b int) bool { return lateCalls[kinds[a]] > lateCalls[kinds[b]] })
	text := fmt.Sprintf("In the last %v s, these calls returned:", grace.Seconds())
	for _, kind := range kinds[:min(len(kinds), shownCalls)] {
		text += fmt.Sprintf("\n  %d × %s", lateCalls[kind], kind)
	}
	if rest := len(kinds) - shownCalls; rest > 0 {
		text += fmt.Sprintf("\n  and %d rarer kinds", rest)
	}
	return text
}
