// Package parley is a client for Parley, a key-value and configuration store.
//
// A program needs one [Client]. [Bind] keeps a struct up to date with the configuration of an application, and takes
// part in its roll-outs. The methods of Client change the configuration, read, write and watch keys, acquire locks, run
// singletons, and register and find services. Every call fails over between the nodes of the cluster.
package parley

import (
	"context"
	"errors"
	"log/slog"
	"sync"
	"sync/atomic"
	"time"
)

// closeTimeout limits how long Close waits for the last reports and for the program's callbacks.
const closeTimeout = 10 * time.Second

// A Client talks to one cluster. It is safe for concurrent use.
type Client struct {
	name    string
	timeout time.Duration
	log     *slog.Logger
	cluster *cluster

	// Every call, binding, watch and lock is a task. Close cancels ctx, and then waits for the tasks.
	ctx    context.Context
	cancel context.CancelCauseFunc
	mu     sync.Mutex // orders the start of a task before or after Close
	tasks  sync.WaitGroup
	ending atomic.Pointer[ending] // from the first call that closed the client

	background sync.Map // has each open *Task as a key
}

// New checks the settings and their files, and returns a client. It does not contact the cluster.
func New(settings Settings) (*Client, error) {
	s, err := settings.resolve()
	if err != nil {
		return nil, &Error{cause: err}
	}
	c := &Client{name: s.name(), timeout: s.Timeout, log: s.Logger, cluster: newCluster(s)}
	c.ctx, c.cancel = context.WithCancelCause(context.Background())
	return c, nil
}

// Close first closes each [Task]. It then cancels all calls, closes the bindings and watches, releases the locks, and
// waits until their goroutines have ended. It fails only if a callback of the program is still running after ten seconds.
//
// A deferred Close that runs during a panic rejects the roll-outs whose values the program has. Otherwise Close does not
// know why the program ends, so prefer [Client.CloseWithError].
func (c *Client) Close() error { return c.close(ending{}) }

// CloseWithError is like [Client.Close], and also tells roll-outs why the program ends. Nil and [context.Canceled] mean
// an orderly stop. Any other error rejects the roll-outs whose values the program has.
func (c *Client) CloseWithError(err error) error { return c.close(endingWith(err)) }

func (c *Client) close(e ending) error {
	c.ending.CompareAndSwap(nil, e.unlessPanicking())
	err := c.closeBackground()
	c.mu.Lock()
	c.cancel(ErrClosed)
	c.mu.Unlock()
	closed := make(chan struct{})
	go func() {
		defer close(closed)
		c.tasks.Wait()
		c.cluster.close()
	}()
	return errors.Join(err, awaitClosed(closed, closeTimeout))
}

// begin starts a task, whose context ends with the parent or with the client. The task must call end.
func (c *Client) begin(parent context.Context) (ctx context.Context, end func()) {
	ctx, cancel := context.WithCancelCause(parent)
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.ctx.Err() != nil {
		cancel(ErrClosed)
		return ctx, func() {}
	}
	c.tasks.Add(1)
	stop := context.AfterFunc(c.ctx, func() { cancel(ErrClosed) })
	return ctx, sync.OnceFunc(func() {
		stop()
		cancel(ErrClosed)
		c.tasks.Done()
	})
}

// call sends a request as a task, within the client's timeout.
func (c *Client) call(ctx context.Context, req request) (*response, error) {
	ctx, end := c.begin(ctx)
	defer end()
	ctx, cancel := context.WithTimeout(ctx, c.timeout)
	defer cancel()
	return c.cluster.send(ctx, req)
}

func awaitClosed(closed <-chan struct{}, timeout time.Duration) error {
	timer := time.NewTimer(timeout)
	defer timer.Stop()
	select {
	case <-closed:
		return nil
	case <-timer.C:
		return errors.New("parley: a callback is still running")
	}
}

// sleep waits for d, and reports whether ctx is still live.
func sleep(ctx context.Context, d time.Duration) bool {
	timer := time.NewTimer(d)
	defer timer.Stop()
	select {
	case <-ctx.Done():
	case <-timer.C:
	}
	return ctx.Err() == nil
}
