package main

import (
	"cmp"
	"context"
	"errors"
	"time"

	"dev.parley/parley"
)

func (a *adapter) lock(ctx context.Context, req request) (object, error) {
	lock, err := a.acquire(ctx, req)
	if err != nil {
		return nil, err
	}
	a.locks[req.Name] = lock
	context.AfterFunc(lock.Context(), func() {
		if errors.Is(context.Cause(lock.Context()), parley.ErrLockLost) {
			a.print(object{"event": "lock-lost", "name": req.Name})
		}
	})
	return object{"token": lock.Token()}, nil
}

func (a *adapter) acquire(ctx context.Context, req request) (*parley.Lock, error) {
	wait, _ := req.Wait.(float64)
	if wait > 0 {
		var cancel context.CancelFunc
		ctx, cancel = context.WithTimeout(ctx, seconds(wait))
		defer cancel()
	}
	exclusive, shared, semaphore := a.client.TryLock, a.client.TrySharedLock, a.client.TrySemaphore
	if wait > 0 || req.Wait == "forever" {
		exclusive, shared, semaphore = a.client.Lock, a.client.SharedLock, a.client.Semaphore
	}
	switch {
	case req.Limit > 0:
		return semaphore(ctx, req.Name, req.Limit, cmp.Or(req.Permits, 1), req.ttl())
	case req.Shared:
		return shared(ctx, req.Name, req.ttl())
	}
	return exclusive(ctx, req.Name, req.ttl())
}

func (a *adapter) nestedLock(ctx context.Context, req request) error {
	owner, endOuter, err := a.holdOuter(ctx, req)
	if err != nil {
		return err
	}
	defer endOuter()
	if req.Elsewhere {
		owner = ctx
		time.AfterFunc(time.Second, endOuter)
	}
	inner := request{Name: req.Name, Wait: 60.0}
	if req.Inner == "semaphore" {
		inner.Limit = 2
	}
	lock, err := a.acquire(owner, inner)
	if err != nil {
		return err
	}
	return lock.Unlock(ctx)
}

// holdOuter returns the context that owns the outer lock or term.
func (a *adapter) holdOuter(ctx context.Context, req request) (owner context.Context, end func(), err error) {
	if req.Outer == "lock" {
		lock, err := a.client.Lock(ctx, req.Name, 0)
		if err != nil {
			return nil, nil, err
		}
		return lock.Context(), func() { _ = lock.Unlock(ctx) }, nil
	}
	owners := make(chan context.Context, 1)
	task, err := a.client.Singleton(ctx, req.Name, 0, func(ctx context.Context, _ *parley.Lock) error {
		owners <- ctx
		<-ctx.Done()
		return nil
	})
	if err != nil {
		return nil, nil, err
	}
	return <-owners, func() { _ = task.Close() }, nil
}
