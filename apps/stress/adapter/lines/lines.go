// Package lines finds the lines of the student's code behind a message (see Place in recording.ts).
// It never blocks or yields, so a run is the same with and without it.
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

const maxPlaces = 4

var (
	// IsOn is false in a search, where nothing keeps the lines.
	IsOn = os.Getenv("RAFT_PRINTS") == "1"
	// Only virtual time knows the stack that has started the calling goroutine.
	origin = func() []uintptr { return nil }

	mu     sync.Mutex
	stacks = map[stack][]Place{}
)

// Place is a line of the student's code.
type Place struct {
	Name string `json:"name"`
	File string `json:"file"`
	Line int    `json:"line"`
	// "call", "assign", "return", or "end".
	Does string `json:"does"`
}

// AdapterView gives virtual time the same names as the tags.
func (p Place) AdapterView() []interface{} {
	return []interface{}{"name", p.Name, "file", p.File, "line", p.Line, "does", p.Does}
}

// Fields returns the places as a name and a value for an event, or nothing.
func Fields(places []Place) []interface{} {
	if len(places) == 0 {
		return nil
	}
	return []interface{}{"code", places}
}

type stack struct{ own, origin [16]uintptr }

// Callers returns the calls that have led here, the innermost first. After those of this goroutine
// come those that started it, because a request is usually made before the go statement that sends it.
func Callers() []Place {
	if !IsOn {
		return nil
	}
	return callers(origin())
}

func callers(origin []uintptr) []Place {
	var key stack
	runtime.Callers(2, key.own[:])
	copy(key.origin[:], origin)
	mu.Lock()
	defer mu.Unlock()
	places, isKnown := stacks[key]
	if !isKnown {
		places = key.places()
		stacks[key] = places
	}
	return places
}

func (s stack) places() []Place {
	var places []Place
	own := studentsIn(s.own[:])
	for _, frame := range own {
		places = append(places, placeOf(frame, "call"))
	}
	for _, frame := range studentsIn(s.origin[:]) {
		// Every goroutine that lasts was started there.
		if strings.HasSuffix(frame.Function, ".Make") {
			break
		}
		// A function literal is right at the go statement that starts it.
		if place := placeOf(frame, "call"); len(places) == 0 || place.Name != places[len(places)-1].Name {
			places = append(places, place)
		}
	}
	if len(own) > 0 && len(places) > 1 && isThinWrapper(own[0]) {
		places = places[1:]
	}
	if len(places) > maxPlaces {
		places = places[:maxPlaces]
	}
	return places
}

// The skeleton's sendRequestVote does nothing but Call. Go knows where a function begins since 1.20.
func isThinWrapper(frame runtime.Frame) bool {
	start := reflect.ValueOf(frame).FieldByName("startLine")
	return start.Kind() == reflect.Int && frame.Line <= int(start.Int())+1 && sender.MatchString(frame.Function)
}

var (
	sender    = regexp.MustCompile(`(?i)\.(send|call)\w*$`)
	notTheirs = regexp.MustCompile(`^lab/(adapter/|.*/(labrpc|sockrpc)\.)`)
	// The compiler makes such a function of a go or defer statement.
	wrapper = regexp.MustCompile(`\.(go|defer)wrap\d+$`)
	// The package and the receiver before a name, and the numbers of function literals after it.
	aroundName = regexp.MustCompile(`^[^.]*\.(\(.*?\)\.)?|(\.func\d+|\.\d+)+$`)
)

// studentsIn stops where the student's code was called by ours, and so leaves out the tester.
func studentsIn(addresses []uintptr) (found []runtime.Frame) {
	for len(addresses) > 0 && addresses[len(addresses)-1] == 0 {
		addresses = addresses[:len(addresses)-1]
	}
	frames := runtime.CallersFrames(addresses)
	for more := len(addresses) > 0; more; {
		var frame runtime.Frame
		frame, more = frames.Next()
		if !strings.HasPrefix(frame.Function, "lab/") || notTheirs.MatchString(frame.Function) {
			if len(found) > 0 {
				break
			}
		} else if !wrapper.MatchString(frame.Function) {
			found = append(found, frame)
		}
	}
	return found
}

func placeOf(frame runtime.Frame, does string) Place {
	// The name of a literal in an inlined function begins with the functions around that.
	name := aroundName.ReplaceAllString(frame.Function, "")
	return Place{name[strings.LastIndex(name, ".")+1:], path.Base(frame.File), frame.Line, does}
}
