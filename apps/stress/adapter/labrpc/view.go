// Converts a student's RPC arguments and replies to values that encoding/json can write, so that
// the judge, which checks the recorded messages, can read their fields. Unlike encoding/json, the
// conversion ignores struct tags and never fails.

package labrpc

import (
	"encoding/base64"
	"fmt"
	"math"
	"reflect"

	"lab/adapter/wire"
)

// Byte slices are cut to this length. Snapshots are long, and the judge doesn't read them.
const shownBytes = 24

// A viewer is a struct of the adapter, such as a command, that chooses its own JSON fields. It
// returns them as alternating names and values.
type viewer interface{ AdapterView() []interface{} }

func view(v reflect.Value) interface{} {
	switch v.Kind() {
	case reflect.Ptr, reflect.Interface:
		return view(v.Elem())
	case reflect.Bool:
		return v.Bool()
	case reflect.String:
		return v.String()
	case reflect.Int, reflect.Int8, reflect.Int16, reflect.Int32, reflect.Int64:
		return v.Int()
	case reflect.Uint, reflect.Uint8, reflect.Uint16, reflect.Uint32, reflect.Uint64:
		return v.Uint()
	case reflect.Float32, reflect.Float64:
		if math.IsNaN(v.Float()) || math.IsInf(v.Float(), 0) {
			return nil
		}
		return v.Float()
	case reflect.Slice, reflect.Array:
		return viewList(v)
	case reflect.Map:
		entries := wire.Body{}
		for each := v.MapRange(); each.Next(); {
			entries[fmt.Sprint(view(each.Key()))] = view(each.Value())
		}
		return entries
	case reflect.Struct:
		return viewStruct(v)
	}
	return nil
}

func viewList(v reflect.Value) interface{} {
	if v.Kind() == reflect.Slice && v.Type().Elem().Kind() == reflect.Uint8 {
		if v.Len() > shownBytes {
			return base64.StdEncoding.EncodeToString(v.Bytes()[:shownBytes]) + "..."
		}
		return base64.StdEncoding.EncodeToString(v.Bytes())
	}
	items := make([]interface{}, v.Len())
	for i := range items {
		items[i] = view(v.Index(i))
	}
	return items
}

// viewStruct lists the fields of an embedded struct among those of the outer struct, as Go does.
func viewStruct(v reflect.Value) wire.Body {
	if custom, ok := v.Interface().(viewer); ok {
		return wire.BodyOf(custom.AdapterView())
	}
	fields := wire.Body{}
	for i := 0; i < v.NumField(); i++ {
		field := v.Type().Field(i)
		if field.PkgPath != "" {
			continue // The field is not exported.
		}

		shown := view(v.Field(i))
		inner, isObject := shown.(wire.Body)
		isEmbeddedStruct := field.Anonymous && isObject && field.Type.Kind() != reflect.Interface
		if !isEmbeddedStruct {
			fields[field.Name] = shown
			continue
		}
		for name, value := range inner {
			if _, isShadowed := fields[name]; !isShadowed {
				fields[name] = value
			}
		}
	}
	return fields
}
