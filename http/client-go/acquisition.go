package parley

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"net/http"
	"os"
	"strings"
	"time"
)

const roundSpacing = 200 * time.Millisecond // prevents a busy loop if the rounds of a wait end at once

// oldNameRule is how a node of version 1.5 refuses a name that later versions accept.
const oldNameRule = "letters, digits, dots, dashes and underscores"

// errClaimEnded means that a place in the queue, or a grant that the caller has not seen yet, no longer exists.
var errClaimEnded = errors.New("the claim has ended")

// An acquisition gets a lock. Its first request also creates the lease, so a free lock takes one round trip. A place in
// the queue belongs to that lease, so the client can wait in short rounds that any node can serve, and renew the lease
// between them.
type acquisition struct {
	lockRequest
	waits bool
	lease *lease // has no id until a node has responded to the first request
	token int64  // 0 until the grant

	firstKey string // the idempotency key of the first request
	inDoubt  bool   // the first request may have been applied
}

func (c *Client) acquire(ctx context.Context, want lockRequest, ttl time.Duration, waits bool) (*Lock, error) {
	ttl, err := checkTTL(ttl)
	if err = cmp.Or(err, want.check()); err == nil && waits {
		err = c.checkNesting(ctx, want)
	}
	if err != nil {
		return nil, err
	}
	task, end := c.begin(context.WithoutCancel(ctx))
	for {
		lease := &lease{client: c, ttl: ttl, renewed: time.Now()}
		a := &acquisition{lockRequest: want, waits: waits, lease: lease, firstKey: randomID()}
		if err = a.await(ctx); err == nil {
			return a.startHolding(task, end), nil
		}
		a.abandon()
		if err != errClaimEnded {
			end()
			return nil, err
		}
		sleep(ctx, roundSpacing) // The lease expired during an outage, so the client joins the queue again.
	}
}

func (a *acquisition) startHolding(task context.Context, end func()) *Lock {
	l := &Lock{
		lockRequest: a.lockRequest,
		token:       a.token,
		lease:       a.lease,
		outer:       innermostLock(task),
		stopping:    &stopCallbacks{log: a.lease.client.log.With(a.kind.name, a.name), done: make(chan struct{})},
		released:    make(chan struct{}),
	}
	l.ctx, l.cancel = context.WithCancelCause(context.WithValue(task, ownerKey{}, l))
	go func() {
		defer end()
		l.hold()
	}()
	return l
}

func (a *acquisition) await(ctx context.Context) error {
	var held *Error // the last response, unless an outage has followed it
	for warned := false; ; {
		began, wasQueued := time.Now(), a.lease.id != ""
		err := a.step(ctx)
		switch {
		case err == nil || !a.waits:
			return err
		case errors.Is(err, ErrLockHeld):
			errors.As(err, &held)
			warned = false
		case ctx.Err() != nil && held != nil:
			held.cause = fmt.Errorf("%w: %w", held.cause, context.Cause(ctx))
			return held
		case ctx.Err() != nil || !errors.Is(err, context.DeadlineExceeded):
			return err
		case !warned:
			a.lease.client.log.Warn("parley: still waiting for a node", a.kind.name, a.name, "error", err)
			held, warned = nil, true
		}
		if wasQueued || a.lease.id == "" {
			sleep(ctx, roundSpacing-time.Since(began))
		}
	}
}

// step fails with ErrLockHeld if the lock has not been granted by the end of one round.
func (a *acquisition) step(ctx context.Context) (err error) {
	switch {
	case a.lease.id == "":
		err = a.claimFirst(ctx)
	case a.token == 0:
		if err = a.renewIfOlder(ctx, roundSpacing, ""); err == nil {
			err = a.claimAgain(ctx)
		}
	}
	if leaseHasEnded(err) {
		return errClaimEnded
	} else if err != nil {
		return err
	}
	// The grant may be much older than its response, and then only a renewal tells how long it lasts.
	return a.renewIfOlder(ctx, a.lease.ttl/4, a.kind.fence(a.name, a.token))
}

func (a *acquisition) renewIfOlder(ctx context.Context, age time.Duration, fence string) error {
	if time.Since(a.lease.renewed) < age {
		return nil
	}
	err := a.lease.renew(ctx, fence)
	if errors.Is(err, ErrLockLost) {
		return errClaimEnded
	}
	return err
}

// claimFirst does not wait, so that even the shortest wait can tell a held lock from an outage.
func (a *acquisition) claimFirst(ctx context.Context) error {
	res, err := a.lease.client.call(ctx, a.request(0))
	var failure *Error
	if !errors.As(err, &failure) {
		return a.read(res)
	}
	// The doubt is not the caller's, who does not hold the lock either way.
	a.inDoubt, failure.inDoubt = (a.inDoubt || failure.inDoubt) && !failure.settlesDoubt(), false
	if failure.Type == "malformed-path" && strings.Contains(failure.Error(), oldNameRule) {
		failure.cause = fmt.Errorf("%w The node is too old for a name like %q", failure.cause, a.name)
	}
	return failure
}

func (a *acquisition) claimAgain(ctx context.Context) error {
	round := max(time.Second, min(a.lease.ttl/4, 10*time.Second)).Truncate(time.Second)
	// The round must end in time to renew the lease, even if the node is silent or ignores the preference.
	ctx, cancel := context.WithTimeout(ctx, round+a.lease.ttl/3)
	defer cancel()
	res, err := a.lease.client.call(ctx, a.request(round))
	if err != nil {
		return err
	}
	return a.read(res)
}

// request is safe to repeat, because it has either the idempotency key or the lease.
func (a *acquisition) request(round time.Duration) request {
	req := newRequest(http.MethodPost, a.path())
	fields := a.fields(a.lease.client.name)
	if a.lease.id == "" {
		fields["ttl"] = milliseconds(a.lease.ttl)
		req.header.Set(idempotencyKey, a.firstKey)
	} else {
		fields["lease"] = a.lease.id
	}
	if a.waits {
		fields["wait"] = "5m" // the most that a node accepts
		req.header.Set("Prefer", fmt.Sprintf("respond-async, wait=%.0f", round.Seconds()))
	}
	// A process holds its name, and its own program is exempt if it shows the process's fence.
	if token := os.Getenv("PARLEY_TOKEN"); token != "" && os.Getenv("PARLEY_PROCESS") == a.name {
		req.header.Set(fenceHeader, "process/"+escapeName(a.name)+":"+token)
	}
	req.body, _ = encodeValue(fields) // cannot fail for strings and integers
	req.hold = round
	return req
}

func (a *acquisition) read(res *response) error {
	var body struct {
		Token  int64
		Lease  string
		HeldAs string `json:"held_as"`
	}
	queued := res.status == http.StatusAccepted
	if res.decode(&body) != nil || body.Lease == "" || !queued && body.Token == 0 {
		return &Error{cause: errNotParley}
	}
	a.lease.id = body.Lease
	if !queued {
		a.token = body.Token
		return nil
	}
	if body.HeldAs == "" {
		return &Error{cause: ErrLockHeld}
	}
	return &Error{HeldAs: body.HeldAs, cause: fmt.Errorf("%w (held as %s)", ErrLockHeld, body.HeldAs)}
}

// abandon gives up the place in the queue or the grant, which would block the others until the lease expires.
func (a *acquisition) abandon() {
	ctx, cancel := a.lease.client.cleanupContext()
	defer cancel()
	if a.lease.id == "" && a.inDoubt { // Only the response to the first request names the lease.
		if res, err := a.lease.client.cluster.send(ctx, a.request(0)); err == nil {
			_ = a.read(res)
		}
	}
	if a.lease.id != "" {
		_ = a.lease.revokeWithin(ctx) // After a failure, the claim ends with its TTL.
	}
}
