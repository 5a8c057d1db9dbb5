package parley

import (
	"context"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"sync/atomic"
	"testing"
	"time"
)

// A configNode serves one version at a time, and records each poll as "<verdict> <etag> after <running> <reason>".
type configNode struct {
	polls   record
	current atomic.Pointer[version]
	status  atomic.Int32 // of every response, unless it is 0
}

func newConfigNode(values string) *configNode {
	n := &configNode{}
	n.current.Store(&version{etag: "v1", stable: true, body: []byte(values)})
	return n
}

func (n *configNode) release(etag, values, missing string) {
	n.current.Store(&version{etag: etag, stable: true, missing: missing, body: []byte(values)})
}

func (n *configNode) rollOut(etag, values string) {
	n.current.Store(&version{etag: etag, body: []byte(values)})
}

func (n *configNode) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	if status := n.status.Load(); status != 0 {
		problem(int(status), "refused")(w, r)
		return
	}
	h := r.Header
	known := h.Get("If-None-Match")
	fmt.Fprintln(&n.polls, h.Get("Parley-Verdict"), known, "after", h.Get("Parley-Running"), h.Get("Parley-Reason"))
	if h.Get("Prefer") != "" && n.current.Load().etag == known {
		sleep(r.Context(), 100*time.Millisecond)
	}
	v := n.current.Load()
	w.Header().Set("ETag", v.etag)
	w.Header().Set("Parley-Stable", fmt.Sprint(v.stable))
	if v.etag == known {
		w.WriteHeader(http.StatusNotModified)
		return
	}
	w.Header().Set("Parley-Missing", v.missing)
	w.Write(v.body)
}

type config struct {
	DB struct {
		Pool     int    `parley:",optional"`
		Password string `parley:",optional"`
	}
}

var errTooLarge = errors.New("too large")

func (c config) Validate() error {
	if c.DB.Pool > 100 {
		return fmt.Errorf("%d for %q is %w", c.DB.Pool, c.DB.Password, errTooLarge)
	}
	return nil
}

func orders() App[config] { return App[config]{Name: "orders", Profiles: []string{"prod"}} }

func cachedOrders(t *testing.T) App[config] {
	app := orders()
	app.CacheFile = filepath.Join(t.TempDir(), "cache", "orders.json")
	return app
}

func bind(t *testing.T, node http.Handler, app App[config]) (*Binding[config], *record) {
	t.Helper()
	client, log := connectWith(t, Settings{Endpoints: []string{serve(t, node.ServeHTTP)}})
	binding, err := Bind(ctx, client, app)
	is(t, err, nil)
	return binding, log
}

func awaitPool(t *testing.T, binding *Binding[config], pool int) {
	t.Helper()
	eventually(t, fmt.Sprint("pool ", pool), func() bool { return binding.Get().DB.Pool == pool })
}

// cachedPool starts a program during an outage.
func cachedPool(t *testing.T, app App[config]) int {
	t.Helper()
	binding, err := Bind(within(t, 200*time.Millisecond), connect(t, unreachable(t)), app)
	is(t, err, nil)
	return binding.Get().DB.Pool
}

func TestRejectedChangeKeepsTheValueAndRevealsNoSecret(t *testing.T) {
	t.Parallel()
	node, app := newConfigNode(`{"db.pool":20}`), orders()
	app.Apply = func(c config) error {
		if c.DB.Pool == 13 {
			panic("cannot log in with " + c.DB.Password)
		}
		return nil
	}
	binding, log := bind(t, node, app)
	contains(t, &node.polls, "healthy v1")
	for i, pool := range []string{`"hunter2"`, "5000", "13"} {
		etag := fmt.Sprint("bad", i)
		node.rollOut(etag, `{"db.password":"hunter2","db.pool":`+pool+`}`)
		contains(t, &node.polls, "rejected "+etag+" after v1")
		equal(t, binding.Get().DB.Pool, 20)
	}
	contains(t, log, "validation failed: *** for *** is too large")
	equal(t, strings.Contains(log.String()+node.polls.String(), "hunter"), false)
	node.release("v2", `{"db.pool":30}`, "")
	awaitPool(t, binding, 30)
}

func TestRejectedFirstValueIsReportedAndReturned(t *testing.T) {
	t.Parallel()
	node := newConfigNode("")
	node.rollOut("v1", `{"db.pool":5000}`)
	_, err := Bind(ctx, connect(t, serve(t, node.ServeHTTP)), orders())
	is(t, err, ErrRejected)
	is(t, err, errTooLarge)
	contains(t, &node.polls, "rejected v1")
	contains(t, &node.polls, "leaving v1")
}

func TestRolloutThatIsRejectedAtTheStartLeavesTheStableValue(t *testing.T) {
	t.Parallel()
	node := newConfigNode("")
	node.rollOut("v2", `{"db.pool":5000}`)
	binding, _ := bind(t, http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if r.Header.Get("Parley-Verdict") == rejected {
			node.release("v1", `{"db.pool":20}`, "")
		}
		node.ServeHTTP(w, r)
	}), orders())
	equal(t, binding.Get().DB.Pool, 20)
	contains(t, &node.polls, "rejected v2")
	contains(t, &node.polls, "healthy v1")
}

func TestLateFailureRevertsEvenDuringAnOutage(t *testing.T) {
	t.Parallel()
	node, app := newConfigNode(`{"db.pool":20}`), orders()
	var failures atomic.Int32
	app.HealthCheck = func(context.Context, config) error {
		if node.status.Load() == 0 {
			return nil
		}
		failures.Add(1)
		return io.EOF
	}
	binding, _ := bind(t, node, app)
	node.rollOut("v2", `{"db.pool":50}`)
	contains(t, &node.polls, "healthy v2")
	node.status.Store(503)
	awaitPool(t, binding, 20)
	equal(t, failures.Load(), 3)
	node.status.Store(0)
	contains(t, &node.polls, "rejected v2 after v1")
}

func TestHangingHealthCheckNeverConfirms(t *testing.T) {
	t.Parallel()
	node, app := newConfigNode(`{"db.pool":20}`), orders()
	stuck := make(chan struct{})
	defer close(stuck)
	var checks atomic.Int32
	app.HealthCheck = func(context.Context, config) error {
		if checks.Add(1) > 1 {
			<-stuck
		}
		return nil
	}
	bind(t, node, app)
	node.rollOut("v2", `{"db.pool":50}`)
	contains(t, &node.polls, "trying v2")
	equal(t, strings.Count(node.polls.String(), "healthy v2"), 1)
}

func TestSlowApplyKeepsTheInstanceAlive(t *testing.T) {
	t.Parallel()
	node, app := newConfigNode(`{"db.pool":20}`), orders()
	slow := make(chan struct{})
	defer close(slow)
	app.Apply = func(c config) error {
		if c.DB.Pool == 50 {
			<-slow
		}
		return nil
	}
	bind(t, node, app)
	node.rollOut("v2", `{"db.pool":50}`)
	contains(t, &node.polls, "trying v2")
}

func TestClosingReportsWhatItKnowsOfTheEnding(t *testing.T) {
	t.Parallel()
	for name, test := range map[string]struct {
		end     func(*Client)
		header  string
		rejects bool
	}{
		"unknown":   {func(c *Client) { c.Close() }, "", false},
		"cancelled": {func(c *Client) { c.CloseWithError(context.Canceled) }, "orderly", false},
		"error":     {func(c *Client) { c.CloseWithError(io.EOF) }, "", true},
		"panic":     {func(c *Client) { defer c.CloseWithError(nil); panic("no pool") }, "", true},
	} {
		t.Run(name, func(t *testing.T) {
			node, header := newConfigNode(""), &record{}
			node.rollOut("v2", `{"db.pool":50}`)
			client := connect(t, serve(t, func(w http.ResponseWriter, r *http.Request) {
				io.WriteString(header, r.Header.Get("Parley-Ending"))
				node.ServeHTTP(w, r)
			}))
			_, err := Bind(ctx, client, orders())
			is(t, err, nil)
			err = recovering(func() error { test.end(client); return nil })
			equal(t, err != nil, name == "panic")
			equal(t, header.String(), test.header)
			equal(t, strings.Contains(node.polls.String(), "rejected v2"), test.rejects)
		})
	}
}

func TestCacheIsPrivateAndHasOnlyStableValues(t *testing.T) {
	t.Parallel()
	node, app := newConfigNode(`{"db.pool":20}`), cachedOrders(t)
	bind(t, node, app)
	node.rollOut("v2", `{"db.pool":50}`)
	contains(t, &node.polls, "healthy v2")
	equal(t, cachedPool(t, app), 20)
	info, err := os.Stat(app.CacheFile)
	is(t, err, nil)
	equal(t, info.Mode(), 0o600)

	node.release("v3", `{"db.pool":50}`, "")
	contains(t, &node.polls, "healthy v3")
	equal(t, cachedPool(t, app), 50)
	afterRejection, _ := bind(t, newConfigNode(`{"db.pool":5000}`), app)
	equal(t, afterRejection.Get().DB.Pool, 50)

	app.Profiles = []string{"test"}
	_, err = Bind(within(t, 200*time.Millisecond), connect(t, unreachable(t)), app)
	is(t, err, ErrUnavailable)
}

func TestCacheIsRemovedWhileAccessIsDenied(t *testing.T) {
	t.Parallel()
	node, app := newConfigNode(`{"db.pool":20}`), cachedOrders(t)
	isRemoved := func() bool {
		_, err := os.Stat(app.CacheFile)
		return errors.Is(err, fs.ErrNotExist)
	}
	binding, _ := bind(t, node, app)
	node.status.Store(401)
	eventually(t, "the removal", isRemoved)
	node.status.Store(0)
	eventually(t, "a new cache", func() bool { return !isRemoved() })
	is(t, binding.Close(), nil)

	_, err := Bind(ctx, connect(t, serve(t, problem(403, "forbidden"))), app)
	is(t, err, ErrDenied)
	equal(t, isRemoved(), true)
}

func TestVanishedApplicationKeepsItsValues(t *testing.T) {
	t.Parallel()
	node, app := newConfigNode(`{"db.pool":20}`), cachedOrders(t)
	binding, log := bind(t, node, app)
	for _, etag := range []string{"v2", "v3"} {
		node.release(etag, `{}`, "application, profile:prod")
		contains(t, &node.polls, "rejected "+etag)
	}
	equal(t, binding.Get().DB.Pool, 20)
	equal(t, strings.Count(log.String(), "profile=prod"), 1)
	restarted, _ := bind(t, node, app)
	equal(t, restarted.Get().DB.Pool, 20)
}

func TestRevertedRolloutOfTheFirstValuesArrives(t *testing.T) {
	t.Parallel()
	node := newConfigNode("")
	node.release("v1", `{}`, "application")
	binding, _ := bind(t, node, orders())
	node.rollOut("v2", `{"db.pool":50}`)
	awaitPool(t, binding, 50)
	node.release("v3", `{}`, "application")
	awaitPool(t, binding, 0)
}

func TestValuesOfANodeThatIgnoresVerdictsAreRefused(t *testing.T) {
	t.Parallel()
	client, _ := connectWith(t, Settings{Endpoints: []string{serve(t, func(w http.ResponseWriter, r *http.Request) {
		w.Header().Set("ETag", "v1")
		fmt.Fprint(w, `{"db.pool":99}`)
	})}})
	_, err := Bind(ctx, client, orders())
	is(t, err, errNodeTooOld)
}
