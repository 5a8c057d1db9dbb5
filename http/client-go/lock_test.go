package parley

import (
	"context"
	"fmt"
	"io"
	"net/http"
	"strings"
	"sync/atomic"
	"testing"
	"time"
)

// A lockNode grants leases and one lock.
type lockNode struct {
	requests record
	leases   atomic.Int32
	taken    atomic.Bool // by another client
	fenced   atomic.Bool // somebody has released the client's lock
	expires  atomic.Bool // the lease ends before its next renewal
	hung     atomic.Bool
	delay    time.Duration // of the response to a renewal
	renewed  atomic.Pointer[time.Time]
}

func (n *lockNode) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	body, _ := io.ReadAll(r.Body)
	fmt.Fprintln(&n.requests, r.Method, r.URL.Path, string(body))
	switch isClaim := strings.HasPrefix(r.URL.Path, "/v1/locks/"); {
	case n.hung.Load():
		hang(w, r)
	case r.URL.Path == "/v1/leases":
		fmt.Fprintf(w, `{"id":"%d"}`, n.leases.Add(1))
	case isClaim && n.taken.Load() && r.Header.Get("Prefer") == "":
		problem(409, "lock-held")(w, r)
	case isClaim && n.taken.Load():
		w.WriteHeader(http.StatusAccepted)
	case isClaim:
		io.WriteString(w, `{"token":42}`)
	case n.expires.Swap(false):
		problem(404, "no-such-lease")(w, r)
	case n.fenced.Load() && r.Header.Get("Parley-Fence") == "printer:42":
		problem(409, "fenced")(w, r)
	default:
		now := time.Now()
		n.renewed.Store(&now)
		time.Sleep(n.delay)
	}
}

func TestHolderLearnsOfTheLossBeforeTheLeaseCanExpire(t *testing.T) {
	t.Parallel()
	const ttl = 6 * time.Second
	node := &lockNode{delay: 800 * time.Millisecond} // more than the margin, so the time must count from the request
	lock, err := connect(t, serve(t, node.ServeHTTP)).Lock(within(t, 4*time.Second), "printer", ttl)
	is(t, err, nil)
	equal(t, lock.Token(), 42)
	time.Sleep(ttl)
	is(t, lock.Context().Err(), nil)

	node.hung.Store(true)
	eventually(t, "the loss", func() bool { return lock.Context().Err() != nil })
	if age := time.Since(*node.renewed.Load()); age >= ttl {
		t.Errorf("the holder learned of the loss %v after the last renewal", age)
	}
	is(t, context.Cause(lock.Context()), ErrLockLost)
	is(t, lock.Unlock(ctx), nil)
}

func TestLockThatSomebodyReleasedIsLostAtTheNextRenewal(t *testing.T) {
	t.Parallel()
	node := &lockNode{}
	lock, err := connect(t, serve(t, node.ServeHTTP)).Lock(ctx, "printer", 8*time.Second)
	is(t, err, nil)
	node.fenced.Store(true)
	equal(t, sleep(lock.Context(), 5*time.Second), false)
	is(t, context.Cause(lock.Context()), ErrLockLost)
}

func TestWaiterThatGivesUpLeavesTheQueue(t *testing.T) {
	t.Parallel()
	node := &lockNode{}
	node.taken.Store(true)
	client := connect(t, serve(t, node.ServeHTTP))
	_, err := client.Lock(within(t, 2*time.Second), "printer", 0)
	is(t, err, ErrLockHeld)
	is(t, err, context.DeadlineExceeded)
	contains(t, &node.requests, "DELETE /v1/leases/1")
	_, err = client.TryLock(ctx, "printer", 0)
	is(t, err, ErrLockHeld)
}

func TestWaiterQueuesAgainAfterItsLeaseHasExpired(t *testing.T) {
	t.Parallel()
	node := &lockNode{}
	node.expires.Store(true)
	lock, err := connect(t, serve(t, node.ServeHTTP)).Lock(ctx, "printer", 0)
	is(t, err, nil)
	is(t, lock.Unlock(ctx), nil)
	contains(t, &node.requests, "DELETE /v1/leases/2")
}
