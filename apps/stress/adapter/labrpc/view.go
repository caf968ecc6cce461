// Shows any Go value as JSON for the judge. Unlike encoding/json, it ignores tags and never fails.

package labrpc

import (
	"encoding/base64"
	"fmt"
	"math"
	"reflect"

	"lab/adapter/wire"
)

// Snapshots are long, and the judge doesn't read them.
const shownBytes = 24

// Only the adapter's own commands choose how they look.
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

// The fields of an embedded struct appear as the outer one's, as they do in Go.
func viewStruct(v reflect.Value) wire.Body {
	if own, ok := v.Interface().(viewer); ok {
		return wire.BodyOf(own.AdapterView())
	}
	fields := wire.Body{}
	for i := 0; i < v.NumField(); i++ {
		field := v.Type().Field(i)
		if field.PkgPath != "" {
			continue
		}
		shown := view(v.Field(i))
		inner, isObject := shown.(wire.Body)
		if !field.Anonymous || !isObject || field.Type.Kind() == reflect.Interface {
			fields[field.Name] = shown
			continue
		}
		for name, value := range inner {
			if _, hidden := fields[name]; !hidden {
				fields[name] = value
			}
		}
	}
	return fields
}
