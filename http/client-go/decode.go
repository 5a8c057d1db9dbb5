package parley

import (
	"bytes"
	"cmp"
	"encoding"
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"reflect"
	"strconv"
	"strings"
	"time"
)

// parseValues reads a JSON object, and keeps the digits of its numbers.
func parseValues(body []byte) (values map[string]any, err error) {
	decoder := json.NewDecoder(bytes.NewReader(body))
	decoder.UseNumber()
	if decoder.Decode(&values) != nil || values == nil {
		return nil, errors.New("the values are not a JSON object")
	}
	return values, nil
}

// A section holds the values at and below one name, by the rest of their names: "", ".pool" or "[0].host".
type section map[string]setting

// A setting is a value with the position of its layer, which decides between the spellings of a field's name.
type setting struct {
	value any
	rank  int
}

// decode fills the target, which is a pointer, from values by dotted name. Its errors name a setting, but never quote a
// value. encoding/json would not do, because it cannot read "20" as a number or max-size as MaxSize.
func decode(values map[string]any, ranks map[string]int, target any) error {
	root := section{"": {value: map[string]any{}}}
	for name, value := range values {
		root["."+name] = setting{value, ranks[name]}
	}
	return root.decode("", reflect.ValueOf(target).Elem())
}

func (s section) decode(name string, into reflect.Value) error {
	switch kind := into.Kind(); {
	case kind == reflect.Pointer:
		if s.isEmpty() {
			return nil
		}
		into.Set(reflect.New(into.Type().Elem()))
		return s.decode(name, into.Elem())
	case kind == reflect.Interface && into.NumMethod() == 0:
		return s.decodeAny(name, into)
	case !isFlat(into.Type()):
		members, ok := s.members(kind == reflect.Slice)
		if !ok {
			return mismatch(name, into)
		}
		switch kind {
		case reflect.Struct:
			return members.decodeStruct(name, into)
		case reflect.Map:
			return members.decodeMap(name, into)
		}
		return members.decodeSlice(name, into)
	case s.isEmpty():
		return missing(name)
	case !decodeScalar(s[""].value, into):
		return mismatch(name, into)
	}
	return nil
}

func (s section) isEmpty() bool {
	own, ok := s[""]
	return len(s) == 0 || len(s) == 1 && ok && own.value == nil
}

// members spells out the section's own value, which must be a list or an object unless the section has other members.
func (s section) members(isList bool) (members section, ok bool) {
	members = maps.Clone(s)
	delete(members, "")
	switch value := s[""].value.(type) {
	case nil:
		return members, true
	case []any:
		for i, element := range value {
			members[fmt.Sprintf("[%d]", i)] = setting{element, s[""].rank}
		}
		return members, isList
	case map[string]any:
		for key, member := range value {
			members["."+key] = setting{member, s[""].rank}
		}
		return members, !isList
	}
	return members, len(members) > 0 || s[""].value == "" // A properties file has no other way to write an empty list.
}

// cut splits ".db.pool" into "db" and ".pool", and "[0].host" into "0" and ".host".
func cut(name string) (first, rest string) {
	first = name[1:]
	if end := strings.IndexAny(first, ".["); end >= 0 {
		first, rest = first[:end], first[end:]
	}
	if name[0] == '[' {
		first = strings.TrimSuffix(first, "]")
	}
	return first, rest
}

// split groups members by the first part of their names.
func (s section) split() map[string]section {
	groups := map[string]section{}
	for name, value := range s {
		first, rest := cut(name)
		if groups[first] == nil {
			groups[first] = section{}
		}
		groups[first][rest] = value
	}
	return groups
}

// fold makes max-size, max_size and MaxSize equal.
func fold(name string) string {
	return strings.ToLower(strings.ReplaceAll(strings.ReplaceAll(name, "-", ""), "_", ""))
}

// hasRivalSpellings reports whether two names, or two of their sections, could belong to the same field.
func hasRivalSpellings(values map[string]any) bool {
	spellings := map[string]string{}
	for name := range values {
		for end := len(name); end > 0; end = strings.LastIndexAny(name[:end], ".[") {
			folded := fold(name[:end])
			if other, ok := spellings[folded]; ok && other != name[:end] {
				return true
			}
			spellings[folded] = name[:end]
		}
	}
	return false
}

func (s section) decodeStruct(name string, into reflect.Value) error {
	for i := range into.NumField() {
		field := into.Type().Field(i)
		tag, option, _ := strings.Cut(field.Tag.Get("parley"), ",")
		if field.Anonymous && tag == "" && field.Type.Kind() == reflect.Struct {
			if err := s.decodeStruct(name, into.Field(i)); err != nil {
				return err
			}
			continue
		}
		if !field.IsExported() || tag == "-" {
			continue
		}
		if option != "" && option != "optional" {
			return fmt.Errorf("the tag of the field %s has the option %q, but the only one is optional", field.Name, option)
		}
		key := cmp.Or(tag, strings.ToLower(field.Name))
		members, err := s.find(name, key)
		if err != nil {
			return err
		}
		if members.isEmpty() && option == "optional" {
			continue
		}
		if err := members.decode(name+"."+key, into.Field(i)); err != nil {
			return err
		}
	}
	return nil
}

// find returns the members at and below a dotted name, in all its spellings.
func (s section) find(name, dotted string) (section, error) {
	key, below, isDeeper := strings.Cut(dotted, ".")
	groups := s.split()
	maps.DeleteFunc(groups, func(spelling string, _ section) bool { return fold(spelling) != fold(key) })
	dropOverridden(groups)
	merged := section{}
	for _, group := range groups {
		for rest, value := range group {
			if other, ok := merged[rest]; ok && fmt.Sprint(other.value) != fmt.Sprint(value.value) {
				return nil, fmt.Errorf("%s has different values under two spellings", (name + "." + key + rest)[1:])
			}
			merged[rest] = value
		}
	}
	if isDeeper {
		members, _ := merged.members(false)
		return members.find(name+"."+key, below)
	}
	return merged, nil
}

// dropOverridden removes the values that a stronger layer sets under another spelling. A list is replaced as a whole.
func dropOverridden(spellings map[string]section) {
	for spelling, stronger := range spellings {
		for other, weaker := range spellings {
			if other != spelling {
				maps.DeleteFunc(weaker, stronger.overrides())
			}
		}
	}
}

func (s section) overrides() func(name string, other setting) bool {
	lists := map[string]int{}
	for name, each := range s {
		if list, index, isElement := strings.Cut(name, "["); !isElement || strings.HasPrefix(index, "0]") {
			lists[list] = each.rank
		}
	}
	return func(name string, other setting) bool {
		list, _, _ := strings.Cut(name, "[")
		return max(s[name].rank, lists[list]) > other.rank
	}
}

func (s section) decodeMap(name string, into reflect.Value) error {
	if into.Type().Key().Kind() != reflect.String {
		return mismatch(name, into)
	}
	groups := s.split()
	if isFlat(into.Type().Elem()) { // The keys keep their dots, as in a map of log levels.
		clear(groups)
		for key, value := range s {
			if first, rest := cut(key); rest == "" {
				groups[first] = section{"": value}
			} else {
				groups[strings.TrimPrefix(key, ".")] = section{"": value}
			}
		}
	}
	into.Set(reflect.MakeMap(into.Type()))
	for key, group := range groups {
		element := reflect.New(into.Type().Elem()).Elem()
		if err := group.decode(name+"."+key, element); err != nil {
			return err
		}
		into.SetMapIndex(reflect.ValueOf(key).Convert(into.Type().Key()), element)
	}
	return nil
}

// isFlat reports whether a type is filled from a single value.
func isFlat(t reflect.Type) bool {
	if t.Kind() == reflect.Pointer {
		return isFlat(t.Elem())
	}
	return reflect.PointerTo(t).Implements(reflect.TypeFor[encoding.TextUnmarshaler]()) ||
		t.Kind() != reflect.Struct && t.Kind() != reflect.Map && t.Kind() != reflect.Slice
}

func (s section) decodeSlice(name string, into reflect.Value) error {
	groups := s.split()
	into.Set(reflect.MakeSlice(into.Type(), len(groups), len(groups)))
	for i := range len(groups) {
		element := fmt.Sprintf("%s[%d]", name, i)
		group, ok := groups[strconv.Itoa(i)]
		if !ok {
			return missing(element)
		}
		if err := group.decode(element, into.Index(i)); err != nil {
			return err
		}
	}
	return nil
}

// decodeAny stores a single value as it is, and several as a map by dotted name.
func (s section) decodeAny(name string, into reflect.Value) error {
	if s.isEmpty() {
		return nil
	}
	if value := s[""].value; len(s) == 1 && value != nil {
		into.Set(reflect.ValueOf(value))
		return nil
	}
	var members map[string]any
	err := s.decode(name, reflect.ValueOf(&members).Elem())
	into.Set(reflect.ValueOf(members))
	return err
}

// decodeScalar reads a string like the number or boolean that it spells, because properties files have only strings.
func decodeScalar(value any, into reflect.Value) bool {
	switch value.(type) {
	case string, json.Number, bool:
	default:
		return false
	}
	text := fmt.Sprint(value)
	var err error
	switch target := into.Addr().Interface().(type) {
	case encoding.TextUnmarshaler:
		return target.UnmarshalText([]byte(text)) == nil
	case *time.Duration:
		*target, err = time.ParseDuration(text)
		return err == nil
	}
	switch {
	case into.Kind() == reflect.String:
		into.SetString(text)
	case into.Kind() == reflect.Bool:
		var b bool
		b, err = strconv.ParseBool(strings.ToLower(text))
		into.SetBool(b)
	case into.CanInt():
		var n int64
		n, err = strconv.ParseInt(trimFraction(text), 10, into.Type().Bits())
		into.SetInt(n)
	case into.CanUint():
		var n uint64
		n, err = strconv.ParseUint(trimFraction(text), 10, into.Type().Bits())
		into.SetUint(n)
	case into.CanFloat():
		var f float64
		f, err = strconv.ParseFloat(text, into.Type().Bits())
		into.SetFloat(f)
	default:
		return false
	}
	return err == nil
}

// trimFraction turns 20.0 into 20, and leaves 20.5 as it is.
func trimFraction(number string) string {
	if whole, fraction, _ := strings.Cut(number, "."); strings.Trim(fraction, "0") == "" {
		return whole
	}
	return number
}

func missing(name string) error { return fmt.Errorf("%s is missing", describe(name)) }

func mismatch(name string, into reflect.Value) error {
	return fmt.Errorf("%s is not a valid %s", describe(name), cmp.Or(into.Type().Name(), into.Kind().String()))
}

func describe(name string) string { return cmp.Or(strings.TrimPrefix(name, "."), "the configuration") }
