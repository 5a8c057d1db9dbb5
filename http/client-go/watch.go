package parley

import (
	"bufio"
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"io"
	"net/http"
	"net/url"
	"strconv"
	"strings"
	"sync"
	"time"
)

// streamTimeout is how long a stream may be quiet. A node sends a bookmark at least every 15 seconds.
const streamTimeout = 25 * time.Second

// An Event is the change of one key. The entry of a deleted key has no value.
type Event struct {
	Entry
	Deleted bool
}

// A Watcher delivers every change of a range of keys once and in order, whatever happens to nodes and connections.
// It reads no further ahead than the caller of [Watcher.Next], so a slow caller uses no memory.
type Watcher struct {
	cluster *cluster
	prefix  string
	ctx     context.Context
	cancel  context.CancelCauseFunc
	closed  chan struct{}

	mu     sync.Mutex
	next   int64     // the first revision that has not been delivered, or 0 until the first bookmark
	log    string    // the log that the revisions belong to; empty until a node has named it
	stream *exchange // nil between connections
	lines  *bufio.Scanner
}

// Watch follows the keys with a prefix, beginning with the revision from. With 0, it delivers every change after the
// call. ctx limits only the start, and the watch lasts until it or the client is closed.
func (c *Client) Watch(ctx context.Context, prefix string, from int64) (*Watcher, error) {
	task, end := c.begin(context.WithoutCancel(ctx))
	w := &Watcher{cluster: c.cluster, prefix: prefix, next: from, closed: make(chan struct{})}
	w.ctx, w.cancel = context.WithCancelCause(task)
	context.AfterFunc(w.ctx, func() {
		defer close(w.closed)
		defer end()
		w.mu.Lock()
		defer w.mu.Unlock()
		w.disconnect()
	})
	ctx, cancel := context.WithTimeout(ctx, c.timeout)
	defer cancel()
	if _, err := w.receive(ctx); err != nil { // Every stream begins with a bookmark.
		w.Close()
		return nil, err
	}
	return w, nil
}

// Next waits for the next revision that changes the keys, and returns its events. It waits through outages for as long
// as ctx allows.
//
// After [ErrCompacted], list the keys again and start a new watch. After any other error except [ErrClosed], another
// call of Next continues without a gap.
func (w *Watcher) Next(ctx context.Context) ([]Event, error) {
	for {
		if events, err := w.receive(ctx); err != nil || len(events) > 0 {
			return events, err
		}
	}
}

// Close ends the watch, and with it any call of Next that is waiting.
func (w *Watcher) Close() {
	w.cancel(ErrClosed)
	<-w.closed
}

// receive waits for one message from any node. A bookmark has no events.
func (w *Watcher) receive(ctx context.Context) (events []Event, err error) {
	w.mu.Lock()
	defer w.mu.Unlock()
	if w.ctx.Err() != nil {
		return nil, &Error{cause: ErrClosed}
	}
	ctx, cancel := context.WithCancelCause(ctx)
	defer cancel(nil)
	defer context.AfterFunc(w.ctx, func() { cancel(ErrClosed) })()
	gaveUpWaiting := false
	err = w.cluster.retry(ctx, func(node int32) (failure *Error) {
		if w.stream == nil {
			if failure = w.connect(ctx, node); failure != nil {
				return failure
			}
		}
		if events, failure = w.read(ctx); failure != nil {
			gaveUpWaiting = ctx.Err() != nil
			w.disconnect()
		}
		return failure
	})
	if gaveUpWaiting { // A stream without changes is no outage.
		return nil, &Error{cause: context.Cause(ctx)}
	}
	return events, err
}

func (w *Watcher) connect(ctx context.Context, node int32) (failure *Error) {
	req := newRequest(http.MethodGet, "/v1/watch")
	req.query = url.Values{"prefix": {w.prefix}, "base64": {"true"}}
	if w.next != 0 {
		req.query.Set("from", strconv.FormatInt(w.next, 10))
	}
	// A client that accepts nothing but events would get a 503 as an event.
	req.header.Set("Accept", "text/event-stream, application/json;q=0.5")
	// The stream outlives ctx, which may cancel it only until it is open.
	streamCtx, cancel := context.WithCancelCause(context.WithoutCancel(ctx))
	defer context.AfterFunc(ctx, func() { cancel(context.Cause(ctx)) })()
	if w.stream, failure = w.cluster.open(streamCtx, node, req); failure != nil {
		return failure
	}
	log := w.stream.response.Header.Get("Parley-Log")
	if w.next != 0 && w.log != "" && log != "" && log != w.log { // The cluster's data has been replaced.
		w.disconnect()
		return historyGone()
	}
	w.log = cmp.Or(log, w.log)
	w.lines = bufio.NewScanner(w.stream.response.Body)
	w.lines.Buffer(nil, maxBodyBytes)
	return nil
}

func historyGone() *Error {
	return &Error{Status: http.StatusGone, Type: "compacted", cause: ErrCompacted}
}

func (w *Watcher) disconnect() {
	if w.stream != nil {
		w.stream.close()
		w.stream, w.lines = nil, nil
	}
}

// read takes one message from the stream, and advances the watch past it.
func (w *Watcher) read(ctx context.Context) ([]Event, *Error) {
	stream := w.stream
	// A caller that stops waiting is no reason to leave the node, so the cause is never a timeout.
	defer context.AfterFunc(ctx, func() { stream.cancel(context.Canceled) })()
	stream.timer.Reset(streamTimeout)
	defer stream.timer.Stop()

	name, data, err := nextServerEvent(w.lines)
	var message struct {
		Revision int64
		Events   []struct {
			entryJSON
			Type string
		}
	}
	switch {
	case err != nil:
		return nil, stream.fail(err)
	case name == "closing":
		return nil, stream.fail(errors.New("the node is stopping"))
	case name == "lagged":
		return nil, historyGone()
	case json.Unmarshal([]byte(data), &message) != nil:
		return nil, stream.fail(errNotParley)
	case message.Revision < w.next:
		return nil, nil
	}
	w.next = message.Revision + 1
	events := make([]Event, len(message.Events))
	for i, event := range message.Events {
		event.Revision = message.Revision
		events[i] = Event{Entry: event.entry(), Deleted: event.Type == "delete"}
	}
	return events, nil
}

// nextServerEvent returns the next complete server-sent event. A node writes the data of an event on one line.
func nextServerEvent(lines *bufio.Scanner) (name, data string, err error) {
	for lines.Scan() {
		switch field, value, _ := strings.Cut(lines.Text(), ": "); {
		case field == "event":
			name = value
		case field == "data":
			data = value
		case len(lines.Bytes()) == 0 && data != "":
			return name, data, nil
		}
	}
	return "", "", cmp.Or(lines.Err(), io.ErrUnexpectedEOF)
}
