package parley

import (
	"context"
	"errors"
	"fmt"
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

func (c *Client) grantLease(ctx context.Context, ttl time.Duration) (*lease, error) {
	// This needs no idempotency key, because a surplus lease holds nothing and expires.
	req := newRequest(http.MethodPost, "/v1/leases")
	req.body = jsonObject(map[string]string{"ttl": fmt.Sprintf("%dms", ttl.Milliseconds())})
	res, err := c.call(ctx, req)
	if err != nil {
		return nil, err
	}
	var grant struct{ ID string }
	if err := res.decode(&grant); err != nil {
		return nil, err
	}
	return &lease{client: c, id: grant.ID, ttl: ttl, renewed: res.sent}, nil
}

// renew fails with ErrLockLost if the lease has ended, or the grant that the optional fence names.
func (l *lease) renew(ctx context.Context, fence string) error {
	req := newRequest(http.MethodPost, "/v1/leases/"+escape(l.id)+":keepalive")
	req.timeout = min(req.timeout, l.ttl/4) // leaves most of the TTL for other nodes
	if fence != "" {
		req.header.Set("Parley-Fence", fence)
	}
	res, err := l.client.call(ctx, req)
	if err == nil {
		l.renewed = res.sent
	}
	return err
}

// revoke ends the lease and releases its lock. It works while the client is closing, too.
func (l *lease) revoke() error {
	ctx, cancel := context.WithTimeout(context.Background(), min(revokeTimeout, l.client.timeout))
	defer cancel()
	req := newRequest(http.MethodDelete, "/v1/leases/"+escape(l.id))
	req.header.Set(idempotencyKey, randomID())
	if _, err := l.client.cluster.send(ctx, req); !errors.Is(err, ErrLockLost) {
		return err
	}
	return nil
}
