package parley

import (
	"context"
	"errors"
	"net/http"
	"slices"
	"sync/atomic"
	"time"
)

// Register keeps an address among the instances of a service, and registers it again if it has expired.
//
// ttl is how long the address outlives a process that has died, as for [Client.Lock]. ctx limits only the start, which
// fails if a node refuses the registration, but not during an outage.
func (c *Client) Register(ctx context.Context, service, address string, ttl time.Duration) (*Task, error) {
	ttl, err := checkTTL(ttl)
	if err := errors.Join(err, checkName(service)); err != nil {
		return nil, err
	}
	if address == "" {
		return nil, errorf("an address must not be empty")
	}
	r := &registration{
		Task:    c.newTask(ctx, "registration", service),
		key:     servicePrefix(service) + address,
		address: address,
		lease:   lease{client: c, ttl: ttl},
	}
	return c.launch(ctx, r.Task, r.refresh, r.release)
}

func servicePrefix(service string) string { return "services/" + service + "/" }

type registration struct {
	*Task
	key, address string
	lease        lease // has no id before the first write
	writeOnly    bool  // the client may not read the key
}

func (r *registration) refresh() error {
	err := ErrLockLost
	if r.lease.id != "" {
		err = r.lease.renew(r.ctx, "")
	}
	if errors.Is(err, ErrLockLost) || err == nil && r.lacksKey() {
		err = r.put()
	}
	if err == nil {
		r.succeeded()
		sleep(r.ctx, r.lease.ttl/3)
	}
	return err
}

// lacksKey notices a deletion, which a lease outlives. Only a definite answer counts, and it must not delay a renewal.
func (r *registration) lacksKey() bool {
	if r.writeOnly {
		return false
	}
	ctx, cancel := context.WithTimeout(r.ctx, r.lease.ttl/6)
	defer cancel()
	_, err := r.lease.client.Get(ctx, r.key)
	var refused *Error
	r.writeOnly = errors.As(err, &refused) && refused.Status == http.StatusForbidden
	return errors.Is(err, ErrNotFound)
}

func (r *registration) put() error {
	req := keyRequest(http.MethodPut, r.key)
	req.query.Set("ttl", milliseconds(r.lease.ttl))
	req.header.Set(idempotencyKey, randomID())
	req.header.Set("Content-Type", "text/plain; charset=utf-8")
	req.body = []byte(r.address)
	// Closing does not cancel this request, because only its response names the lease to revoke.
	ctx, cancel := context.WithTimeout(context.WithoutCancel(r.ctx), revokeTimeout)
	defer cancel()
	res, err := r.lease.client.call(ctx, req)
	if err != nil {
		return err
	}
	var written struct{ Lease string }
	err = res.decode(&written)
	r.lease.id = written.Lease
	return err
}

// release revokes the lease. Deleting the key could remove the registration of a successor with the same address.
func (r *registration) release() {
	if r.lease.id != "" {
		_ = r.lease.revoke() // After a failure, the registration ends with its TTL.
	}
}

// An InstanceList keeps the addresses of a service's instances up to date.
type InstanceList struct {
	*Task
	client    *Client
	prefix    string
	onChange  func([]string)
	addresses atomic.Pointer[[]string]

	byKey map[string]string
	next  int64 // the revision from which to watch, or 0 if the keys must be listed first
}

// Instances follows the addresses of a service. onChange, which may be nil, gets the first list before Instances
// returns, and each different one later, one at a time. ctx limits only the start, which fails during an outage.
func (c *Client) Instances(ctx context.Context, service string, onChange func([]string)) (*InstanceList, error) {
	if err := checkName(service); err != nil {
		return nil, err
	}
	l := &InstanceList{client: c, prefix: servicePrefix(service), onChange: onChange}
	if err := l.list(ctx); err != nil {
		return nil, err
	}
	if err := l.publish(); err != nil {
		return nil, &Error{cause: err}
	}
	l.Task = c.newTask(ctx, "instances", service)
	l.succeeded()
	_, err := c.launch(ctx, l.Task, l.follow, func() {})
	return l, err
}

// Get returns the sorted addresses. During an outage, the last known ones stay.
func (l *InstanceList) Get() []string { return slices.Clone(*l.addresses.Load()) }

func (l *InstanceList) list(ctx context.Context) error {
	entries, revision, err := l.client.List(ctx, l.prefix)
	if err != nil {
		return err
	}
	l.byKey, l.next = map[string]string{}, revision+1
	for _, entry := range entries {
		l.byKey[entry.Key] = string(entry.Value)
	}
	return nil
}

// follow uses a listing for one watch. Listing again after any failure also recovers from a compaction.
func (l *InstanceList) follow() error {
	if l.next == 0 {
		if err := l.list(l.ctx); err != nil {
			return err
		}
		l.apply(nil)
	}
	watcher, err := l.client.Watch(l.ctx, l.prefix, l.next)
	if l.next = 0; err != nil {
		return err
	}
	defer watcher.Close()
	l.succeeded()
	for {
		events, err := watcher.Next(l.ctx)
		if err != nil {
			return err
		}
		l.apply(events)
	}
}

func (l *InstanceList) apply(events []Event) {
	for _, event := range events {
		if event.Deleted {
			delete(l.byKey, event.Key)
		} else {
			l.byKey[event.Key] = string(event.Value)
		}
	}
	if err := l.publish(); err != nil {
		l.log.Warn("parley: the callback has failed", "error", err)
	}
}

func (l *InstanceList) publish() error {
	addresses := make([]string, 0, len(l.byKey))
	for _, address := range l.byKey {
		addresses = append(addresses, address)
	}
	slices.Sort(addresses)
	addresses = slices.Compact(addresses)
	previous := l.addresses.Swap(&addresses)
	if l.onChange == nil || previous != nil && slices.Equal(*previous, addresses) {
		return nil
	}
	return recovering(func() error {
		l.onChange(l.Get())
		return nil
	})
}
