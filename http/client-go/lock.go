package parley

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"net/http"
	"time"
)

const (
	defaultLockTTL = 15 * time.Second
	roundSpacing   = 200 * time.Millisecond // prevents a busy loop if the rounds of a wait end at once
)

// A lockKind has the names in which the requests for a lock and for an election differ.
type lockKind struct {
	route, fencePrefix string
	ownerFields        []string
}

var (
	plainLock = lockKind{"/v1/locks/", "", []string{"owner"}}
	election  = lockKind{"/v1/elections/", "election/", []string{"candidate", "value"}}
)

// A Lock is a distributed lock that this client holds, or the term of a singleton. The client renews it until it is
// unlocked or lost.
//
// A process that was paused can believe in a lock that has passed to another holder. So write with [FencedBy], or
// give the [Lock.Token] to whatever else the lock protects.
type Lock struct {
	kind  lockKind
	name  string
	token int64
	lease *lease

	ctx        context.Context
	cancel     context.CancelCauseFunc
	released   chan struct{}
	releaseErr error // set before released is closed
}

// Lock waits in the lock's queue until it gets the lock or ctx ends. It keeps its place when a node fails, and gives up
// if no node responds within the client's timeout. Leaving the queue can take five more seconds during an outage. ctx
// does not limit how long the lock is held.
//
// ttl is how long the lock outlives a holder that has died: 3 seconds to 24 hours, or 0 for 15 seconds.
func (c *Client) Lock(ctx context.Context, name string, ttl time.Duration) (*Lock, error) {
	return c.lock(ctx, plainLock, name, ttl, true)
}

// TryLock is like [Client.Lock], but fails with [ErrLockHeld] instead of waiting for another holder.
func (c *Client) TryLock(ctx context.Context, name string, ttl time.Duration) (*Lock, error) {
	return c.lock(ctx, plainLock, name, ttl, false)
}

// Token returns the fencing token, which is greater than that of every earlier holder.
func (l *Lock) Token() int64 { return l.token }

// Context returns a context for the work that the lock protects. If the client cannot renew the lock, it cancels the
// context with the cause [ErrLockLost] a tenth of the TTL before the lock can expire. Unlock cancels it too.
func (l *Lock) Context() context.Context { return l.ctx }

// Unlock releases the lock, and does nothing if it is lost or unlocked already. ctx limits only the wait for the
// result. After an error, the lock ends with its TTL at the latest.
func (l *Lock) Unlock(ctx context.Context) error {
	l.cancel(ErrClosed)
	select {
	case <-l.released:
		return l.releaseErr
	case <-ctx.Done():
		return &Error{cause: context.Cause(ctx), inDoubt: true}
	}
}

func (l *Lock) fence() string { return fmt.Sprintf("%s%s:%d", l.kind.fencePrefix, l.name, l.token) }

func checkTTL(ttl time.Duration) (time.Duration, error) {
	ttl = cmp.Or(ttl, defaultLockTTL)
	if ttl < 3*time.Second || ttl > 24*time.Hour {
		return 0, errorf("the TTL must be between 3 seconds and 24 hours, not %v", ttl)
	}
	return ttl, nil
}

func (c *Client) lock(ctx context.Context, kind lockKind, name string, ttl time.Duration, waits bool) (*Lock, error) {
	ttl, err := checkTTL(ttl)
	if err != nil {
		return nil, err
	}
	task, end := c.begin(context.WithoutCancel(ctx))
	for {
		lease, err := c.grantLease(ctx, ttl)
		if err != nil {
			end()
			return nil, err
		}
		l := &Lock{kind: kind, name: name, lease: lease, released: make(chan struct{})}
		if err = l.acquire(ctx, waits); err == nil {
			l.ctx, l.cancel = context.WithCancelCause(task)
			go func() {
				defer end()
				l.hold()
			}()
			return l, nil
		}
		// An abandoned place in the queue would get the lock, and block the others until its lease expires.
		_ = lease.revoke()
		if !errors.Is(err, ErrLockLost) {
			end()
			return nil, err
		}
		sleep(ctx, roundSpacing) // The lease expired during an outage, so the client joins the queue again.
	}
}

// acquire waits for the lock. The place in the queue belongs to the lease, so the client can wait in short rounds that
// any node can serve, and renew the lease between them.
func (l *Lock) acquire(ctx context.Context, waits bool) error {
	// The first round does not wait, so that even the shortest wait can tell a held lock from an outage.
	err := l.claim(ctx, waits, 0)
	for waits && errors.Is(err, ErrLockHeld) {
		sleep(ctx, roundSpacing-time.Since(l.lease.renewed))
		if err = l.lease.renew(ctx, ""); err == nil {
			err = l.claim(ctx, waits, max(time.Second, min(l.lease.ttl/4, 10*time.Second)).Truncate(time.Second))
		}
		if err != nil && ctx.Err() != nil {
			return errorf("%w: %w", ErrLockHeld, context.Cause(ctx))
		}
	}
	if err != nil {
		return err
	}
	// The grant may be much older than its response, so only a renewal tells how long it lasts.
	return l.lease.renew(ctx, l.fence())
}

// claim asks for the lock, which is safe to repeat with the same lease. It fails with ErrLockHeld if the lock has not
// been granted by the end of the round.
func (l *Lock) claim(ctx context.Context, waits bool, round time.Duration) error {
	c := l.lease.client
	req := newRequest(http.MethodPost, l.kind.route+escape(l.name))
	fields := map[string]string{"lease": l.lease.id}
	for _, field := range l.kind.ownerFields {
		fields[field] = c.name
	}
	roundCtx := ctx
	if waits {
		fields["wait"] = "5m" // the most that a node accepts
		req.header.Set("Prefer", fmt.Sprintf("respond-async, wait=%.0f", round.Seconds()))
		// The round must end in time to renew the lease, even if the node is silent or ignores the preference.
		var cancel context.CancelFunc
		roundCtx, cancel = context.WithTimeout(ctx, round+l.lease.ttl/3)
		defer cancel()
	}
	req.body, req.hold = jsonObject(fields), round
	res, err := c.call(roundCtx, req)
	switch {
	case waits && errors.Is(err, context.DeadlineExceeded) && ctx.Err() == nil:
		return ErrLockHeld // If this is an outage, the next renewal says so.
	case err != nil:
		return err
	case res.status == http.StatusAccepted:
		return ErrLockHeld
	}
	var grant struct{ Token int64 }
	err = res.decode(&grant)
	l.token = grant.Token
	return err
}

// hold renews the lock until it is lost, or releases it when its context ends.
func (l *Lock) hold() {
	defer close(l.released)
	lease := l.lease
	// A timer of its own declares the loss, so that no renewal can delay it.
	safeFor := func() time.Duration { return lease.ttl*9/10 - time.Since(lease.renewed) }
	expiry := time.AfterFunc(safeFor(), func() { l.cancel(ErrLockLost) })
	defer expiry.Stop()
	for sleep(l.ctx, max(lease.ttl/4-time.Since(lease.renewed), roundSpacing)) {
		// Any other failure may pass, as when the token has expired and its file is about to be replaced.
		if err := lease.renew(l.ctx, l.fence()); err == nil {
			expiry.Reset(safeFor())
		} else if errors.Is(err, ErrLockLost) {
			l.cancel(ErrLockLost)
		}
	}
	if context.Cause(l.ctx) == ErrLockLost {
		// The lease is left to expire, because the holder needs the remaining time to stop its work.
		lease.client.log.Warn("parley: lost a lock", "lock", l.kind.fencePrefix+l.name)
	} else {
		l.releaseErr = lease.revoke()
	}
}
