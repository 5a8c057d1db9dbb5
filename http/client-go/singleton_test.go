package parley

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"strings"
	"sync/atomic"
	"testing"
	"time"
)

// returning starts a singleton whose function prepares its term and returns, on a node of version 1.5. The events are
// the resignations, and whatever the test writes.
func returning(t *testing.T, prepare func(term *Lock, events *record) error) (task *Task, node *lockNode, events, log *record) {
	node, events = &lockNode{}, &record{}
	client, log := connectWith(t, Settings{Endpoints: []string{serve(t, func(w http.ResponseWriter, r *http.Request) {
		switch r.Method {
		case http.MethodPut:
			fmt.Fprintln(&node.requests, r.Method, r.URL.Path)
			problem(404, "no-such-route")(w, r)
		case http.MethodDelete:
			fmt.Fprint(events, "resigned;")
		default:
			node.ServeHTTP(w, r)
		}
	})}})
	task, err := client.Singleton(ctx, "indexer", 4*time.Second, func(_ context.Context, term *Lock) error {
		fmt.Fprint(events, "began;")
		return prepare(term, events)
	})
	is(t, err, nil)
	return task, node, events, log
}

func noting(events *record, event string) func() { return func() { fmt.Fprint(events, event+";") } }

func TestReturnedSingletonKeepsItsTermAndStopsItsWorkBeforeItResigns(t *testing.T) {
	t.Parallel()
	var held atomic.Pointer[Lock]
	task, node, events, log := returning(t, func(term *Lock, events *record) error {
		held.Store(term)
		term.OnStop(noting(events, "first"))
		term.OnStop(func() { panic("no database") })
		term.OnStop(func() {
			time.Sleep(200 * time.Millisecond)
			noting(events, "last")()
		})
		return nil
	})
	contains(t, &node.requests, "PUT /v1/elections/indexer/holders/42/returned")
	contains(t, &node.requests, "keepalive")
	equal(t, events.String(), "began;")
	is(t, task.Close(), nil)
	held.Load().OnStop(noting(events, "late"))
	equal(t, events.String(), "began;last;first;resigned;late;")
	contains(t, log, "no database")
	equal(t, strings.Count(log.String(), "\n"), 2) // the return and the panic, but not the 404
}

func TestEachEndOfATermStopsTheWorkOnceAndLeadsToTheNextTerm(t *testing.T) {
	t.Parallel()
	for name, end := range map[string]func(term *Lock) error{
		"failure":     func(*Lock) error { return errors.New("the disk is full") },
		"resignation": func(term *Lock) error { return term.Unlock(term.Context()) },
		"later resignation": func(term *Lock) error {
			time.AfterFunc(200*time.Millisecond, func() { term.Unlock(ctx) })
			return nil
		},
		"resignation in a callback": func(term *Lock) error {
			term.OnStop(func() { term.Unlock(ctx) })
			return term.Unlock(ctx)
		},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			_, _, events, log := returning(t, func(term *Lock, events *record) error {
				term.OnStop(noting(events, "stopped"))
				return end(term)
			})
			contains(t, events, "began;stopped;resigned;began;stopped;resigned;")
			equal(t, strings.Contains(log.String(), "WARN"), name == "failure")
			equal(t, strings.Count(log.String(), "has returned") <= 1, true)
		})
	}
}

func TestLostTermStopsTheWork(t *testing.T) {
	t.Parallel()
	_, node, events, _ := returning(t, func(term *Lock, events *record) error {
		term.OnStop(func() { fmt.Fprint(events, context.Cause(term.Context()), ";") })
		return nil
	})
	node.expires.Store(true)
	contains(t, events, "began;the lock is no longer held;resigned;began;")
}

func TestCloseRunsTheCallbackThatTheFunctionWaitsFor(t *testing.T) {
	t.Parallel()
	task, _, events, _ := returning(t, func(term *Lock, events *record) error {
		stopped := make(chan struct{})
		term.OnStop(func() { close(stopped) })
		<-stopped
		time.Sleep(200 * time.Millisecond)
		noting(events, "returned")()
		return nil
	})
	contains(t, events, "began;")
	is(t, task.Close(), nil)
	equal(t, events.String(), "began;returned;resigned;")
}

func TestHangingCallbackBlocksItsOwnInstanceButNoSuccessor(t *testing.T) {
	t.Parallel()
	hanging, free := context.WithCancel(ctx)
	defer free()
	_, node, events, log := returning(t, func(term *Lock, _ *record) error {
		term.OnStop(func() { <-hanging.Done() })
		return errors.New("the disk is full")
	})
	contains(t, events, "resigned;")
	contains(t, log, "has not returned within the TTL")
	contains(t, &node.requests, "keepalive")
	time.Sleep(2 * time.Second)
	equal(t, events.String(), "began;resigned;")
	free()
	contains(t, events, "began;resigned;began;")
}
