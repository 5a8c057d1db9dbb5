package parley

import (
	"encoding/json"
	"strings"
	"sync"
)

// A FakeBinding lets a program's unit tests run without a node. Give its Binding to the code under test.
type FakeBinding[T any] struct {
	*Binding[T]
	apply func(T) error
	mu    sync.Mutex // makes the calls of apply take turns
}

// NewFakeBinding decodes, validates and applies the values as [Bind] does. They may be nested, or have names like
// db.pool or db/pool.
func NewFakeBinding[T any](app App[T], values map[string]any) (*FakeBinding[T], error) {
	f := &FakeBinding[T]{Binding: &Binding[T]{cancel: func() {}, closed: make(chan struct{})}, apply: app.Apply}
	close(f.closed)
	if err := f.Set(values); err != nil {
		return nil, err
	}
	return f, nil
}

// Set replaces all values. If the program rejects them, Set fails with [ErrRejected], and the previous value stays.
func (f *FakeBinding[T]) Set(values map[string]any) error {
	body, err := json.Marshal(values)
	if err != nil {
		return &Error{cause: err}
	}
	tree, _ := parseValues(body) // fails only for a nil map, which has no values
	f.mu.Lock()
	defer f.mu.Unlock()
	value := new(T)
	if err = decode(flatten("", tree, map[string]any{}), nil, value); err == nil {
		err = validate(value)
	}
	if err == nil && f.apply != nil {
		err = recovering(func() error { return f.apply(*value) })
	}
	if err != nil {
		return errorf("%w: %w", ErrRejected, err)
	}
	f.value.Store(value)
	return nil
}

// flatten gives each member of an object a dotted name, as a node does.
func flatten(prefix string, tree, flat map[string]any) map[string]any {
	for key, value := range tree {
		if prefix == "" {
			key = strings.ReplaceAll(key, "/", ".")
		}
		if members, ok := value.(map[string]any); ok && len(members) > 0 {
			flatten(prefix+key+".", members, flat)
		} else {
			flat[prefix+key] = value
		}
	}
	return flat
}
