package parley

import (
	"context"
	"errors"
	"log/slog"
	"sync"
	"time"
)

const (
	startTimeout = 5 * time.Second // how long the call that starts a task waits during an outage
	taskDelayMax = 30 * time.Second
)

// A Task is a singleton, a periodic job, a registration or a list of instances. It runs in the background, and retries
// after every failure, until it or the client is closed.
type Task struct {
	ctx    context.Context
	cancel context.CancelCauseFunc
	log    *slog.Logger
	grace  time.Duration // how long the program's function may take to stop
	closed chan struct{}

	start    sync.Once
	started  chan error
	failures int // in a row; only the task's goroutine uses it
}

// Stop tells the task to end, and does not wait. Unlike Close, it suits the task's own callback.
func (t *Task) Stop() { t.cancel(ErrClosed) }

// Close ends the task, and waits until it has resigned or deregistered. A singleton's function has one TTL to return.
func (t *Task) Close() error {
	t.Stop()
	return awaitClosed(t.closed, t.grace+closeTimeout)
}

func (c *Client) newTask(ctx context.Context, kind, name string) *Task {
	t := &Task{log: c.log.With(kind, name), closed: make(chan struct{}), started: make(chan error, 1)}
	t.ctx, t.cancel = context.WithCancelCause(detach(ctx))
	return t
}

// launch calls step again and again until the task ends, and then release. It returns a refusal of the first request,
// which usually means that the program is set up wrongly. An outage must not keep a program from starting.
func (c *Client) launch(ctx context.Context, t *Task, step func() error, release func()) (*Task, error) {
	c.background.Store(t, nil)
	stopFollowing := context.AfterFunc(c.ctx, t.Stop)
	go func() {
		defer close(t.closed)
		defer c.background.Delete(t)
		defer stopFollowing()
		defer release()
		t.repeat(step)
		t.settleStart(&Error{cause: ErrClosed})
	}()
	defer context.AfterFunc(ctx, func() { t.settleStart(&Error{cause: context.Cause(ctx)}) })()
	defer time.AfterFunc(min(startTimeout, c.timeout), func() {
		if t.settleStart(nil) {
			t.log.Warn("parley: still waiting for a node")
		}
	}).Stop()
	if err := <-t.started; err != nil {
		_ = t.Close()
		return nil, err
	}
	return t, nil
}

// closeBackground precedes the closing of the client, so that a singleton can still write while it stops.
func (c *Client) closeBackground() (err error) {
	c.background.Range(func(t, _ any) bool {
		t.(*Task).Stop()
		return true
	})
	c.background.Range(func(t, _ any) bool {
		err = errors.Join(err, t.(*Task).Close())
		return true
	})
	return err
}

func (t *Task) repeat(step func() error) {
	for t.ctx.Err() == nil {
		err := step()
		if err == nil || t.ctx.Err() != nil {
			continue
		}
		delay := taskDelay(t.failures)
		if errors.Is(err, ErrUnavailable) {
			delay = taskDelay(0)
			t.settleStart(nil)
		} else if t.settleStart(err) {
			return
		}
		if t.failures++; t.failures == 1 {
			t.log.Warn("parley: trying again", "error", err)
		}
		sleep(t.ctx, delay)
	}
}

// succeeded is called by a step once a node has served it.
func (t *Task) succeeded() {
	t.failures = 0
	t.settleStart(nil)
}

// settleStart reports whether this call has decided the result of launch.
func (t *Task) settleStart(err error) (decided bool) {
	t.start.Do(func() {
		t.started <- err
		decided = true
	})
	return decided
}

func taskDelay(earlierFailures int) time.Duration {
	return min(time.Second<<min(earlierFailures, 5), taskDelayMax)
}
