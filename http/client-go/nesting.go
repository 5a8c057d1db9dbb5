package parley

import "context"

// Go has no identity of goroutines, so the owner of a lock is whoever uses a context that derives from the lock's. Such
// a context has the innermost lock as its value for ownerKey, and each lock points to the next outer one.
type ownerKey struct{}

func innermostLock(ctx context.Context) *Lock {
	lock, _ := ctx.Value(ownerKey{}).(*Lock)
	return lock
}

// detach returns a context for background work, which outlives its caller and owns none of the caller's locks.
func detach(ctx context.Context) context.Context {
	return context.WithValue(context.WithoutCancel(ctx), ownerKey{}, (*Lock)(nil))
}

// owns reports whether ctx derives from the lock's context.
func (l *Lock) owns(ctx context.Context) bool {
	for each := innermostLock(ctx); each != nil; each = each.outer {
		if each == l {
			return true
		}
	}
	return false
}

// checkNesting refuses to wait for what cannot be granted until the caller has released its own locks.
func (c *Client) checkNesting(ctx context.Context, want lockRequest) error {
	permits := want.permits
	for held := innermostLock(ctx); held != nil; held = held.outer {
		if held.lease.client != c || held.name != want.name || held.ctx.Err() != nil {
			continue
		}
		permits += held.permits
		coexists := held.shared && want.shared || held.kind == semaphore && want.kind == semaphore && permits <= want.limit
		if !coexists {
			err := errorf("%w: it would wait for its own %s %q", ErrAlreadyHeld, held.kind.name, held.name)
			err.HeldAs = held.kind.name
			return err
		}
	}
	return nil
}
