package parley

import (
	"bytes"
	"context"
	"crypto/tls"
	"errors"
	"fmt"
	"io"
	"net"
	"net/http"
	"net/http/httptrace"
	"slices"
	"strings"
	"sync/atomic"
	"time"
)

// maxBodyBytes limits a response or an event. It leaves room for a node's largest page in JSON's longest escapes.
const maxBodyBytes = 64 << 20

var errTimeout = errors.New("no response in time")

// A cluster sends each request to the node that served last, and moves on if that node is unreachable, silent or
// unable to serve.
type cluster struct {
	settings  Settings
	nodes     []string
	current   atomic.Int32 // an index into nodes
	transport *http.Transport
	stopDials context.CancelFunc
}

func newCluster(s Settings) *cluster {
	// The transport lets a dial outlive its request, so dials need a timeout and a cancellation of their own.
	dials, stopDials := context.WithCancel(context.Background())
	dialer := &net.Dialer{Timeout: attemptTimeout}
	return &cluster{settings: s, nodes: s.Endpoints, stopDials: stopDials, transport: &http.Transport{
		DialContext: func(_ context.Context, network, address string) (net.Conn, error) {
			return dialer.DialContext(dials, network, address)
		},
		DialTLSContext: func(_ context.Context, network, address string) (net.Conn, error) {
			config, err := s.tlsConfig()
			if err != nil {
				return nil, err
			}
			return (&tls.Dialer{NetDialer: dialer, Config: config}).DialContext(dials, network, address)
		},
		MaxIdleConnsPerHost: 16,
		IdleConnTimeout:     25 * time.Second,
	}}
}

func (c *cluster) close() {
	c.stopDials()
	c.transport.CloseIdleConnections()
}

// send repeats a request until it succeeds, a node refuses it, or ctx ends.
func (c *cluster) send(ctx context.Context, req request) (res *response, err error) {
	err = c.retry(ctx, func(node int32) (failure *Error) {
		res, failure = c.sendTo(ctx, node, req)
		return failure
	})
	return res, err
}

// retry runs attempts at the current node. Its error has the last failure of each node, and says whether any attempt
// may have applied a write.
func (c *cluster) retry(ctx context.Context, attempt func(node int32) *Error) error {
	failures := make(nodeErrors, len(c.nodes))
	inDoubt := false
	for n := 1; ctx.Err() == nil && !failures.allUntrusted(); n++ {
		node := c.current.Load()
		err := attempt(node)
		if err == nil {
			return nil
		}
		inDoubt = (inDoubt || err.inDoubt) && !err.settlesDoubt()
		if !err.temporary() {
			err.inDoubt = inDoubt
			return err
		}
		if failures[node] == nil || ctx.Err() == nil { // An attempt that was cut short says less than an earlier one.
			failures[node] = err.cause
		}
		if n%len(c.nodes) == 0 {
			sleep(ctx, backoff(n/len(c.nodes)))
		}
	}
	failures = slices.DeleteFunc(failures, func(err error) bool { return err == nil })
	switch {
	case ctx.Err() == nil:
		return &Error{inDoubt: inDoubt, cause: fmt.Errorf("%w: %w", ErrUnavailable, failures)}
	case ctx.Err() == context.DeadlineExceeded && len(failures) > 0:
		return &Error{inDoubt: inDoubt, cause: fmt.Errorf("%w (%w): %w", ErrUnavailable, ctx.Err(), failures)}
	}
	return &Error{inDoubt: inDoubt, cause: context.Cause(ctx)}
}

func backoff(failures int) time.Duration {
	return min(50*time.Millisecond<<min(failures, 5), time.Second)
}

// sendTo makes one attempt, and reads the whole response.
func (c *cluster) sendTo(ctx context.Context, node int32, req request) (*response, *Error) {
	sent := time.Now()
	x, failure := c.open(ctx, node, req)
	if failure != nil {
		return nil, failure
	}
	defer x.close()
	body, err := io.ReadAll(http.MaxBytesReader(nil, x.response.Body, maxBodyBytes))
	if err != nil {
		return nil, x.fail(err)
	}
	return &response{node: node, status: x.response.StatusCode, header: x.response.Header, body: body, sent: sent}, nil
}

// An exchange is one attempt at one node. It is cancelled if the node goes silent, or when its timer fires.
type exchange struct {
	cluster  *cluster
	node     int32
	response *http.Response

	ctx     context.Context
	cancel  context.CancelCauseFunc
	timer   *time.Timer
	watched chan struct{} // closed when the watchdog has ended
	inDoubt atomic.Bool   // a write has got a connection
}

// open makes one attempt, and returns once the headers of a successful response have arrived.
func (c *cluster) open(ctx context.Context, node int32, req request) (*exchange, *Error) {
	x := &exchange{cluster: c, node: node, watched: make(chan struct{})}
	x.ctx, x.cancel = context.WithCancelCause(ctx)
	x.timer = time.AfterFunc(req.hold+req.timeout, func() { x.cancel(errTimeout) })
	go func() {
		defer close(x.watched)
		if c.leaveIfSilent(x.ctx, node, req.hold) {
			x.cancel(errTimeout)
		}
	}()
	if err := x.roundTrip(req); err != nil {
		x.close()
		return nil, err
	}
	return x, nil
}

func (x *exchange) roundTrip(req request) *Error {
	c := x.cluster
	authorization, err := c.settings.authorization()
	if err != nil {
		return &Error{cause: err} // temporary, because somebody may be replacing the file
	}
	ctx := httptrace.WithClientTrace(x.ctx, &httptrace.ClientTrace{
		GotConn: func(httptrace.GotConnInfo) { x.inDoubt.Store(req.isWrite()) },
	})
	out, err := http.NewRequestWithContext(ctx, req.method, c.nodes[x.node]+req.path, bytes.NewReader(req.body))
	if err != nil {
		return x.fail(err)
	}
	out.URL.RawQuery = strings.ReplaceAll(req.query.Encode(), "+", "%20")
	out.Header = req.header.Clone()
	if authorization != "" {
		out.Header.Set("Authorization", authorization)
	}
	// Unlike http.Client, the transport follows no redirect, so the token goes to the configured nodes only.
	if x.response, err = c.transport.RoundTrip(out); err != nil {
		return x.fail(err)
	}
	status := x.response.StatusCode
	if status < 300 || status == http.StatusNotModified || status == req.accepts {
		return nil
	}
	body, _ := io.ReadAll(io.LimitReader(x.response.Body, 1<<20)) // The status suffices if the body is lost.
	failure := refusal(c.nodes[x.node], status, body)
	failure.inDoubt = req.isWrite() && mayHaveApplied(status)
	if failure.temporary() {
		c.leave(x.node)
	}
	return failure
}

// fail describes a broken exchange, and leaves its node unless the caller has cancelled.
func (x *exchange) fail(err error) *Error {
	cause := context.Cause(x.ctx)
	if cause == nil || cause == errTimeout || cause == context.DeadlineExceeded {
		x.cluster.leave(x.node)
	}
	if cause != nil {
		err = cause
	}
	return &Error{inDoubt: x.inDoubt.Load(), cause: fmt.Errorf("%s: %w", x.cluster.nodes[x.node], err)}
}

func (x *exchange) close() {
	x.timer.Stop()
	x.cancel(nil)
	if x.response != nil {
		x.response.Body.Close()
	}
	<-x.watched
}

// leave moves on to the next node, unless another request has left this one already.
func (c *cluster) leave(node int32) {
	c.current.CompareAndSwap(node, (node+1)%int32(len(c.nodes)))
}

// nodeErrors are the failures of several nodes.
type nodeErrors []error

func (errs nodeErrors) Error() string {
	return strings.ReplaceAll(errors.Join(errs...).Error(), "\n", "; ")
}

func (errs nodeErrors) Unwrap() []error { return errs }

// allUntrusted reports whether every node has shown a certificate that the client cannot verify, which no retry fixes.
func (errs nodeErrors) allUntrusted() bool {
	return !slices.ContainsFunc(errs, func(err error) bool {
		return !errors.As(err, new(*tls.CertificateVerificationError))
	})
}
