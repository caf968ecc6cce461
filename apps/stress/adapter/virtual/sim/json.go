//go:build faketime && go1.22

// Writes any Go value as JSON, the way that labrpc/view.go shows it in real time: it ignores tags and never fails.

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

// OmitsCommands writes only the type of an entry's command. A service's commands can hold whole
// shards, and a leader sends them again and again. Nothing says that they stay the same, either.
var OmitsCommands bool

// How many lists the value that is being written is in.
var listDepth int

// Object is a JSON object: a name, its value, a name, its value, and so on. The name "" stands for
// all fields of its value, which is a struct or points to one. Anything else gets the name Value.
type Object []any

// JSON is text that is written as it is.
type JSON []byte

// Viewer is a struct of ours, such as a command, that chooses how it looks, in pairs as in Object.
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

func appendPairs(out []byte, pairs []any) []byte {
	for i := 0; i < len(pairs); i += 2 {
		if name := pairs[i].(string); name != "" {
			out = AppendJSON(append(appendString(comma(out), name), ':'), pairs[i+1])
		} else if v := target(reflect.ValueOf(pairs[i+1])); v.Kind() == reflect.Struct {
			out = appendFields(out, v)
		} else {
			out = appendValue(append(comma(out), `"Value":`...), v)
		}
	}
	return out
}

func comma(out []byte) []byte {
	if last := out[len(out)-1]; last == '{' || last == '[' {
		return out
	}
	return append(out, ',')
}

func target(v reflect.Value) reflect.Value {
	for v.Kind() == reflect.Pointer || v.Kind() == reflect.Interface {
		v = v.Elem()
	}
	return v
}

func appendValue(out []byte, v reflect.Value) []byte {
	switch v = target(v); {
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
		out = appendValue(comma(out), v.Index(i))
	}
	listDepth--
	return append(out, ']')
}

// Sorted, so that equal maps look the same.
func appendMap(out []byte, v reflect.Value) []byte {
	var entries []string
	for each := v.MapRange(); each.Next(); {
		name := appendString(nil, fmt.Sprint(target(each.Key())))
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
			continue
		}
		out = append(comma(out), field.label...)
		if OmitsCommands && listDepth > 0 && value.Kind() == reflect.Interface && !value.IsNil() {
			out = appendString(out, value.Elem().Type().String())
		} else {
			out = appendValue(out, value)
		}
	}
	return out
}

type layout struct {
	isViewer bool
	fields   []field
}

type field struct {
	label string
	index []int
}

var layouts = map[reflect.Type]*layout{}

// The fields of an embedded struct appear as the outer one's, as they do in Go.
func layoutOf(t reflect.Type) *layout {
	if known := layouts[t]; known != nil {
		return known
	}
	made := &layout{isViewer: t.Implements(reflect.TypeFor[Viewer]())}
	for _, each := range reflect.VisibleFields(t) {
		if isSent(t, each.Index) && !(each.Anonymous && isStruct(each.Type)) {
			made.fields = append(made.fields, field{`"` + each.Name + `":`, each.Index})
		}
	}
	layouts[t] = made
	return made
}

// Gob leaves out a field that is not exported, with all that is in it.
func isSent(t reflect.Type, index []int) bool {
	return len(index) == 0 || t.FieldByIndex(index).IsExported() && isSent(t, index[:len(index)-1])
}

func isStruct(t reflect.Type) bool {
	return t.Kind() == reflect.Struct || t.Kind() == reflect.Pointer && isStruct(t.Elem())
}

// Bytes that are not UTF-8 stay, and the reader replaces them.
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
