package parley

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"log/slog"
	"reflect"
	"strings"
	"sync/atomic"
	"time"
)

const (
	cacheAfter      = 5 * time.Second        // how long a start waits for the cluster if it has a cache
	checkInterval   = 2 * time.Second        // between the health checks during a roll-out
	checkTimeout    = 5 * time.Second        // the node waits longer than this for a confirmation
	pollSpacing     = 500 * time.Millisecond // prevents a busy loop if a proxy answers a long poll at once
	reportTimeout   = 8 * time.Second        // for a last report that a roll-out depends on
	farewellTimeout = 500 * time.Millisecond // for one that only updates the list of instances
	slowApply       = 30 * time.Second       // after which Apply is reported as hanging
	retryDelayMin   = 2 * time.Second        // after Apply has failed
	retryDelayMax   = 5 * time.Minute
)

var errVanished = errors.New("the application has no entries any more")

// A follower does the work of a binding on one goroutine: it polls, gives new values to the program, checks the
// program during roll-outs, and reports the result with the next poll.
type follower[T any] struct {
	app    App[T]
	value  *atomic.Pointer[T]
	poller *poller
	cache  cache
	log    *slog.Logger

	instance
	delivered report     // the last report that a node took
	missing   string     // the last Parley-Missing that was logged
	inUse     *version   // where value comes from
	dirty     bool       // Apply has failed, perhaps halfway, so even an unchanged value must be applied again
	denied    bool       // the cache was removed because a node denied access
	checking  chan error // the result of a health check that has not returned yet

	mustRetry  bool // newest is stable, and Apply has failed on it
	retryDelay time.Duration
	retryAt    time.Time
}

// start gives the program its first value, from the cluster or else from the cache.
func (f *follower[T]) start(ctx context.Context, timeout time.Duration) error {
	cached, err := f.cache.load()
	if err != nil {
		f.log.Warn("parley: ignoring the cache", "error", err)
	}
	if f.stable = cached; cached != nil {
		timeout = min(timeout, cacheAfter)
	}
	err = f.receiveFirst(ctx, timeout)
	if !errors.Is(err, ErrRejected) && !errors.Is(err, ErrUnavailable) {
		f.noteAccess(err)
	} else if f.revert(ctx) {
		f.log.Warn("parley: starting with the cached configuration", "error", err)
		return nil
	}
	return err
}

// receiveFirst polls until the program accepts a version, or the cluster has no other version to offer. When the
// program rejects the values of a roll-out, the node responds to that report with the values without the roll-out.
func (f *follower[T]) receiveFirst(ctx context.Context, timeout time.Duration) (rejection error) {
	pollCtx, cancel := context.WithTimeout(ctx, timeout)
	defer cancel()
	for {
		v, err := f.poller.deliver(pollCtx, f.nextReport())
		if errors.Is(err, ErrUnavailable) {
			return cmp.Or(rejection, err)
		} else if err != nil {
			return err
		}
		err = f.receive(ctx, v)
		if f.newest != v {
			return rejection
		}
		if rejection = err; rejection == nil || v.stable {
			return rejection
		}
	}
}

// follow polls until ctx ends. Each poll is a single attempt, so that a retry has a fresh verdict.
func (f *follower[T]) follow(ctx context.Context) {
	cluster := f.poller.cluster
	for failures := 0; ctx.Err() == nil; {
		if f.needsRecovery() && !time.Now().Before(f.retryAt) {
			f.retry(ctx)
		}
		began := time.Now()
		failedLate := f.onTrial() && f.check(ctx)
		r := f.nextReport()
		hold := f.poller.longHold()
		if failures > 0 || r != f.delivered {
			hold = 0 // The response confirms a new verdict, or a recovery, at once.
		} else if f.onTrial() && f.app.HealthCheck != nil {
			hold = checkInterval
		} else if f.needsRecovery() {
			hold = min(hold, max(time.Until(f.retryAt), time.Second))
		}

		v, failure := f.poller.poll(ctx, cluster.current.Load(), r, hold)
		if ctx.Err() != nil {
			return
		}
		var pause time.Duration
		if failure == nil {
			failures, f.delivered = 0, r
			f.noteAccess(nil)
			_ = f.receive(ctx, v) // The next poll reports a rejection.
			if hold > 0 {
				pause = pollSpacing
			}
		} else {
			// One pass over the nodes is an ordinary failover.
			if failures++; failures == len(cluster.nodes) || errors.Is(failure, ErrDenied) && !f.denied {
				f.log.Warn("parley: cannot follow the configuration", "error", failure)
			}
			f.noteAccess(failure)
			if failures%len(cluster.nodes) == 0 || !failure.temporary() {
				pause = time.Second
			}
		}

		if failedLate && f.running == nil {
			f.revert(ctx) // The cluster is unreachable, or has sent nothing that the program accepts.
		}
		if f.onTrial() && f.failures > 0 {
			pause = checkInterval
		}
		if failure != nil || f.newest != v {
			sleep(ctx, pause-time.Since(began))
		}
	}
}

// receive handles the response to a poll, and returns the error with which the program rejects new values.
func (f *follower[T]) receive(ctx context.Context, v *version) error {
	if v.body == nil {
		f.newest.etag = cmp.Or(v.etag, f.newest.etag) // The tag of a 304 carries the node's receipt for the report.
		return nil
	}
	if !f.received(v) {
		return nil
	}
	f.warnOfMissing(v)
	f.retryDelay = retryDelayMin
	return f.try(ctx, v)
}

func (f *follower[T]) needsRecovery() bool { return f.dirty || f.mustRetry }

// retry offers the stable values again after Apply has failed, or else the last ones that the program accepted.
func (f *follower[T]) retry(ctx context.Context) {
	f.retryDelay = min(2*max(f.retryDelay, retryDelayMin), retryDelayMax)
	if f.mustRetry {
		_ = f.try(ctx, f.newest) // The rejection stands.
	}
	if f.dirty {
		f.revert(ctx)
	}
	f.retryAt = time.Now().Add(f.retryDelay)
}

// try gives the program the newest version, and returns the error with which the program rejects it.
func (f *follower[T]) try(ctx context.Context, v *version) error {
	err := errVanished
	if !f.vanished(v) {
		err = f.apply(ctx, v)
	}
	f.mustRetry, f.retryAt = v.stable && f.dirty, time.Now().Add(f.retryDelay)
	if err != nil {
		f.reason = err.Error()
		f.log.Warn("parley: rejected a configuration", "reason", f.reason)
		if v.missing != "" {
			return errorf("%w: %s (no entries for %s): %w", ErrRejected, f.app.Name, v.missing, err)
		}
		return errorf("%w: %s: %w", ErrRejected, f.app.Name, err)
	}
	f.accepted(v)
	if v.stable { // The value of a roll-out may yet fail, so a restart must not fall back to it.
		f.warnIfCacheFails(f.cache.store(v))
	}
	return nil
}

// revert gives the program the last stable value, and reports whether the program runs it now.
func (f *follower[T]) revert(ctx context.Context) bool {
	if f.stable == nil {
		return false
	}
	if err := f.apply(ctx, f.stable); err != nil {
		f.log.Warn("parley: cannot return to the last stable configuration", "reason", err.Error())
		return false
	}
	f.accepted(f.stable)
	return true
}

// apply decodes and validates a version, and puts it into use.
func (f *follower[T]) apply(ctx context.Context, v *version) error {
	value := new(T)
	values, err := parseValues(v.body)
	if err == nil {
		err = decode(values, v.ranks, value)
	}
	if err != nil {
		return err
	}
	if err := validate(value); err != nil {
		return f.redact("validation failed", err)
	}
	if f.app.Apply != nil && (f.dirty || !reflect.DeepEqual(value, f.value.Load())) {
		stop := f.keepTrying(ctx)
		err := recovering(func() error { return f.app.Apply(*value) })
		stop()
		if f.dirty = err != nil; f.dirty {
			return f.redact("the program refused the values", err)
		}
	}
	f.value.Store(value)
	f.inUse = v
	return nil
}

func validate(value any) error {
	if validator, ok := value.(interface{ Validate() error }); ok {
		return recovering(validator.Validate)
	}
	return nil
}

// keepTrying polls until stop is called, so that the cluster does not take an instance with a slow Apply for dead.
func (f *follower[T]) keepTrying(ctx context.Context) (stop func()) {
	r := f.nextReport()
	ctx, cancel := context.WithCancel(ctx)
	stopped := make(chan struct{})
	go func() {
		defer close(stopped)
		for began, warned := time.Now(), false; sleep(ctx, checkInterval); {
			if !warned && time.Since(began) >= slowApply {
				reason := fmt.Sprintf("the callback has not returned after %.0f s", slowApply.Seconds())
				f.log.Warn("parley: cannot update the configuration", "reason", reason)
				r.reason, warned = cmp.Or(r.reason, reason), true
			}
			_, _ = f.poller.deliver(ctx, r) // Newer values arrive again with the next regular poll.
		}
	}()
	return func() {
		cancel()
		<-stopped
	}
}

// check runs the health check, and reports whether its failure has rejected the running version.
func (f *follower[T]) check(ctx context.Context) (failedLate bool) {
	err := f.runHealthCheck(ctx)
	if ctx.Err() != nil {
		return false
	}
	if err == nil {
		f.checkPassed()
		return false
	}
	if failedLate = f.checkFailed(f.redact("the health check failed", err).Error()); failedLate {
		f.log.Warn("parley: rejected a configuration", "reason", f.reason)
	}
	return failedLate
}

func (f *follower[T]) runHealthCheck(ctx context.Context) error {
	if f.app.HealthCheck == nil {
		return nil
	}
	ctx, cancel := context.WithTimeout(ctx, checkTimeout)
	defer cancel()
	// A check that ignores its context must neither stop the polls nor pile up goroutines. Its result is stale.
	if f.checking != nil {
		select {
		case <-f.checking:
		case <-ctx.Done():
			return errors.New("an earlier check has not returned")
		}
	}
	result, value := make(chan error, 1), *f.value.Load()
	go func() { result <- recovering(func() error { return f.app.HealthCheck(ctx, value) }) }()
	select {
	case err := <-result:
		f.checking = nil
		return err
	case <-ctx.Done():
		f.checking = result
		return ctx.Err()
	}
}

// leave delivers a pending verdict, and reports the ending.
func (f *follower[T]) leave(e ending) {
	if f.newest == nil {
		return
	}
	if e.failure != nil && f.onTrial() {
		f.reason = f.redact("the program ended with a failure", e.failure).Error()
	}
	r := f.nextReport()
	pending := r.verdict != trying && r != f.delivered
	timeout := farewellTimeout
	if !f.newest.stable {
		timeout = reportTimeout
	}
	ctx, cancel := context.WithTimeout(context.Background(), timeout)
	defer cancel()
	if pending {
		_, _ = f.poller.deliver(ctx, r) // If this fails, so does the next one.
	}
	r.verdict, r.reason = leaving, ""
	if e.orderly {
		r.ending = "orderly"
	}
	if _, err := f.poller.deliver(ctx, r); err != nil && !f.newest.stable {
		f.log.Warn("parley: cannot tell the roll-out that this instance leaves", "error", err)
	}
	if f.checking != nil {
		<-f.checking
	}
}

// noteAccess removes the cache while the cluster denies access. Otherwise a program whose access was revoked could get
// its secrets back by starting during an outage.
func (f *follower[T]) noteAccess(result error) {
	if errors.Is(result, ErrDenied) && !f.denied {
		f.denied = true
		f.warnIfCacheFails(f.cache.remove())
	} else if result == nil && f.denied {
		f.denied = false
		if f.stable != nil {
			f.warnIfCacheFails(f.cache.store(f.stable))
		}
	}
}

func (f *follower[T]) warnIfCacheFails(err error) {
	if err != nil {
		f.log.Warn("parley: cannot update the cache", "error", err)
	}
}

func (f *follower[T]) warnOfMissing(v *version) {
	if v.missing == f.missing {
		return
	}
	f.missing = v.missing
	for _, item := range v.lacks() {
		if profile, ok := strings.CutPrefix(item, "profile:"); ok {
			f.log.Warn("parley: the profile has no entries", "profile", profile)
		} else if item == "application" {
			f.log.Warn("parley: the application has no entries")
		}
	}
}

// redact hides the values that the program may have seen in one of its errors.
func (f *follower[T]) redact(what string, err error) error {
	var values []any
	for _, v := range []*version{f.newest, f.inUse, f.stable} {
		if v != nil {
			parsed, _ := parseValues(v.body)
			values = append(values, parsed)
		}
	}
	return &redactedError{message: what + ": " + redact(err.Error(), values), cause: err}
}

// recovering turns a panic into an error, because a bad value would otherwise crash every instance at once.
func recovering(callback func() error) (err error) {
	defer func() {
		if cause := recover(); cause != nil {
			err = fmt.Errorf("panic: %v", cause)
		}
	}()
	return callback()
}
