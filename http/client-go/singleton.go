package parley

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"sync"
	"time"
)

// Singleton calls run on a goroutine whenever this instance leads the election with this name. run can fence its writes
// with the term. It either works until its context ends, or starts its work, registers what stops it with [Lock.OnStop],
// and returns nil. The instance keeps the term until it is lost, the program resigns with [Lock.Unlock], or the task is
// closed. If run fails or panics, the instance resigns. After each term, it campaigns again.
//
// ttl is how long it takes to replace a leader that has died, as for [Client.Lock]. ctx limits only the start, which
// fails if a node refuses the campaign, but not during an outage.
func (c *Client) Singleton(
	ctx context.Context, name string, ttl time.Duration, run func(ctx context.Context, term *Lock) error,
) (*Task, error) {
	if run == nil {
		return nil, errNilFunction()
	}
	s, err := c.newSingleton(ctx, name, ttl)
	if err != nil {
		return nil, err
	}
	runAndKeep := func(ctx context.Context, term *Lock) error {
		err := run(ctx, term)
		if err == nil && term.ctx.Err() == nil && s.ctx.Err() == nil {
			s.noteReturn(ctx, term)
			<-ctx.Done()
		}
		return err
	}
	return c.launch(ctx, s.Task, func() error { return s.serveTerm(runAndKeep) }, func() {})
}

type singleton struct {
	*Task
	client     *Client
	name       string
	ttl        time.Duration
	crashes    int // in quick succession
	logsReturn sync.Once
}

func (c *Client) newSingleton(ctx context.Context, name string, ttl time.Duration) (*singleton, error) {
	ttl, err := checkTTL(ttl)
	if err := errors.Join(err, checkLockName(name)); err != nil {
		return nil, err
	}
	s := &singleton{Task: c.newTask(ctx, "singleton", name), client: c, name: name, ttl: ttl}
	s.grace = ttl
	return s, nil
}

// noteReturn shows operators that the function has returned, because nothing may be working under this term.
func (s *singleton) noteReturn(ctx context.Context, term *Lock) {
	s.logsReturn.Do(func() {
		s.log.Info("parley: the singleton's function has returned, and the instance keeps its term; Unlock resigns")
	})
	ctx, cancel := context.WithTimeout(ctx, attemptTimeout)
	defer cancel()
	// Older nodes do not know the mark, and the term does not depend on it.
	_, _ = s.client.call(ctx, newRequest(http.MethodPut, fmt.Sprintf("%s/holders/%d/returned", term.path(), term.token)))
}

// serveTerm campaigns, calls run, and resigns.
func (s *singleton) serveTerm(run func(context.Context, *Lock) error) error {
	candidacy := lockRequest{kind: election, name: s.name}
	term, err := s.client.acquire(s.ctx, candidacy, s.ttl, false)
	if errors.Is(err, ErrLockHeld) {
		s.succeeded()
		term, err = s.client.acquire(s.ctx, candidacy, s.ttl, true)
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
	}
	term.cancel(ErrClosed)
	<-term.released // After a failure, the term ends with its TTL.
	if term.lost {
		_ = term.lease.revoke() // A lost lease is left to expire, but the work has already stopped.
	}
	sleep(s.ctx, delay)
	return nil
}

// renewAfterLoss renews the lease of a lost term one more time, as soon as a node responds. The cluster may have kept the
// lease through an outage. The work then has one TTL to stop, and cannot block a successor for longer.
func renewAfterLoss(ctx context.Context, term *Lock) {
	<-term.released
	if !term.lost {
		return
	}
	for errors.Is(term.lease.renew(ctx, term.fence()), ErrUnavailable) && sleep(ctx, roundSpacing) {
	}
}

// lead waits for run and the stop callbacks while the term is being renewed, so that a successor does not start before
// the work has stopped. Nor does this instance campaign again before then.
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
		} else if err != nil {
			s.log.Warn("parley: the singleton has failed", "error", err)
		}
		term.cancel(ErrClosed)
		<-term.stopping.done
		result <- err
	}()
	select {
	case err := <-result:
		return err
	case <-s.ctx.Done():
		cancel(ErrClosed)
		term.stopping.begin() // The function may be waiting for what a callback stops.
	}
	timer := time.NewTimer(s.grace)
	defer timer.Stop()
	select {
	case err := <-result:
		return err
	case <-timer.C:
		s.log.Warn("parley: the singleton's work has not stopped within the TTL")
		return nil
	}
}
