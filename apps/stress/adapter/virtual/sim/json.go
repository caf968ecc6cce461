//go:build faketime && go1.22

// Writes any Go value as JSON for the recording, so that the judge can read the fields of a
// student's messages. Like labrpc/view.go, which does this in real time, it ignores struct tags and
// never fails. Each append function adds to out, and returns the longer slice.

package sim

import (
	"encoding/base64"
	"fmt"
	"math"
	"reflect"
	"sort"
	"strconv"
	"strings"
)

// Snapshots are long, and the judge doesn't read them.
const shownBytes = 24

// OmitsCommands makes the writer show only the type of a log entry's command. The commands of a
// student's service can hold whole shards, and a leader sends them again and again. Nothing
// guarantees that they stay unchanged, either.
var OmitsCommands bool

// listDepth counts the lists around the value that is being written.
var listDepth int

// Object is a JSON object: a name, its value, a name, its value, and so on. The name "" stands for
// all fields of its value, which is a struct or points to one. Anything else gets the name Value.
type Object []any

// JSON is text that is written as it is.
type JSON []byte

// Viewer is a struct of the adapter, such as a command, that chooses its own JSON fields. It
// returns them as alternating names and values, as in Object.
type Viewer interface{ AdapterView() []any }

// AppendJSON appends the JSON of a value.
func AppendJSON(out []byte, value any) []byte {
	switch value := value.(type) {
	case int:
		return strconv.AppendInt(out, int64(value), 10)
	case string:
		return appendString(out, value)
	case JSON:
		return append(out, value...)
	case Object:
		return append(appendPairs(append(out, '{'), value), '}')
	}
	return appendValue(out, reflect.ValueOf(value))
}

// appendPairs appends the members of an Object, without the braces.
func appendPairs(out []byte, pairs []any) []byte {
	for i := 0; i < len(pairs); i += 2 {
		name, value := pairs[i].(string), pairs[i+1]
		if name != "" {
			out = appendString(appendComma(out), name)
			out = AppendJSON(append(out, ':'), value)
			continue
		}

		inlined := dereference(reflect.ValueOf(value))
		if inlined.Kind() == reflect.Struct {
			out = appendFields(out, inlined)
		} else {
			out = appendValue(append(appendComma(out), `"Value":`...), inlined)
		}
	}
	return out
}

// appendComma appends a comma, unless an object or a list has just been opened.
func appendComma(out []byte) []byte {
	if last := out[len(out)-1]; last == '{' || last == '[' {
		return out
	}
	return append(out, ',')
}

func dereference(v reflect.Value) reflect.Value {
	for v.Kind() == reflect.Pointer || v.Kind() == reflect.Interface {
		v = v.Elem()
	}
	return v
}

func appendValue(out []byte, v reflect.Value) []byte {
	v = dereference(v)
	switch {
	case v.CanInt():
		return strconv.AppendInt(out, v.Int(), 10)
	case v.CanUint():
		return strconv.AppendUint(out, v.Uint(), 10)
	case v.CanFloat() && !math.IsNaN(v.Float()) && !math.IsInf(v.Float(), 0):
		return strconv.AppendFloat(out, v.Float(), 'g', -1, 64)
	}
	switch v.Kind() {
	case reflect.Bool:
		return strconv.AppendBool(out, v.Bool())
	case reflect.String:
		return appendString(out, v.String())
	case reflect.Slice, reflect.Array:
		return appendList(out, v)
	case reflect.Map:
		return appendMap(out, v)
	case reflect.Struct:
		return append(appendFields(append(out, '{'), v), '}')
	}
	return append(out, "null"...)
}

func appendList(out []byte, v reflect.Value) []byte {
	if v.Kind() == reflect.Slice && v.Type().Elem().Kind() == reflect.Uint8 {
		out = base64.StdEncoding.AppendEncode(append(out, '"'), v.Bytes()[:min(v.Len(), shownBytes)])
		if v.Len() > shownBytes {
			out = append(out, "..."...)
		}
		return append(out, '"')
	}

	out = append(out, '[')
	listDepth++
	for i := range v.Len() {
		out = appendValue(appendComma(out), v.Index(i))
	}
	listDepth--
	return append(out, ']')
}

// appendMap sorts the entries, so that equal maps look the same.
func appendMap(out []byte, v reflect.Value) []byte {
	var entries []string
	for each := v.MapRange(); each.Next(); {
		name := appendString(nil, fmt.Sprint(dereference(each.Key())))
		entries = append(entries, string(appendValue(append(name, ':'), each.Value())))
	}
	sort.Strings(entries)
	return append(append(append(out, '{'), strings.Join(entries, ",")...), '}')
}

func appendFields(out []byte, v reflect.Value) []byte {
	layout := layoutOf(v.Type())
	if layout.isViewer {
		return appendPairs(out, v.Interface().(Viewer).AdapterView())
	}
	for _, field := range layout.fields {
		value, err := v.FieldByIndexErr(field.index)
		if err != nil {
			continue // The field is in an embedded struct whose pointer is nil.
		}
		out = append(appendComma(out), field.label...)

		// An interface within a list is taken for the command of a log entry.
		if OmitsCommands && listDepth > 0 && value.Kind() == reflect.Interface && !value.IsNil() {
			out = appendString(out, value.Elem().Type().String())
		} else {
			out = appendValue(out, value)
		}
	}
	return out
}

// A layout caches what reflection says about a struct type.
type layout struct {
	isViewer bool
	fields   []field
}

type field struct {
	label string // The JSON before the value, such as `"Term":`.
	index []int  // The path for FieldByIndex.
}

var layouts = map[reflect.Type]*layout{}

// layoutOf lists the fields of an embedded struct among those of the outer struct, as Go does.
func layoutOf(t reflect.Type) *layout {
	if cached := layouts[t]; cached != nil {
		return cached
	}
	result := &layout{isViewer: t.Implements(reflect.TypeFor[Viewer]())}
	for _, each := range reflect.VisibleFields(t) {
		isEmbeddedStruct := each.Anonymous && isStruct(each.Type)
		if isSent(t, each.Index) && !isEmbeddedStruct {
			result.fields = append(result.fields, field{`"` + each.Name + `":`, each.Index})
		}
	}
	layouts[t] = result
	return result
}

// isSent reports whether gob sends a field: it must be exported, like each struct on its path.
func isSent(t reflect.Type, index []int) bool {
	if len(index) == 0 {
		return true
	}
	return t.FieldByIndex(index).IsExported() && isSent(t, index[:len(index)-1])
}

func isStruct(t reflect.Type) bool {
	return t.Kind() == reflect.Struct || t.Kind() == reflect.Pointer && isStruct(t.Elem())
}

// appendString leaves bytes that are not UTF-8 as they are. The reader of the recording replaces
// them.
func appendString(out []byte, text string) []byte {
	const hex = "0123456789abcdef"
	out = append(out, '"')
	for i := range len(text) {
		switch c := text[i]; {
		case c == '"' || c == '\\':
			out = append(out, '\\', c)
		case c < ' ':
			out = append(out, '\\', 'u', '0', '0', hex[c>>4], hex[c&15])
		default:
			out = append(out, c)
		}
	}
	return append(out, '"')
}
