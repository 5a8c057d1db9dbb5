package parley

import (
	"context"
	"errors"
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
	noQuorum atomic.Bool
	delay    time.Duration // of the response to a renewal
	renewed  atomic.Pointer[time.Time]
}

func (n *lockNode) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	body, _ := io.ReadAll(r.Body)
	fmt.Fprintln(&n.requests, r.Method, r.URL.Path, string(body))
	if strings.Contains(string(body), `"ttl"`) {
		n.leases.Add(1)
	}
	switch isClaim := !strings.HasPrefix(r.URL.Path, "/v1/leases/"); {
	case n.noQuorum.Load():
		problem(503, "no-quorum")(w, r)
	case n.hung.Load():
		hang(w, r)
	case isClaim && n.taken.Load() && r.Header.Get("Prefer") == "":
		w.WriteHeader(http.StatusConflict)
		io.WriteString(w, `{"type":"urn:parley:problem:lock-held","held_as":"election"}`)
	case isClaim && n.taken.Load():
		w.WriteHeader(http.StatusAccepted)
		fmt.Fprintf(w, `{"lease":"%d","held_as":"election"}`, n.leases.Load())
	case isClaim:
		fmt.Fprintf(w, `{"lease":"%d","token":42}`, n.leases.Load())
	case n.expires.Swap(false):
		n.taken.Store(false)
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
	equal(t, err.(*Error).HeldAs, "election")
	contains(t, &node.requests, "DELETE /v1/leases/1")
	_, err = client.TryLock(ctx, "printer", 0)
	is(t, err, ErrLockHeld)
	equal(t, err.(*Error).HeldAs, "election")
}

func TestWaiterQueuesAgainAfterItsLeaseHasExpired(t *testing.T) {
	t.Parallel()
	node := &lockNode{}
	node.taken.Store(true)
	node.expires.Store(true)
	lock, err := connect(t, serve(t, node.ServeHTTP)).Lock(ctx, "printer", 0)
	is(t, err, nil)
	is(t, lock.Unlock(ctx), nil)
	contains(t, &node.requests, "DELETE /v1/leases/2")
}

func TestFreeLockTakesOneRequestAndItsReleaseAnother(t *testing.T) {
	t.Parallel()
	var sent record
	client := connect(t, serve(t, logging(&sent, new(lockNode).ServeHTTP)))
	client.name = "me"
	shared, err := client.TrySharedLock(ctx, "orders/7", time.Minute)
	is(t, err, nil)
	is(t, shared.Unlock(shared.Context()), nil)
	permits, err := client.Semaphore(ctx, "a.b", 3, 2, time.Minute)
	is(t, err, nil)
	is(t, permits.Unlock(ctx), nil)
	equal(t, permits.fence(), "semaphore/a.b:42")
	equal(t, sent.String(), `POST /v1/locks/orders%2F7 {"mode":"shared","owner":"me","ttl":"60000ms"}
DELETE /v1/leases/1
POST /v1/semaphores/a.b {"limit":3,"owner":"me","permits":2,"ttl":"60000ms","wait":"5m"}
DELETE /v1/leases/2
`)
}

func TestGrantThatTheCallerNeverSawIsReleased(t *testing.T) {
	t.Parallel()
	var sent record
	ctx, cancel := context.WithCancel(ctx)
	unanswered := func(w http.ResponseWriter, r *http.Request) {
		cancel()
		hang(w, r)
	}
	node := logging(&sent, inTurn(unanswered, reply(`{"lease":"9","token":7}`)), idempotencyKey)
	_, err := connect(t, serve(t, node)).TryLock(ctx, "printer", 0)
	is(t, err, context.Canceled)
	equal(t, errors.Is(err, ErrUnknownOutcome), false)
	requests := strings.Split(sent.String(), "\n")
	equal(t, requests[1], requests[0])
	equal(t, strings.HasPrefix(requests[2], "DELETE /v1/leases/9 "), true)
}

func TestLateGrantIsConfirmedBeforeTheCallerGetsIt(t *testing.T) {
	t.Parallel()
	late := func(w http.ResponseWriter, r *http.Request) {
		time.Sleep(time.Second)
		reply(`{"lease":"1","token":7}`)(w, r)
	}
	ended := problem(404, "no-such-lease")
	lock, err := connect(t, serve(t, inTurn(late, ended, ended, reply(`{"lease":"2","token":8}`)))).TryLock(ctx, "a", 3*time.Second)
	is(t, err, nil)
	equal(t, lock.Token(), 8)
}

func TestWaitOutlastsAnOutageAndKeepsItsPlace(t *testing.T) {
	t.Parallel()
	for _, queued := range []bool{false, true} {
		node := &lockNode{}
		node.taken.Store(true)
		node.noQuorum.Store(!queued)
		client, log := connectWith(t, Settings{Endpoints: []string{serve(t, node.ServeHTTP)}, Timeout: time.Second})
		result := make(chan error, 1)
		go func() {
			_, err := client.Lock(ctx, "printer", 0)
			result <- err
		}()
		if queued {
			contains(t, &node.requests, `"lease":"1"`)
			node.noQuorum.Store(true)
		}
		contains(t, log, "still waiting for a node")
		_, err := client.Lock(within(t, 1500*time.Millisecond), "other", 0)
		is(t, err, ErrUnavailable)
		node.taken.Store(false)
		node.noQuorum.Store(false)
		is(t, <-result, nil)
		equal(t, strings.Contains(node.requests.String(), "DELETE"), false)
	}
}

func TestProgramOfAProcessShowsItsFenceOnlyForThatName(t *testing.T) {
	t.Setenv("PARLEY_PROCESS", "report")
	t.Setenv("PARLEY_TOKEN", "12")
	var sent record
	client := connect(t, serve(t, func(w http.ResponseWriter, r *http.Request) {
		fmt.Fprintf(&sent, "%q", r.Header.Get(fenceHeader))
		problem(409, "fenced")(w, r)
	}))
	for _, name := range []string{"report", "other"} {
		_, err := client.Lock(within(t, 20*time.Second), name, 0)
		is(t, err, ErrLockLost)
	}
	equal(t, sent.String(), `"process/report:12"""`)
}

func TestOwnerDoesNotWaitForItself(t *testing.T) {
	t.Parallel()
	endpoint := serve(t, new(lockNode).ServeHTTP) // grants everything
	client, other := connect(t, endpoint), connect(t, endpoint)
	requests := map[string]lockRequest{
		"exclusive": {kind: plainLock, name: "a"},
		"shared":    {kind: plainLock, name: "a", shared: true},
		"1 of 3":    {kind: semaphore, name: "a", permits: 1, limit: 3},
		"2 of 3":    {kind: semaphore, name: "a", permits: 2, limit: 3},
		"term":      {kind: election, name: "a"},
	}
	coexist := map[string]bool{"shared, shared": true, "1 of 3, 1 of 3": true, "1 of 3, 2 of 3": true, "2 of 3, 1 of 3": true}
	for outerName, first := range requests {
		for innerName, second := range requests {
			refused := func(client *Client, ctx context.Context, waits bool) bool {
				lock, err := client.acquire(ctx, second, 0, waits)
				if err == nil {
					is(t, lock.Unlock(ctx), nil)
				} else {
					is(t, err, ErrAlreadyHeld)
				}
				return err != nil
			}
			outer, err := client.acquire(ctx, first, 0, true)
			is(t, err, nil)
			between, err := client.Lock(outer.Context(), "b", 0)
			is(t, err, nil)
			owner := between.Context()
			equal(t, refused(client, owner, true), !coexist[outerName+", "+innerName])
			equal(t, refused(client, owner, false) || refused(client, ctx, true) || refused(other, owner, true), false)
			equal(t, refused(client, detach(owner), true), false)
			is(t, outer.Unlock(ctx), nil)
			equal(t, refused(client, owner, true), false)
		}
	}
}
