//go:build faketime && go1.22

// Copies the arguments and replies of calls through gob, as the course's network does.

package scenario

import (
	"bytes"
	"encoding/gob"
	"reflect"

	"lab/adapter/rpc"
)

// A pipe is an encoder and a decoder on one buffer. Pipes are reused, because a new one has to
// learn each type, which takes far longer than a copy.
type pipe struct {
	encoder *gob.Encoder
	decoder *gob.Decoder
}

// Several pipes can be in use at once, because a student's GobEncode may wait for a lock.
var idlePipes []pipe

// copyInto copies value through the pointer into. Gob skips fields that are zero in value, so those
// keep their old contents. As on the course's network, that breaks code that reuses a reply. The
// method's name is for error messages.
func copyInto(into, value any, method string) {
	if len(idlePipes) == 0 {
		var data bytes.Buffer
		idlePipes = append(idlePipes, pipe{gob.NewEncoder(&data), gob.NewDecoder(&data)})
	}
	p := idlePipes[len(idlePipes)-1]
	idlePipes = idlePipes[:len(idlePipes)-1]

	if err := p.encoder.Encode(value); err != nil {
		rpc.CannotBe("encoded", method, err)
	}
	if err := p.decoder.Decode(into); err != nil {
		rpc.CannotBe("decoded", method, err)
	}
	idlePipes = append(idlePipes, p)
}

// copyOf returns a pointer to a value that shares nothing with the student's.
func copyOf(value any, method string) any {
	// A nil value has no type, so the fallback is the type any.
	kind := reflect.TypeOf(&value).Elem()
	if value != nil {
		kind = reflect.TypeOf(value)
	}
	into := reflect.New(kind).Interface()
	copyInto(into, value, method)
	return into
}
