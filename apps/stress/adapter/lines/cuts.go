//go:build faketime && go1.22

// Notices a request whose entries have changed since the student's code cut them out of a log.

package lines

import (
	"reflect"
	"runtime"
	"strings"
	"time"
	"unsafe"

	"lab/adapter/virtual/sim"
)

// A cut keeps its array alive, so that no other gets the address. This bounds the memory.
const maxKeptEntries = 1 << 17

type span struct {
	first  unsafe.Pointer
	length int
}

type cut struct {
	entries reflect.Value // A copy.
	at      time.Duration
	code    []Place
}

var (
	// Only the latest cut of a span counts. If it has changed since that one, it has since every one.
	cuts, olderCuts = map[span]cut{}, map[span]cut{}
	keptEntries     int
	entryTypes      = map[reflect.Type]bool{}
)

func init() {
	runtime.SimNotesOrigins = IsOn
	origin = func() []uintptr { return runtime.SimSelf().Origin[:] }
}

// Cut is put around slice expressions, such as rf.log[next:], by apps/stress/lab/instrument.ts.
func Cut[Slice any](slice Slice) Slice {
	if IsOn {
		noteCut(reflect.ValueOf(slice))
	}
	return slice
}

func noteCut(slice reflect.Value) {
	if !hasEntries(slice) {
		return
	}
	if keptEntries += slice.Cap(); keptEntries > maxKeptEntries {
		cuts, olderCuts, keptEntries = map[span]cut{}, cuts, 0
	}
	entries := reflect.MakeSlice(slice.Type(), slice.Len(), slice.Len())
	reflect.Copy(entries, slice)
	cuts[span{slice.UnsafePointer(), slice.Len()}] = cut{entries, sim.Now(), Callers()}
}

// An entry is a struct with a term.
func hasEntries(slice reflect.Value) bool {
	if slice.Kind() != reflect.Slice || slice.Len() == 0 {
		return false
	}
	kind := slice.Type().Elem()
	if kind.Kind() == reflect.Pointer {
		kind = kind.Elem()
	}
	isEntry, isKnown := entryTypes[kind]
	if !isKnown && kind.Kind() == reflect.Struct {
		for _, field := range reflect.VisibleFields(kind) {
			isEntry = isEntry || strings.Contains(strings.ToLower(field.Name), "term")
		}
		entryTypes[kind] = isEntry
	}
	return isEntry
}

// OfRequest returns the fields "code" and "changed" of the event that sends these arguments. The
// student's goroutine must call it, in the turn in which they are encoded.
func OfRequest(args any) []any {
	if !IsOn {
		return nil
	}
	fields := Fields(Callers())
	request := reflect.ValueOf(args)
	for request.Kind() == reflect.Pointer {
		request = request.Elem()
	}
	if request.Kind() != reflect.Struct {
		return fields
	}
	for _, field := range reflect.VisibleFields(request.Type()) {
		if value, err := request.FieldByIndexErr(field.Index); err == nil && value.CanInterface() && hasEntries(value) {
			if change := changeIn(field.Name, value); change != nil {
				return append(fields, "changed", change)
			}
		}
	}
	return fields
}

func changeIn(field string, entries reflect.Value) sim.Object {
	key := span{entries.UnsafePointer(), entries.Len()}
	made, isKnown := cuts[key]
	if !isKnown {
		made, isKnown = olderCuts[key]
	}
	if !isKnown || len(made.code) == 0 {
		return nil
	}
	was := map[int]any{}
	for i := range entries.Len() {
		// A blank entry was only the room for a copy.
		if old := made.entries.Index(i); !old.IsZero() && !reflect.DeepEqual(old.Interface(), entries.Index(i).Interface()) {
			was[i] = old.Interface()
		}
	}
	if len(was) == 0 {
		return nil
	}
	return sim.Object{"field", field, "ms", float64(made.at.Microseconds()) / 1000, "place", made.code[0], "was", was}
}
