//go:build faketime && go1.22

// Copies the arguments and replies of calls through gob, as the course's network does.

package scenario

import (
	"bytes"
	"encoding/gob"
	"reflect"

	"lab/adapter/rpc"
)

// A pipe is used again, because a new one has to learn each type, which takes far longer than a copy.
type pipe struct {
	encoder *gob.Encoder
	decoder *gob.Decoder
}

// There may be several, because a student's GobEncode may wait for a lock.
var idlePipes []pipe

// copyInto leaves those fields alone that are zero in value. Labs that use a reply twice trip over that.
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
	kind := reflect.TypeOf(&value).Elem()
	if value != nil {
		kind = reflect.TypeOf(value)
	}
	into := reflect.New(kind).Interface()
	copyInto(into, value, method)
	return into
}
