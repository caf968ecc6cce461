//go:build faketime && go1.22

// Ends a test of a service on top of Raft that would otherwise never end. When the tester's time
// limit has passed, the test gets a grace period, during which the answers to all calls of the
// service are counted. The failure lists them, as in "12 × clients → KVServer.Get: no reply".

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
	// After the tester's limit, a test can only fail. The grace period lets a test that is merely
	// slow end with the tester's own message.
	grace = 10 * time.Second
	// The failure lists this many kinds of call.
	shownCalls = 8
)

var (
	limitTimer *time.Timer
	// How often each kind of call has had each answer. It is nil until the grace period begins.
	lateCalls map[string]int

	statusField = regexp.MustCompile(`^(Err|Status|Wrong)`)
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
	// A server may hold its lock during an RPC, so a short wait for a lock proves nothing. A wait of
	// half the test's limit is taken to be longer than any fault could explain.
	sim.EndIfDeadlocked(limit / 2)
	message := fmt.Sprintf("The test was still running after %v s of virtual time, but its time limit is %v s.", (limit + grace).Seconds(), limit.Seconds())
	sim.PrintLivingStacks()
	// Names and values alternate, here and in sim.Object. "says" is our own explanation. "failure"
	// has the form of a tester's failure: "words" is its message, and "lines" is empty because no
	// line of the test has raised it.
	end("says", describeLateCalls(), "failure", sim.Object{"words", message, "lines", ""})
}

// Called is deferred in the network's Call. ok points to the result of that call.
func Called(method string, reply any, ok *bool) {
	if lateCalls == nil || strings.HasPrefix(method, "Raft.") {
		return
	}

	// A life is one start of a server. A call from a server of a Raft group is listed under that
	// group, unless the server has crashed. Any other call comes from the test's clients.
	caller := "clients"
	if life := sim.Current(); life != nil && life.Group != "" {
		if life.Dead {
			return
		}
		caller = life.Group
	}

	answer := "no reply"
	if *ok {
		answer = describeStatus(reply)
	}
	lateCalls[fmt.Sprintf("%s → %s: %s", caller, method, answer)]++
}

// describeStatus lists the fields of a reply that say whether the call has worked, such as
// "Err = ErrWrongLeader".
func describeStatus(reply any) string {
	var parts []string
	if value := reflect.Indirect(reflect.ValueOf(reply)); value.Kind() == reflect.Struct {
		for i := range value.NumField() {
			name := value.Type().Field(i).Name
			if statusField.MatchString(name) && !value.Field(i).IsZero() {
				parts = append(parts, fmt.Sprintf("%s = %.40v", name, fmt.Sprint(value.Field(i))))
			}
		}
	}
	if parts == nil {
		return "a reply"
	}
	return strings.Join(parts, ", ")
}

func describeLateCalls() string {
	if len(lateCalls) == 0 {
		return fmt.Sprintf("In the last %v s, no call to a service returned.", grace.Seconds())
	}

	var kinds []string
	for kind := range lateCalls {
		kinds = append(kinds, kind)
	}
	// The most frequent kinds come first, and ties are in alphabetical order.
	sort.Strings(kinds)
	sort.SliceStable(kinds, func(a, b int) bool { return lateCalls[kinds[a]] > lateCalls[kinds[b]] })

	text := fmt.Sprintf("In the last %v s, these calls returned:", grace.Seconds())
	for _, kind := range kinds[:min(len(kinds), shownCalls)] {
		text += fmt.Sprintf("\n  %d × %s", lateCalls[kind], kind)
	}
	if omitted := len(kinds) - shownCalls; omitted > 0 {
		text += fmt.Sprintf("\n  and %d more (less frequent)", omitted)
	}
	return text
}
