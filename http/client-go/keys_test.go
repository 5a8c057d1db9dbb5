package parley

import (
	"errors"
	"fmt"
	"net/http"
	"strings"
	"testing"
	"time"
)

func TestWriteLeavesASilentNodeWithTheSameIdempotencyKey(t *testing.T) {
	t.Parallel()
	var seen record
	noting := func(next http.HandlerFunc) http.HandlerFunc {
		return func(w http.ResponseWriter, r *http.Request) {
			fmt.Fprintln(&seen, r.Header.Get(idempotencyKey))
			next(w, r)
		}
	}
	client := connect(t, serve(t, noting(hang)), serve(t, noting(written)))
	for range 2 {
		revision, err := client.Put(within(t, attemptTimeout-time.Second), "a", []byte("1"))
		is(t, err, nil)
		equal(t, revision, 7)
	}
	keys := strings.Fields(seen.String())
	equal(t, len(keys), 3) // The second write stays with the node that served.
	equal(t, keys[0] == keys[1] && keys[1] != keys[2], true)
}

func TestSlowRequestStaysOnAReadyNode(t *testing.T) {
	t.Parallel()
	slow := serve(t, func(w http.ResponseWriter, r *http.Request) {
		if r.URL.Path != "/readyz" {
			time.Sleep(3 * time.Second)
			written(w, r)
		}
	})
	is(t, connect(t, slow, serve(t, problem(400, "malformed-request"))).Delete(ctx, "a"), nil)
}

func TestErrorSaysWhetherAWriteMayHaveHappened(t *testing.T) {
	t.Parallel()
	unknown := problem(504, "unknown-outcome")
	for name, test := range map[string]struct {
		node    http.HandlerFunc
		want    error
		inDoubt bool
	}{
		"no connection":         {nil, ErrUnavailable, false},
		"no quorum":             {problem(503, "no-quorum"), ErrUnavailable, false},
		"no response":           {hang, ErrUnavailable, true},
		"conflict":              {problem(412, "precondition-failed"), ErrConflict, false},
		"fenced":                {problem(409, "fenced"), ErrLockLost, false},
		"doubt, then a 412":     {inTurn(unknown, problem(412, "precondition-failed")), ErrConflict, false},
		"doubt, then a 401":     {inTurn(unknown, problem(401, "unauthenticated")), ErrDenied, true},
		"doubt, then no quorum": {inTurn(unknown, problem(503, "no-quorum")), ErrUnavailable, true},
		"another server":        {reply("<html>"), errNotParley, true},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			endpoint := unreachable(t)
			if test.node != nil {
				endpoint = serve(t, test.node)
			}
			_, err := connect(t, endpoint).Put(within(t, 2*time.Second), "a", nil)
			is(t, err, test.want)
			equal(t, errors.Is(err, ErrUnknownOutcome), test.inDoubt)
		})
	}
}

func TestKeysAndConditionsReachTheNodeUnchanged(t *testing.T) {
	t.Parallel()
	var seen record
	client := connect(t, serve(t, func(w http.ResponseWriter, r *http.Request) {
		h := r.Header
		fmt.Fprintln(&seen, r.RequestURI, h["Parley-Path"], h["If-Match"], h["If-None-Match"], h["Parley-Fence"])
		written(w, r)
	}))
	is(t, client.Delete(ctx, "a b+?/ü", IfRevision(0)), nil)
	is(t, client.Delete(ctx, "/../a", IfRevision(3), FencedBy(granted(plainLock, "l.a:1,b/ü~", 5))), nil)
	equal(t, seen.String(), `/v1/kv/a%20b%2B%3F/%C3%BC [] [] [*] []
/v1/kv//%2E%2E/a [/v1/kv//%2E%2E/a] ["3"] [] [l.a%3A1%2Cb%2F%C3%BC%7E:5]
`)
}

func TestListReadsAllPages(t *testing.T) {
	t.Parallel()
	pages := map[string]string{
		"":  `{"revision":9,"items":[{"key":"a","value_base64":"MQ==","mod_revision":2}],"next":"n"}`,
		"n": `{"revision":9,"items":[{"key":"?","key_base64":"/w==","value_base64":"","mod_revision":3}],"next":null}`,
	}
	client := connect(t, serve(t, func(w http.ResponseWriter, r *http.Request) {
		reply(pages[r.FormValue("after")])(w, r)
	}))
	entries, revision, err := client.List(ctx, "")
	is(t, err, nil)
	equal(t, fmt.Sprint(entries, revision), "[{a [49] 2} {\xff [] 3}] 9")
}
