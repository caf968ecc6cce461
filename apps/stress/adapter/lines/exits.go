// Finds the line at which a student's RPC handler or Snapshot method returns, which shows the
// branch that it took. apps/stress/lab/instrument.ts rewrites each such function like this:
//
//	exit := lines.Enter(reply)
//	if args.Term < rf.currentTerm { exit.Note("return"); return }
//	exit.Note("end")
//
// The adapter calls that function through Leaving, which sets up an Exit. Enter picks the Exit up,
// Note fills it in, and Leaving returns its line. All of this is skipped unless IsOn.

package lines

import "runtime"

// Exit records where one call has returned. It is nil if no Leaving waits for that call.
type Exit struct {
	address [1]uintptr
	does    string
}

// exits passes an Exit from Leaving to Enter. The key is a value that both know: the pointer to a
// handler's reply, or for Snapshot the Raft.
var exits = map[interface{}]*Exit{}

// Leaving runs call, and returns the line at which the function that called Enter(key) returned.
// The result is nil if that line is unknown.
func Leaving(key interface{}, call func()) []Location {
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

	if exit.does == "" { // Note was not called.
		return nil
	}
	frame, _ := runtime.CallersFrames(exit.address[:]).Next()
	return []Location{locationOf(frame, exit.does)}
}

// Enter is the first statement of an instrumented function.
func Enter(key interface{}) *Exit {
	if !IsOn {
		return nil
	}
	mu.Lock()
	defer mu.Unlock()
	// A handler may pass its reply on to another handler. Deleting the key keeps the inner handler
	// from being reported.
	exit := exits[key]
	delete(exits, key)
	return exit
}

// Note records the line of its caller. does is "return", or "end" at the closing brace.
func (exit *Exit) Note(does string) {
	if exit != nil {
		exit.does = does
		runtime.Callers(2, exit.address[:])
	}
}
