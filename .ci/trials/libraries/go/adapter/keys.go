package main

import (
	"context"
	"errors"
	"fmt"
	"strconv"

	"dev.parley/parley"
)

type comparison struct {
	Key, Value string
	Revision   *int64
}

type operation struct{ Op, Key, Value string }

func (a *adapter) fences(req request) (fences []parley.Condition) {
	if req.Lock != "" {
		fences = append(fences, parley.FencedBy(a.locks[req.Lock]))
	}
	if term, ok := a.terms.Load(req.Term); ok {
		fences = append(fences, parley.FencedBy(term.(*parley.Lock)))
	}
	return fences
}

func (a *adapter) put(ctx context.Context, req request) (revision int64, err error) {
	conditions := a.fences(req)
	if req.IfRevision != nil {
		conditions = append(conditions, parley.IfRevision(*req.IfRevision))
	}
	if req.TTL != nil {
		return a.client.PutWithTTL(ctx, req.Key, []byte(req.Value), req.ttl(), conditions...)
	}
	return a.client.Put(ctx, req.Key, []byte(req.Value), conditions...)
}

func (a *adapter) transact(ctx context.Context, req request) (object, error) {
	txn := parley.Transaction{Then: operations(req.Then), Otherwise: operations(req.Otherwise)}
	for _, each := range req.When {
		if each.Revision != nil {
			txn.When = append(txn.When, parley.RevisionIs(each.Key, *each.Revision))
		} else {
			txn.When = append(txn.When, parley.ValueIs(each.Key, []byte(each.Value)))
		}
	}
	result, err := a.client.Transact(ctx, txn, a.fences(req)...)
	values := make([]any, len(result.Entries))
	for i, entry := range result.Entries {
		if entry.Revision != 0 {
			values[i] = string(entry.Value)
		}
	}
	return object{"succeeded": result.Succeeded, "revision": result.Revision, "values": values}, err
}

func operations(branch []operation) (all []parley.Operation) {
	for _, each := range branch {
		all = append(all, map[string]parley.Operation{
			"put":    parley.OpPut(each.Key, []byte(each.Value)),
			"delete": parley.OpDelete(each.Key),
			"get":    parley.OpGet(each.Key),
		}[each.Op])
	}
	return all
}

func (a *adapter) update(ctx context.Context, req request) (err error) {
	fences, results := a.fences(req), make(chan error)
	for range req.Workers {
		go func() {
			var err error
			for i := 0; i < req.Times && err == nil; i++ {
				_, err = a.client.Update(ctx, req.Key, increment, fences...)
			}
			results <- err
		}()
	}
	for range req.Workers {
		err = errors.Join(err, <-results)
	}
	return err
}

func increment(value []byte, exists bool) ([]byte, error) {
	if !exists {
		return []byte("1"), nil
	}
	n, err := strconv.Atoi(string(value))
	return []byte(strconv.Itoa(n + 1)), err
}

func (a *adapter) slip(ctx context.Context, req request) error {
	condition, ok := map[string]parley.Condition{"empty-condition": {}, "empty-fence": parley.FencedBy(nil)}[req.What]
	if !ok {
		return fmt.Errorf("the slip %q does not compile in Go", req.What)
	}
	_, err := a.client.Put(ctx, req.Key, []byte("slipped"), condition)
	return err
}
