package parley

import (
	"context"
	"errors"
	"time"
)

// Singleton calls run on a goroutine whenever this instance leads the election with this name. run must return when its
// context ends, and can fence its writes with the term. After run has returned, failed or panicked, the instance resigns
// and campaigns again.
//
// ttl is how long it takes to replace a leader that has died, as for [Client.Lock]. ctx limits only the start, which
// fails if a node refuses the campaign, but not during an outage.
func (c *Client) Singleton(
	ctx context.Context, name string, ttl time.Duration, run func(ctx context.Context, term *Lock) error,
) (*Task, error) {
	s, err := c.newSingleton(ctx, name, ttl)
	if err != nil {
		return nil, err
	}
	return c.launch(ctx, s.Task, func() error { return s.serveTerm(run) }, func() {})
}

type singleton struct {
	*Task
	client  *Client
	name    string
	ttl     time.Duration
	crashes int // in quick succession
}

func (c *Client) newSingleton(ctx context.Context, name string, ttl time.Duration) (*singleton, error) {
	ttl, err := checkTTL(ttl)
	if err := errors.Join(err, checkName(name)); err != nil {
		return nil, err
	}
	s := &singleton{Task: c.newTask(ctx, "singleton", name), client: c, name: name, ttl: ttl}
	s.grace = ttl
	return s, nil
}

// serveTerm campaigns, calls run, and resigns.
func (s *singleton) serveTerm(run func(context.Context, *Lock) error) error {
	term, err := s.client.lock(s.ctx, election, s.name, s.ttl, false)
	if errors.Is(err, ErrLockHeld) {
		s.succeeded()
		term, err = s.client.lock(s.ctx, election, s.name, s.ttl, true)
	}
	if err != nil {
		return err
	}
	s.succeeded()
	began := time.Now()
	if err = s.lead(term, run); err == nil || time.Since(began) >= taskDelayMax {
		s.crashes = 0
	}
	delay := taskDelay(s.crashes)
	if err != nil {
		s.crashes++
		s.log.Warn("parley: the singleton has failed", "error", err)
	}
	_ = term.Unlock(context.Background()) // After a failure, the term ends with its TTL.
	if context.Cause(term.ctx) == ErrLockLost {
		_ = term.lease.revoke() // Unlock leaves a lost lease to expire, but the work has already stopped.
	}
	sleep(s.ctx, delay)
	return nil
}

// renewAfterLoss renews the lease of a lost term one more time, as soon as a node responds. The cluster may have kept the
// lease through an outage. The work then has one TTL to stop, and cannot block a successor for longer.
func renewAfterLoss(ctx context.Context, term *Lock) {
	<-term.released
	if context.Cause(term.ctx) != ErrLockLost {
		return
	}
	for errors.Is(term.lease.renew(ctx, term.fence()), ErrUnavailable) && sleep(ctx, roundSpacing) {
	}
}

// lead waits for run while the term is being renewed, so that a successor does not start before run has returned.
func (s *singleton) lead(term *Lock, run func(context.Context, *Lock) error) error {
	ctx, cancel := context.WithCancelCause(term.ctx)
	defer cancel(ErrClosed)
	working, stopRenewing := context.WithCancel(context.Background())
	defer stopRenewing()
	defer context.AfterFunc(term.ctx, func() { renewAfterLoss(working, term) })()
	result := make(chan error, 1)
	go func() {
		err := recovering(func() error { return run(ctx, term) })
		if ctx.Err() != nil && (errors.Is(err, ctx.Err()) || errors.Is(err, context.Cause(ctx))) {
			err = nil
		}
		result <- err
	}()
	select {
	case err := <-result:
		return err
	case <-s.ctx.Done():
		cancel(ErrClosed)
	}
	timer := time.NewTimer(s.grace)
	defer timer.Stop()
	select {
	case err := <-result:
		return err
	case <-timer.C:
		return errors.New("the function has not stopped within the TTL")
	}
}
