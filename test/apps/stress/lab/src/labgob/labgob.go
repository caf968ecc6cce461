// Package labgob has just enough of the course's package for the lab to save its state.
package labgob

import "encoding/gob"

var (
	NewEncoder = gob.NewEncoder
	NewDecoder = gob.NewDecoder
)
