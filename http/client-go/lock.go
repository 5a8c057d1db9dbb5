package parley

import (
	"context"
	"errors"
	"time"
)

// A Lock is a distributed lock or a share of a semaphore that this client holds, or the term of a singleton. The client
// renews it until it is unlocked or lost.
//
// A process that was paused can believe in a lock that has passed to another holder. So write with [FencedBy], or
// give the [Lock.Token] to whatever else the lock protects.
type Lock struct {
	lockRequest
	token int64
	lease *lease
	outer *Lock // the lock from whose context this one was acquired, or nil

	ctx      context.Context
	cancel   context.CancelCauseFunc
	stopping *stopCallbacks
	released chan struct{}

	// These are set before released is closed.
	lost       bool
	releaseErr error
}

// Lock waits in the lock's queue until it gets the lock or ctx ends. It keeps its place when a node fails, and waits
// through an outage. Leaving the queue can take five more seconds during an outage. ctx does not limit how long the lock
// is held.
//
// Locks are not reentrant. If ctx derives from the [Lock.Context] of a lock or term with the same name, Lock fails with
// [ErrAlreadyHeld] instead of waiting for itself.
//
// ttl is how long the lock outlives a holder that has died: 3 seconds to 24 hours, or 0 for 15 seconds.
func (c *Client) Lock(ctx context.Context, name string, ttl time.Duration) (*Lock, error) {
	return c.acquire(ctx, lockRequest{kind: plainLock, name: name}, ttl, true)
}

// TryLock is like [Client.Lock], but fails with [ErrLockHeld] instead of waiting for another holder, and gives up if no
// node responds within the client's timeout.
func (c *Client) TryLock(ctx context.Context, name string, ttl time.Duration) (*Lock, error) {
	return c.acquire(ctx, lockRequest{kind: plainLock, name: name}, ttl, false)
}

// SharedLock is like [Client.Lock], but admits other shared holders, as for readers. It waits for an exclusive holder,
// and behind any client that is already waiting.
func (c *Client) SharedLock(ctx context.Context, name string, ttl time.Duration) (*Lock, error) {
	return c.acquire(ctx, lockRequest{kind: plainLock, name: name, shared: true}, ttl, true)
}

// TrySharedLock is like [Client.SharedLock], but fails like [Client.TryLock] instead of waiting.
func (c *Client) TrySharedLock(ctx context.Context, name string, ttl time.Duration) (*Lock, error) {
	return c.acquire(ctx, lockRequest{kind: plainLock, name: name, shared: true}, ttl, false)
}

// Semaphore is like [Client.Lock], but takes some permits of a semaphore, usually one. The limit is the number of all
// its permits. It is at most 1,000, and must be the same for all clients.
func (c *Client) Semaphore(ctx context.Context, name string, limit, permits int, ttl time.Duration) (*Lock, error) {
	return c.acquire(ctx, lockRequest{kind: semaphore, name: name, permits: permits, limit: limit}, ttl, true)
}

// TrySemaphore is like [Client.Semaphore], but fails like [Client.TryLock] instead of waiting.
func (c *Client) TrySemaphore(ctx context.Context, name string, limit, permits int, ttl time.Duration) (*Lock, error) {
	return c.acquire(ctx, lockRequest{kind: semaphore, name: name, permits: permits, limit: limit}, ttl, false)
}

// Token returns the fencing token, which is greater than that of every earlier holder.
func (l *Lock) Token() int64 { return l.token }

// Context returns a context for the work that the lock protects. If the client cannot renew the lock, it cancels the
// context with the cause [ErrLockLost] a tenth of the TTL before the lock can expire. Unlock cancels it too.
func (l *Lock) Context() context.Context { return l.ctx }

// OnStop registers what stops the work of a term or lock. The callbacks run once, the last one first, when the work's
// context has ended. They have one TTL, during which the client keeps the lock unless it is lost. If they have already
// begun, OnStop calls stop itself. A panic is logged.
func (l *Lock) OnStop(stop func()) { l.stopping.add(stop) }

// Unlock runs the callbacks of [Lock.OnStop] and releases the lock, or resigns from the term. It does nothing if the
// lock is lost or unlocked already. ctx limits only the wait for the result. After an error, the lock ends with its TTL
// at the latest.
func (l *Lock) Unlock(ctx context.Context) error {
	mayBeCallback := l.stopping.areRunning()
	l.cancel(ErrClosed)
	if mayBeCallback {
		return nil // The release follows the callbacks, so a callback would wait for itself.
	}
	if l.owns(ctx) {
		ctx = context.WithoutCancel(ctx) // Unlock has just ended this context. The release has its own time limits.
	}
	select {
	case <-l.released:
		return l.releaseErr
	case <-ctx.Done():
		return &Error{cause: context.Cause(ctx), inDoubt: true}
	}
}

func (l *Lock) fence() string { return l.kind.fence(l.name, l.token) }

// hold renews the lock until it is lost, or releases it when its context has ended and its work has stopped.
func (l *Lock) hold() {
	defer close(l.released)
	lease := l.lease
	renewing, stopRenewing := context.WithCancelCause(context.Background())
	context.AfterFunc(l.ctx, func() {
		l.stopping.await(lease.ttl)
		stopRenewing(ErrClosed)
	})
	lose := func() {
		stopRenewing(ErrLockLost)
		l.cancel(ErrLockLost)
	}
	// A timer of its own declares the loss, so that no renewal can delay it.
	safeFor := func() time.Duration { return lease.ttl*9/10 - time.Since(lease.renewed) }
	expiry := time.AfterFunc(safeFor(), lose)
	defer expiry.Stop()
	for sleep(renewing, max(lease.ttl/4-time.Since(lease.renewed), roundSpacing)) {
		// Any other failure may pass, as when the token has expired and its file is about to be replaced.
		if err := lease.renew(renewing, l.fence()); err == nil {
			expiry.Reset(safeFor())
		} else if errors.Is(err, ErrLockLost) {
			lose()
		}
	}
	if l.lost = context.Cause(renewing) == ErrLockLost; l.lost {
		l.cancel(ErrLockLost) // The timer may not have got that far yet.
		// The lease is left to expire, because the holder needs the remaining time to stop its work.
		lease.client.log.Warn("parley: lost a lock", "lock", l.kind.fencePrefix+l.name)
	} else {
		l.releaseErr = lease.revoke()
	}
}
