package parley

import (
	"context"
	"errors"
	"fmt"
	"io"
	"net/http"
	"strings"
	"testing"
	"time"
)

func bookmark(revision int) string {
	return fmt.Sprintf("event: bookmark\nid: %d\ndata: {\"revision\":%[1]d}\n\n", revision)
}

func change(revision int, kind string) string {
	const format = `data: {"revision":%d,"events":[{"type":%q,"key":"a"}]}` + "\n\n"
	return fmt.Sprintf(format, revision, kind)
}

func stream(staysOpen bool, events ...string) http.HandlerFunc {
	return func(w http.ResponseWriter, r *http.Request) {
		io.WriteString(w, "retry: 1000\n\n"+strings.Join(events, ""))
		w.(http.Flusher).Flush()
		if staysOpen {
			hang(w, r)
		}
	}
}

func TestWatchResumesWithoutGapOrRepetition(t *testing.T) {
	t.Parallel()
	var starts record
	streams := inTurn(
		stream(false, bookmark(4)),
		stream(false, bookmark(4), change(5, "put"), change(6, "delete")[:30]),
		stream(true, bookmark(4), change(5, "put"), change(6, "delete"), "event: closing\ndata: {}\n\n"),
		stream(true, bookmark(6), "event: lagged\ndata: {\"compacted_revision\":9}\n\n"),
	)
	watcher, err := connect(t, serve(t, func(w http.ResponseWriter, r *http.Request) {
		fmt.Fprintf(&starts, "[%s]", r.FormValue("from"))
		streams(w, r)
	})).Watch(ctx, "", 0)
	is(t, err, nil)
	for _, want := range []string{"[{{a [] 5} false}]", "[{{a [] 6} true}]"} {
		events, err := watcher.Next(within(t, 10*time.Second))
		is(t, err, nil)
		equal(t, fmt.Sprint(events), want)
	}
	_, err = watcher.Next(within(t, 10*time.Second))
	is(t, err, ErrCompacted)
	equal(t, starts.String(), "[][5][6][7]")
}

func TestWatchEndsAtAnotherLog(t *testing.T) {
	t.Parallel()
	ofLog := func(log, event string) http.HandlerFunc {
		return func(w http.ResponseWriter, r *http.Request) {
			w.Header().Set("Parley-Log", log)
			stream(false, event)(w, r)
		}
	}
	node := serve(t, inTurn(ofLog("former", bookmark(1)), stream(false, change(2, "put")), ofLog("new", change(9, "put"))))
	watcher, err := connect(t, node).Watch(ctx, "", 0)
	is(t, err, nil)
	_, err = watcher.Next(within(t, 30*time.Second))
	is(t, err, nil)
	_, err = watcher.Next(within(t, 30*time.Second))
	is(t, err, ErrCompacted)
}

func TestWatchLeavesANodeThatGoesSilent(t *testing.T) {
	t.Parallel()
	silent := serve(t, inTurn(stream(true, bookmark(1)), hang))
	watcher, err := connect(t, silent, serve(t, stream(false, bookmark(1), change(2, "put")))).Watch(ctx, "", 0)
	is(t, err, nil)
	_, err = watcher.Next(within(t, streamTimeout/2))
	is(t, err, nil)
}

func TestNextCanTimeOutAndContinue(t *testing.T) {
	t.Parallel()
	node := serve(t, inTurn(stream(true, bookmark(1)), stream(true, bookmark(1), change(2, "put"))))
	watcher, err := connect(t, node).Watch(ctx, "", 0)
	is(t, err, nil)
	_, err = watcher.Next(within(t, 500*time.Millisecond))
	is(t, err, context.DeadlineExceeded)
	equal(t, errors.Is(err, ErrUnavailable), false)
	_, err = watcher.Next(ctx)
	is(t, err, nil)
	time.AfterFunc(100*time.Millisecond, watcher.Close)
	_, err = watcher.Next(ctx)
	is(t, err, ErrClosed)
}
