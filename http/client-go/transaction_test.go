package parley

import (
	"errors"
	"fmt"
	"net/http"
	"strings"
	"sync/atomic"
	"testing"
	"time"
)

func TestTransactionKeepsBinaryDataAndReportsTheGetsOfItsBranch(t *testing.T) {
	t.Parallel()
	var sent record
	client := connect(t, serve(t, logging(&sent, reply(`{"succeeded":false,"revision":9,"results":[
		{"get":{"item":null}},{"delete":{"deleted":0}},{"get":{"item":{"value_base64":"","mod_revision":3}}}]}`), fenceHeader)))
	result, err := client.Transact(ctx, Transaction{
		When:      []Comparison{RevisionIs("\xff", 0), ValueIs("a", []byte{})},
		Then:      []Operation{OpPut("a", nil)},
		Otherwise: []Operation{OpGet("a"), OpDelete("b"), OpGet("c")},
	}, FencedBy(granted(semaphore, "s", 4)))
	is(t, err, nil)
	equal(t, fmt.Sprint(result), "{false 9 [{a [] 0} {c [] 3}]}")
	equal(t, result.Entries[0].Value == nil && result.Entries[1].Value != nil, true)
	equal(t, sent.String(), `POST /v1/txn?base64=true semaphore/s:4 {"compare":[`+
		`{"key_base64":"/w==","mod_revision":0,"op":"=","target":"mod_revision"},{"key":"a","op":"=","target":"value","value_base64":""}],`+
		`"failure":[{"get":{"key":"a"}},{"delete":{"key":"b"}},{"get":{"key":"c"}}],"success":[{"put":{"key":"a","value_base64":""}}]}`+"\n")
}

func TestForeignResponseLeavesTheOutcomeUnknown(t *testing.T) {
	t.Parallel()
	for _, body := range []string{"<html>", "{}", `{"succeeded":true,"results":[]}`} {
		client := connect(t, serve(t, reply(body)))
		_, err := client.Transact(ctx, Transaction{Then: []Operation{OpDelete("a")}})
		is(t, err, ErrUnknownOutcome)
		_, err = client.DeletePrefix(ctx, "a/")
		is(t, err, ErrUnknownOutcome)
	}
}

func leasedValue(w http.ResponseWriter, r *http.Request) {
	w.Header().Set("ETag", `"5"`)
	w.Header().Set("Parley-Lease", "3")
	w.Header().Set("Content-Type", "text/csv")
	reply("old")(w, r)
}

func TestUpdateKeepsTheLeaseAndStartsOverIfTheKeyHasChangedOrExpired(t *testing.T) {
	t.Parallel()
	var sent record
	node := inTurn(leasedValue, problem(412, "precondition-failed"),
		leasedValue, problem(409, "lease-not-found"), problem(404, "no-such-key"), written)
	client := connect(t, serve(t, logging(&sent, node, "If-Match", "If-None-Match", "Content-Type")))
	entry, err := client.Update(ctx, "a", func(value []byte, exists bool) ([]byte, error) {
		return fmt.Appendf(value, "+%t", exists), nil
	})
	equal(t, fmt.Sprintf("%s %d %v", entry.Value, entry.Revision, err), "+false 7 <nil>")
	equal(t, sent.String(),
		strings.Repeat("GET /v1/kv/a\nPUT /v1/kv/a?lease=3 \"5\" text/csv old+true\n", 2)+"GET /v1/kv/a\nPUT /v1/kv/a * +false\n")
}

func TestUpdateStartsOverOnlyAfterAConflictAndNotForEver(t *testing.T) {
	t.Parallel()
	for name, test := range map[string]struct {
		write         http.HandlerFunc
		failure, want error
		repeats       bool
	}{
		"conflicts":              {problem(412, "precondition-failed"), nil, ErrConflict, true},
		"unknown outcome":        {problem(504, "unknown-outcome"), nil, ErrUnknownOutcome, false},
		"fenced":                 {problem(409, "fenced"), nil, ErrLockLost, false},
		"the function's failure": {written, ErrConflict, ErrConflict, false},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			client, _ := connectWith(t, Settings{Timeout: 2 * time.Second, Endpoints: []string{
				serve(t, func(w http.ResponseWriter, r *http.Request) {
					if r.Method == http.MethodGet {
						leasedValue(w, r)
					} else {
						test.write(w, r)
					}
				}),
			}})
			calls := 0
			_, err := client.Update(ctx, "a", func([]byte, bool) ([]byte, error) {
				calls++
				return nil, test.failure
			})
			is(t, err, test.want)
			equal(t, calls > 1, test.repeats)
		})
	}
}

func errorOf[T any](_ T, err error) error { return err }

func TestSlipsAreRefusedBeforeAnythingIsSent(t *testing.T) {
	t.Parallel()
	var requests atomic.Int32
	c := connect(t, serve(t, func(w http.ResponseWriter, r *http.Request) {
		requests.Add(1)
		problem(400, "malformed-request")(w, r)
	}))
	keep := func(value []byte, _ bool) ([]byte, error) { return value, nil }
	deletion := []Operation{OpDelete("a")}
	slips := []error{
		errorOf(c.DeletePrefix(ctx, "")),
		errorOf(c.DeletePrefix(ctx, "a/", IfRevision(1))),
		errorOf(c.Update(ctx, "a", keep, IfRevision(1))),
		errorOf(c.Update(ctx, "a", nil)),
		errorOf(c.Transact(ctx, Transaction{Then: deletion}, IfRevision(0))),
		errorOf(c.Transact(ctx, Transaction{When: []Comparison{{}}, Then: deletion})),
		errorOf(c.Transact(ctx, Transaction{When: []Comparison{ValueIs("a", nil)}, Then: deletion})),
		errorOf(c.Transact(ctx, Transaction{Then: []Operation{{}}})),
		errorOf(c.Transact(ctx, Transaction{Otherwise: deletion})),
		errorOf(c.PutWithTTL(ctx, "a", nil, 0)),
		errorOf(c.PutWithTTL(ctx, "a", nil, 30)),
		errorOf(c.PutWithTTL(ctx, "a", nil, 1<<63-1)),
		errorOf(c.SetClusterWide(ctx, "a", 1, nil)),
		errorOf(c.Lock(ctx, "..", 0)),
		errorOf(c.Lock(ctx, "a", 1<<63-1)),
		errorOf(c.Semaphore(ctx, "a", 3, 0, 0)),
		errorOf(c.Semaphore(ctx, "a", 1, 3, 0)),
		errorOf(c.Singleton(ctx, "a", 0, nil)),
		errorOf(c.OncePer(ctx, "a", time.Hour, 0, nil)),
		errorOf(c.OnSchedule(ctx, "a", "@daily", "", 0, nil)),
		errorOf(NewFakeBinding(App[struct {
			Pool int `parley:",optinal"`
		}]{}, object{"pool": 1})),
	}
	for _, condition := range []Condition{{}, FencedBy(nil), FencedBy(&Lock{}), IfRevision(-1)} {
		slips = append(slips,
			errorOf(c.Put(ctx, "a", nil, condition)),
			errorOf(c.PutWithTTL(ctx, "a", nil, time.Minute, condition)),
			c.Delete(ctx, "a", condition),
			errorOf(c.DeletePrefix(ctx, "a/", condition)),
			errorOf(c.Update(ctx, "a", keep, condition)),
			errorOf(c.Transact(ctx, Transaction{Then: deletion}, condition)),
			errorOf(c.SetClusterWide(ctx, "a", 1, condition)),
			errorOf(c.DeleteClusterWide(ctx, "a", condition)))
	}
	for i, err := range slips {
		if !errors.As(err, new(*Error)) || errors.Is(err, ErrUnknownOutcome) {
			t.Errorf("slip %d got %v", i, err)
		}
	}
	equal(t, requests.Load(), 0)
}
