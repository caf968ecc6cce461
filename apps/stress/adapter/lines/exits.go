// Notes where a handler or Snapshot returns. apps/stress/lab/instrument.ts adds the calls to the student's code.

package lines

import "runtime"

// Exit is nil if nobody wants to know.
type Exit struct {
	address [1]uintptr
	does    string
}

// By the pointer to a handler's reply, or for Snapshot by the Raft.
var exits = map[interface{}]*Exit{}

// Leaving makes a call, and returns the place where the function with that key has returned.
func Leaving(key interface{}, call func()) []Place {
	if !IsOn {
		call()
		return nil
	}
	exit := &Exit{}
	mu.Lock()
	exits[key] = exit
	mu.Unlock()
	call()
	mu.Lock()
	delete(exits, key)
	mu.Unlock()
	if exit.does == "" {
		return nil
	}
	frame, _ := runtime.CallersFrames(exit.address[:]).Next()
	return []Place{placeOf(frame, exit.does)}
}

// Enter is the first statement of a marked function.
func Enter(key interface{}) *Exit {
	if !IsOn {
		return nil
	}
	mu.Lock()
	defer mu.Unlock()
	// A handler may pass its reply on to another. The first one is the one that was called.
	exit := exits[key]
	delete(exits, key)
	return exit
}

// Note comes before each "return", and at the "end".
func (exit *Exit) Note(does string) {
	if exit != nil {
		exit.does = does
		runtime.Callers(2, exit.address[:])
	}
}
