//go:build faketime && go1.22

// Detects a common aliasing bug: a request holds rf.log[next:] instead of a copy, and the log is
// overwritten before the request is sent. We call the result of such a slice expression a cut. Each
// cut is copied when it is made, and compared with that copy when a request sends it.

package lines

import (
	"reflect"
	"runtime"
	"strings"
	"time"
	"unsafe"

	"lab/adapter/virtual/sim"
)

// Remembering a cut keeps its array alive, so that no other array gets the same address. To bound
// the memory, cuts becomes olderCuts after this many entries, and the previous olderCuts is
// dropped.
const maxKeptEntries = 1 << 17

// A span identifies a slice by the memory that it covers.
type span struct {
	first  unsafe.Pointer
	length int
}

type cut struct {
	entries reflect.Value // A copy.
	at      time.Duration
	code    []Location
}

var (
	// Only the latest cut of a span is kept. A request may stem from any of the span's cuts, but if
	// the entries have changed since the latest cut, they have changed after all of them.
	cuts, olderCuts = map[span]cut{}, map[span]cut{}
	keptEntries     int
	isEntryType     = map[reflect.Type]bool{} // A cache for hasEntries.
)

func init() {
	// This setup serves Callers in lines.go. If the recording is kept (IsOn), our patched runtime
	// notes the stack at each go statement, as the new goroutine's Origin.
	runtime.SimNotesOrigins = IsOn
	creatorStack = func() []uintptr { return runtime.SimSelf().Origin[:] }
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

	keptEntries += slice.Cap()
	if keptEntries > maxKeptEntries {
		cuts, olderCuts, keptEntries = map[span]cut{}, cuts, 0
	}

	entries := reflect.MakeSlice(slice.Type(), slice.Len(), slice.Len())
	reflect.Copy(entries, slice)
	cuts[span{slice.UnsafePointer(), slice.Len()}] = cut{entries, sim.Now(), Callers()}
}

// hasEntries reports whether a value is a nonempty slice of log entries. Any struct with "term" in
// the name of a field counts as an entry, and so does a pointer to such a struct.
func hasEntries(slice reflect.Value) bool {
	if slice.Kind() != reflect.Slice || slice.Len() == 0 {
		return false
	}

	entryType := slice.Type().Elem()
	if entryType.Kind() == reflect.Pointer {
		entryType = entryType.Elem()
	}

	isEntry, isKnown := isEntryType[entryType]
	if !isKnown && entryType.Kind() == reflect.Struct {
		for _, field := range reflect.VisibleFields(entryType) {
			isEntry = isEntry || strings.Contains(strings.ToLower(field.Name), "term")
		}
		isEntryType[entryType] = isEntry
	}
	return isEntry
}

// OfRequest returns the fields "code" and "changed" of the event that sends these arguments, as
// alternating names and values. The student's goroutine must call it, and must not yield between
// this call and the encoding of the arguments.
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
		value, err := request.FieldByIndexErr(field.Index)
		if err != nil || !value.CanInterface() {
			continue // The field is behind a nil pointer, or is not exported.
		}
		if !hasEntries(value) {
			continue
		}
		if change := describeChange(field.Name, value); change != nil {
			return append(fields, "changed", change)
		}
	}
	return fields
}

// describeChange says when and where the entries were cut, and what the changed ones held then. It
// returns nil if they are unchanged, or are no known cut.
func describeChange(field string, entries reflect.Value) sim.Object {
	key := span{entries.UnsafePointer(), entries.Len()}
	original, isKnown := cuts[key]
	if !isKnown {
		original, isKnown = olderCuts[key]
	}
	if !isKnown || len(original.code) == 0 {
		return nil
	}

	oldEntries := map[int]any{}
	for i := range entries.Len() {
		old := original.entries.Index(i)
		// A zero entry was just space that the student's code then filled with a copy.
		if !old.IsZero() && !reflect.DeepEqual(old.Interface(), entries.Index(i).Interface()) {
			oldEntries[i] = old.Interface()
		}
	}
	if len(oldEntries) == 0 {
		return nil
	}
	cutAtMs := float64(original.at.Microseconds()) / 1000
	return sim.Object{"field", field, "ms", cutAtMs, "place", original.code[0], "was", oldEntries}
}
