package parley

import (
	"bytes"
	"context"
	"errors"
	"math/rand/v2"
	"net/http"
	"time"
)

const (
	conflictPauseMin = 4 * time.Millisecond
	conflictPauseMax = 250 * time.Millisecond
)

// Update replaces the value of a key with the result of change, and returns the new entry. The key keeps its lease and
// its content type. If the key is missing, change gets nil and false. If change fails, Update writes nothing and returns
// that error.
//
// If another client changes the key first, Update reads it and calls change again, so change should have no other
// effects. It fails with [ErrConflict] if that goes on for the client's timeout, and otherwise like [Client.Put]. It
// never starts over after [ErrUnknownOutcome].
func (c *Client) Update(
	ctx context.Context, key string, change func(value []byte, exists bool) ([]byte, error), fences ...Condition,
) (Entry, error) {
	if change == nil {
		return Entry{}, errNilFunction()
	}
	if err := checkFences("Update", fences); err != nil {
		return Entry{}, err
	}
	// The deadline only prevents another attempt. Cutting a write short would make its outcome unknown.
	deadline := time.Now().Add(c.timeout)
	for pause := conflictPauseMin; ; pause = min(2*pause, conflictPauseMax) {
		current, header, err := c.get(ctx, key)
		if err != nil && !errors.Is(err, ErrNotFound) {
			return Entry{}, err
		}
		value, err := change(current.Value, err == nil)
		if err != nil {
			return Entry{}, err
		}
		req := keyRequest(http.MethodPut, key)
		req.body = bytes.Clone(value)
		if lease := header.Get("Parley-Lease"); lease != "" {
			req.query.Set("lease", lease)
		}
		if contentType := header.Get("Content-Type"); contentType != "" {
			req.header.Set("Content-Type", contentType)
		}
		revision, err := c.writeKey(ctx, req, append([]Condition{IfRevision(current.Revision)}, fences...))
		switch {
		case err == nil:
			return Entry{Key: key, Value: value, Revision: revision}, nil
		case errors.Is(err, ErrUnknownOutcome), !errors.Is(err, ErrConflict) && !leaseHasEnded(err):
			return Entry{}, err
		case time.Now().After(deadline):
			return Entry{}, errorf("%w: other clients kept changing %s for %v", ErrConflict, key, c.timeout)
		case !sleep(ctx, rand.N(pause)):
			return Entry{}, errorf("%w: %w", ErrConflict, context.Cause(ctx))
		}
	}
}
