// Package lines finds the lines of the student's code that are behind a message, so that a report
// can say "sent at raft.go:120 in sendEntries". The lines go into the field "code" of a recorded
// event (see apps/stress/judge/recording.ts). The package never blocks or yields, so a run is the
// same with and without it.
package lines

import (
	"os"
	"path"
	"reflect"
	"regexp"
	"runtime"
	"strings"
	"sync"
)

const maxLocations = 4

var (
	// IsOn is false during a search through many seeds, whose recordings are not kept.
	IsOn = os.Getenv("RAFT_PRINTS") == "1"
	// creatorStack returns the stack at the go statement that started the calling goroutine. By
	// default, Go doesn't keep that stack, but our patched runtime for virtual time (a simulated
	// clock) does. In such a build, cuts.go replaces this function.
	creatorStack = func() []uintptr { return nil }

	mu               sync.Mutex
	locationsByStack = map[stack][]Location{}
)

// Location is a line of the student's code.
type Location struct {
	Name string `json:"name"`
	File string `json:"file"`
	Line int    `json:"line"`
	// Does says what happens on the line: "call", "assign", "return", or "end" (of a function).
	Does string `json:"does"`
}

// AdapterView lists the fields as alternating names and values. It repeats the tags above for our
// own JSON writer (virtual/sim/json.go), which ignores tags and calls this method instead.
func (p Location) AdapterView() []interface{} {
	return []interface{}{"name", p.Name, "file", p.File, "line", p.Line, "does", p.Does}
}

// Fields returns the name and the value of the event field "code", or nil without any locations.
func Fields(locations []Location) []interface{} {
	if len(locations) == 0 {
		return nil
	}
	return []interface{}{"code", locations}
}

// A stack has the return addresses of a goroutine, and those of its creator at the go statement.
// Unused elements at the end are zero.
type stack struct{ current, creator [16]uintptr }

// Callers returns the calls that have led here, the innermost first. After those of this goroutine
// come those that started it, because a request is usually made before the go statement that sends
// it.
func Callers() []Location {
	if !IsOn {
		return nil
	}
	return callers(creatorStack())
}

func callers(creator []uintptr) []Location {
	var key stack
	runtime.Callers(2, key.current[:])
	copy(key.creator[:], creator)

	mu.Lock()
	defer mu.Unlock()
	locations, isKnown := locationsByStack[key]
	if !isKnown {
		locations = key.locations()
		locationsByStack[key] = locations
	}
	return locations
}

func (s stack) locations() []Location {
	var locations []Location
	currentFrames := studentFrames(s.current[:])
	for _, frame := range currentFrames {
		locations = append(locations, locationOf(frame, "call"))
	}

	for _, frame := range studentFrames(s.creator[:]) {
		// Make starts the long-lived goroutines, so naming it would explain nothing.
		if strings.HasSuffix(frame.Function, ".Make") {
			break
		}
		// A function literal and the go statement that starts it would name one function twice.
		location := locationOf(frame, "call")
		isRepeat := len(locations) > 0 && location.Name == locations[len(locations)-1].Name
		if !isRepeat {
			locations = append(locations, location)
		}
	}

	// A thin wrapper says nothing about why a message was sent, so drop it if another line remains.
	if len(currentFrames) > 0 && len(locations) > 1 && isThinWrapper(currentFrames[0]) {
		locations = locations[1:]
	}
	if len(locations) > maxLocations {
		locations = locations[:maxLocations]
	}
	return locations
}

// isThinWrapper recognizes a function like sendRequestVote in the course's skeleton, whose first
// line makes the call. A frame has the private field startLine only since Go 1.20.
func isThinWrapper(frame runtime.Frame) bool {
	start := reflect.ValueOf(frame).FieldByName("startLine")
	isAtFirstLine := start.Kind() == reflect.Int && frame.Line <= int(start.Int())+1
	return isAtFirstLine && senderName.MatchString(frame.Function)
}

var (
	// Matches a name such as "raft.(*Raft).sendRequestVote" or "raft.callPeer".
	senderName = regexp.MustCompile(`(?i)\.(send|call)\w*$`)
	// The module "lab" holds not only the student's code, but also the adapter and the network.
	adapterOrNetwork = regexp.MustCompile(`^lab/(adapter/|.*/(labrpc|sockrpc)\.)`)
	// The compiler generates functions such as "ticker.gowrap1" for go and defer statements.
	compilerWrapper = regexp.MustCompile(`\.(go|defer)wrap\d+$`)
	// Matches all but "ticker" in "lab/student/0/raft.(*Raft).ticker.func1.2".
	nameDecoration = regexp.MustCompile(`^[^.]*\.(\(.*?\)\.)?|(\.func\d+|\.\d+)+$`)
)

// studentFrames returns the innermost unbroken series of the student's frames. It stops where other
// code has called the student's, and so leaves out the course's tester.
func studentFrames(addresses []uintptr) (found []runtime.Frame) {
	for len(addresses) > 0 && addresses[len(addresses)-1] == 0 {
		addresses = addresses[:len(addresses)-1]
	}

	frames := runtime.CallersFrames(addresses)
	for more := len(addresses) > 0; more; {
		var frame runtime.Frame
		frame, more = frames.Next()
		name := frame.Function
		isStudentCode := strings.HasPrefix(name, "lab/") && !adapterOrNetwork.MatchString(name)
		if !isStudentCode && len(found) > 0 {
			break
		}
		if isStudentCode && !compilerWrapper.MatchString(name) {
			found = append(found, frame)
		}
	}
	return found
}

func locationOf(frame runtime.Frame, does string) Location {
	name := nameDecoration.ReplaceAllString(frame.Function, "")
	// If start is inlined into Make, a function literal in start has a name such as
	// "raft.Make.start.func1". The line above leaves "Make.start", whose last part is the function
	// that contains the literal.
	name = name[strings.LastIndex(name, ".")+1:]
	return Location{Name: name, File: path.Base(frame.File), Line: frame.Line, Does: does}
}
