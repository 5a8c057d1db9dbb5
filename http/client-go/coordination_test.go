package parley

// These tests cover what the conformance suite cannot provoke on a real cluster.

import (
	"bytes"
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

// An electorate grants every campaign, and counts the renewals and resignations.
type electorate struct{ posts, resignations atomic.Int32 }

func (e *electorate) serve(w http.ResponseWriter, r *http.Request) {
	if r.Method == http.MethodDelete {
		e.resignations.Add(1)
	} else {
		e.posts.Add(1)
	}
	io.WriteString(w, `{"lease":"9","token":7}`)
}

func TestChangeCarriesItsOptionsAndReportsPendingNodes(t *testing.T) {
	t.Parallel()
	var sent record
	client := connect(t, serve(t, func(w http.ResponseWriter, r *http.Request) {
		io.Copy(&sent, r.Body)
		io.WriteString(&sent, r.URL.Query().Get("applied"))
		w.WriteHeader(http.StatusAccepted)
		io.WriteString(w, `{"revision":8,"pending":["n3"],"warnings":[{"message":"two spellings"}]}`)
	}))
	commit, err := client.SetClusterWide(ctx, "a", "x&y", IfUnchanged("a", 7), WaitForAll(), WithComment("why"))
	equal(t, fmt.Sprint(commit, err), "{8 [n3] [two spellings]} <nil>")
	equal(t, sent.String(),
		`{"changes":[{"path":"a","value":"x&y"}],"comment":"why","unchanged":{"prefixes":["a"],"since":7}}`+"\nall")
}

func TestConditionsAccumulateUnlessTheyNameTheSameLockOrPrefix(t *testing.T) {
	t.Parallel()
	var sent record
	client := connect(t, serve(t, func(w http.ResponseWriter, r *http.Request) {
		io.Copy(&sent, r.Body)
		fmt.Fprint(&sent, r.Header["Parley-Fence"], r.Header["If-Match"])
		io.WriteString(w, `{"revision":10}`)
	}))
	_, err := client.SetClusterWide(ctx, "a", 1, IfRevision(4),
		IfUnchanged("a", 3), IfUnchanged("b", 7), IfUnchanged("a", 9),
		FencedBy(granted(plainLock, "l", 1)), FencedBy(granted(election, "l", 2)), FencedBy(granted(plainLock, "l", 5)))
	is(t, err, nil)
	equal(t, sent.String(), `{"changes":[{"path":"a","value":1}],"unchanged":{"prefixes":["a","b"],"since":7}}
[election/l:2,l:5] ["4"]`)
}

func TestFailedChangeSaysWhoObjectedAndWhetherItHappened(t *testing.T) {
	t.Parallel()
	vetoed := func(w http.ResponseWriter, _ *http.Request) {
		w.WriteHeader(http.StatusUnprocessableEntity)
		io.WriteString(w, `{"type":"urn:parley:problem:rejected","errors":[{"field":"a","rule":"n2: too large"}]}`)
	}
	unknown := problem(504, "unknown-outcome")
	client := connect(t, serve(t, inTurn(
		vetoed, problem(409, "frozen"), unknown, problem(503, tooFewVotes), unknown, problem(503, "no-quorum"))))
	for _, want := range []error{ErrRejected, ErrProtected, ErrUnavailable, ErrUnknownOutcome} {
		_, err := client.SetClusterWide(within(t, 4*time.Second), "a", 1)
		is(t, err, want)
		equal(t, errors.Is(err, ErrUnknownOutcome), want == ErrUnknownOutcome)
		equal(t, strings.Contains(err.Error(), "a: n2: too large"), want == ErrRejected)
	}
}

func recordingKinds(sent *record, next http.HandlerFunc) http.HandlerFunc {
	return func(w http.ResponseWriter, r *http.Request) {
		fmt.Fprintf(sent, "%q", r.URL.Query()["allow"])
		next(w, r)
	}
}

func TestDoubtfulChangeNamesItsKindAndIsNotRepeated(t *testing.T) {
	t.Parallel()
	var sent record
	client := connect(t, serve(t, recordingKinds(&sent, func(w http.ResponseWriter, _ *http.Request) {
		w.WriteHeader(http.StatusConflict)
		io.WriteString(w, `{"type":"urn:parley:problem:doubtful-change","allow":"odd-path"}`)
	})))
	_, err := client.SetClusterWide(ctx, "a", 1, Allow())
	is(t, err, ErrDoubtful)
	equal(t, err.(*Error).Doubt, "odd-path")
	_, err = client.DeleteClusterWide(ctx, "a", Allow("x"), Allow("y&z"))
	is(t, err, ErrDoubtful)
	equal(t, sent.String(), `[]["x,y&z"]`)
}

func TestOlderNodeGetsTheChangeWithoutItsKindsUnlessItMayHaveHappened(t *testing.T) {
	t.Parallel()
	var sent record
	older := problem(400, "unknown-parameter")
	client := connect(t, serve(t, recordingKinds(&sent,
		inTurn(older, reply(`{"revision":8}`), problem(504, "unknown-outcome"), older))))
	_, err := client.SetClusterWide(ctx, "a", 1, Allow("x"))
	is(t, err, nil)
	_, err = client.SetClusterWide(ctx, "a", 1, Allow("x"))
	is(t, err, ErrUnknownOutcome)
	equal(t, errors.Is(err, ErrDoubtful), false)
	equal(t, sent.String(), `["x"][]["x"]["x"]`)
}

func TestSingletonCampaignsAfterPanicAndResignsOnlyWhenItsFunctionHasReturned(t *testing.T) {
	t.Parallel()
	var node electorate
	var terms, resignationsAtReturn atomic.Int32
	client := connect(t, serve(t, node.serve))
	_, err := client.Singleton(ctx, "indexer", 8*time.Second, func(ctx context.Context, term *Lock) error {
		if terms.Add(1) == 1 {
			panic("no database")
		}
		<-ctx.Done()
		for renewals := node.posts.Load(); node.posts.Load() == renewals; {
			time.Sleep(10 * time.Millisecond)
		}
		resignationsAtReturn.Store(node.resignations.Load())
		return nil
	})
	is(t, err, nil)
	eventually(t, "the second term", func() bool { return terms.Load() == 2 })
	is(t, client.Close(), nil)
	equal(t, resignationsAtReturn.Load(), 1)
	equal(t, node.resignations.Load(), 2)
}

func TestCloseGivesUpOnSingletonThatDoesNotStop(t *testing.T) {
	t.Parallel()
	var node electorate
	client, testEnded := connect(t, serve(t, node.serve)), within(t, time.Minute).Done()
	task, err := client.Singleton(ctx, "indexer", 3*time.Second, func(context.Context, *Lock) error {
		<-testEnded
		return nil
	})
	is(t, err, nil)
	is(t, task.Close(), nil)
	equal(t, node.resignations.Load(), 1)
}

func TestClaimWithUnknownOutcomeRunsJobOnlyIfItWasStored(t *testing.T) {
	t.Parallel()
	for claimPrefix, want := range map[string]string{"": "2015-01-01 10:00:00 +0000 UTC", "another": ""} {
		var stored atomic.Pointer[[]byte]
		var reads atomic.Int32
		node := serve(t, func(w http.ResponseWriter, r *http.Request) {
			w.Header().Set("Date", "Thu, 01 Jan 2015 10:59:59 GMT")
			w.Header().Set("ETag", `"5"`)
			switch {
			case !strings.HasPrefix(r.URL.Path, "/v1/kv/"):
				new(electorate).serve(w, r)
			case r.Method == http.MethodPut && r.Header.Get("Parley-Fence") != "election/report:7":
				// Only a result has no fence. A claim without one is not stored, which fails the test.
				w.Header().Set("Parley-Revision", "6")
			case r.Method == http.MethodPut:
				body, _ := io.ReadAll(r.Body)
				body = bytes.Replace(body, []byte(`"claim":"`), []byte(`"claim":"`+claimPrefix), 1)
				stored.Store(&body)
				w.WriteHeader(http.StatusGatewayTimeout)
			case stored.Load() == nil:
				w.WriteHeader(http.StatusNotFound)
			default:
				reads.Add(1)
				w.Write(*stored.Load())
			}
		})
		var runs record
		client, _ := connectWith(t, Settings{Endpoints: []string{node}, Timeout: 2 * time.Second})
		_, err := client.OncePer(ctx, "report", time.Hour, 0, func(_ context.Context, start time.Time, _ *Lock) error {
			_, err := fmt.Fprint(&runs, start)
			return err
		})
		is(t, err, nil)
		eventually(t, "three reads", func() bool { return reads.Load() >= 3 })
		equal(t, runs.String(), want)
	}
}
