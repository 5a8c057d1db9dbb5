package parley

import (
	"context"
	"errors"
	"net/http"
	"time"
)

const revokeTimeout = 5 * time.Second

// A lease lasts for at least ttl from the time renewed. One goroutine uses it at a time.
type lease struct {
	client  *Client
	id      string
	ttl     time.Duration
	renewed time.Time // when the last successful renewal was sent
}

// renew fails with ErrLockLost if the lease has ended, or the grant that the optional fence names.
func (l *lease) renew(ctx context.Context, fence string) error {
	req := newRequest(http.MethodPost, "/v1/leases/"+escape(l.id)+":keepalive")
	req.timeout = min(req.timeout, l.ttl/4) // leaves most of the TTL for other nodes
	if fence != "" {
		req.header.Set(fenceHeader, fence)
	}
	res, err := l.client.call(ctx, req)
	if err == nil {
		l.renewed = res.sent
	}
	return err
}

// revoke ends the lease and releases its lock. It works while the client is closing, too.
func (l *lease) revoke() error {
	ctx, cancel := l.client.cleanupContext()
	defer cancel()
	return l.revokeWithin(ctx)
}

func (l *lease) revokeWithin(ctx context.Context) error {
	req := newRequest(http.MethodDelete, "/v1/leases/"+escape(l.id))
	req.header.Set(idempotencyKey, randomID())
	if _, err := l.client.cluster.send(ctx, req); !errors.Is(err, ErrLockLost) {
		return err
	}
	return nil
}

func (c *Client) cleanupContext() (context.Context, context.CancelFunc) {
	return context.WithTimeout(context.Background(), min(revokeTimeout, c.timeout))
}

// leaseHasEnded tells a refusal of the request's own lease from that of a fence. Both are ErrLockLost.
func leaseHasEnded(err error) bool {
	var refused *Error
	return errors.As(err, &refused) && (refused.Type == "no-such-lease" || refused.Type == "lease-not-found")
}
