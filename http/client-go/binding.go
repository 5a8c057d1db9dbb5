package parley

import (
	"cmp"
	"context"
	"errors"
	"strings"
	"sync/atomic"
)

// App describes the configuration of an application, and what the program does with it. T is usually a struct. If it
// has a method Validate() error, that method can reject a value before Apply sees it.
//
// The client masks anything in the errors of these callbacks that looks like a value of the configuration, and
// treats a panic as an error.
type App[T any] struct {
	Name     string
	Profiles []string // later ones win; the default is the profile "default"

	// Apply puts a value into use, or rejects it by returning an error. It gets the first value before Bind returns,
	// and each different one later, one at a time. After an error, it gets the stable value again. Optional.
	Apply func(T) error

	// HealthCheck runs every two seconds while the program has the value of an unfinished roll-out, and has five
	// seconds to return. Three failures in a row reject the value, and the stable one is applied again. Optional.
	HealthCheck func(context.Context, T) error

	// CacheFile keeps the last stable value, with its secrets in plain text. The program starts with that value if no
	// node responds within five seconds, or if it rejects the current one. Optional.
	CacheFile string
}

// A Binding keeps a value up to date with the configuration of an application. Its methods are safe for concurrent use.
type Binding[T any] struct {
	value  atomic.Pointer[T]
	cancel context.CancelFunc
	closed chan struct{}
	ending atomic.Pointer[ending]
}

// Bind reads the configuration of an application with its secrets, and follows its changes. It reports on each change,
// so that the roll-out of a value that the program rejects stops at the first instances.
//
// Bind fails with [ErrRejected] if the program rejects the stable value and no cache can replace it. ctx limits
// only the start, and the binding lasts until it or the client is closed.
//
// # Types
//
// The setting db.max-size fills the field MaxSize of the field DB: letter case, dashes and underscores do not matter.
// If layers spell a field's name differently, the stronger layer wins.
// The tag `parley:"name"` renames a field, and `parley:"-"` skips it. Every field needs a value unless it is a pointer,
// slice, map or interface, or has the tag `parley:",optional"`. Settings without a field are ignored.
//
// A string fills the number, bool, [time.Duration] or [encoding.TextUnmarshaler] that it spells. Integers are never
// rounded. A map[string]any gets the values by dotted name, with numbers as [encoding/json.Number].
func Bind[T any](ctx context.Context, c *Client, app App[T]) (*Binding[T], error) {
	task, end := c.begin(detach(ctx))
	task, cancel := context.WithCancel(task)
	b := &Binding[T]{cancel: cancel, closed: make(chan struct{})}
	profiles := strings.Join(app.Profiles, ",")
	f := &follower[T]{
		app:    app,
		value:  &b.value,
		poller: newPoller(c.cluster, app.Name, app.Profiles),
		cache:  cache{path: app.CacheFile, subject: app.Name + "/" + profiles},
		log:    c.log.With("application", app.Name, "profiles", profiles),
	}
	startCtx, endStart := c.begin(ctx)
	defer endStart()
	if err := f.start(startCtx, c.timeout); err != nil {
		f.leave(ending{orderly: errors.Is(ctx.Err(), context.Canceled)})
		end()
		return nil, err
	}
	go func() {
		defer close(b.closed)
		defer end()
		f.follow(task)
		f.leave(*cmp.Or(b.ending.Load(), c.ending.Load(), &ending{}))
	}()
	return b, nil
}

// Get returns the newest value that the program has accepted. Callers share its maps and slices, and must not change
// them.
func (b *Binding[T]) Get() T { return *b.value.Load() }

// Close ends the updates, and tells the cluster that this instance leaves, as [Client.Close] does. If a program ends
// during a roll-out without closing its binding or client, its next start counts as a rejection. Close fails only if a
// callback is still running after ten seconds.
func (b *Binding[T]) Close() error {
	b.ending.CompareAndSwap(nil, ending{}.unlessPanicking())
	b.cancel()
	return awaitClosed(b.closed, closeTimeout)
}
