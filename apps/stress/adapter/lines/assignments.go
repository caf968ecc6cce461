//go:build faketime && go1.22

// Records the statements that shorten a log or change a vote, because no message shows them.
// apps/stress/lab/instrument.ts surrounds each such statement of the student's like this:
//
//	a := lines.Assigns("rf.log", &rf.log); rf.log = rf.log[:index]; a.Done()

package lines

import (
	"reflect"
	"slices"

	"lab/adapter/virtual/sim"
)

// Assignment is an assignment in progress. It is nil if the assignment is not tracked.
type Assignment struct {
	name  string
	field reflect.Value
	// The vote, or the length of the log, before the assignment.
	before int
}

// Assigns is called before an assignment to a field. It tracks an integer, which is taken for the
// vote, and a nonempty log. It tracks nothing unless IsOn, which is set if the recording is kept.
func Assigns(name string, pointer any) *Assignment {
	if !IsOn {
		return nil
	}
	field := reflect.ValueOf(pointer).Elem()
	if !field.CanInt() && !hasEntries(field) {
		return nil
	}
	return &Assignment{name, field, valueOrLength(field)}
}

func valueOrLength(field reflect.Value) int {
	if field.CanInt() {
		return int(field.Int())
	}
	return field.Len()
}

// Done is called after the assignment, and records the event "assign" if the change matters.
func (a *Assignment) Done() {
	if a == nil {
		return
	}
	// A life is one server from a start to the next crash.
	life := sim.Current()
	if life == nil || life.Dead {
		return // The goroutine belongs to no running server.
	}

	after := valueOrLength(a.field)
	isLog := !a.field.CanInt()
	hasLogGrown := isLog && after > a.before
	if after == a.before || hasLogGrown {
		return
	}

	// code lists the student's lines that led here, starting with the assignment. The nil leaves out
	// the lines that started this goroutine. The list is cached, so we change a copy.
	code := slices.Clone(callers(nil))
	if len(code) > 0 {
		code[0].Does = "assign"
		life.Record("assign", "node", life.Node, "field", a.name, "isLog", isLog,
			"before", a.before, "after", after, "code", code)
	}
}
