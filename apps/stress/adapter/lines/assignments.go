//go:build faketime && go1.22

// Records the statements that shorten a log or change a vote. No message shows those.

package lines

import (
	"reflect"
	"slices"

	"lab/adapter/virtual/sim"
)

// Assignment is nil if nobody wants to know.
type Assignment struct {
	name   string
	field  reflect.Value
	before int
}

// Assigns comes before a statement that assigns to the field, and Done after it.
func Assigns(name string, pointer any) *Assignment {
	if !IsOn {
		return nil
	}
	field := reflect.ValueOf(pointer).Elem()
	if !field.CanInt() && !hasEntries(field) {
		return nil
	}
	return &Assignment{name, field, sizeOf(field)}
}

func sizeOf(field reflect.Value) int {
	if field.CanInt() {
		return int(field.Int())
	}
	return field.Len()
}

// Done records the event "assign".
func (a *Assignment) Done() {
	if a == nil {
		return
	}
	life, after, isLog := sim.Current(), sizeOf(a.field), !a.field.CanInt()
	if life == nil || life.Dead || after == a.before || isLog && after > a.before {
		return
	}
	code := slices.Clone(callers(nil))
	if len(code) > 0 {
		code[0].Does = "assign"
		life.Record("assign", "node", life.Node, "field", a.name, "isLog", isLog, "before", a.before, "after", after, "code", code)
	}
}
