package main

import (
	"context"
	"errors"
	"fmt"
	"time"

	"dev.parley/parley"
)

func (a *adapter) coordinate(ctx context.Context, req request) (reply object, err error) {
	switch req.Op {
	case "set-cluster-wide":
		commit, err := a.change(ctx, req)
		return object{"revision": commit.Revision, "pending": append([]string{}, commit.Pending...)}, err
	case "get-config":
		var value any
		revision, err := a.client.GetClusterWide(ctx, req.Path, &value)
		if errors.Is(err, parley.ErrNotFound) {
			err = nil
		}
		return object{"value": value, "revision": revision}, err
	case "singleton":
		a.tasks[req.Op], err = a.client.Singleton(ctx, req.Name, req.ttl(), a.leader(req.Style))
	case "once-per":
		a.tasks[req.Op], err = a.client.OncePer(ctx, req.Name, seconds(req.Period), req.ttl(), a.job(req.Style))
	case "on-schedule":
		a.tasks[req.Op], err = a.client.OnSchedule(ctx, req.Name, req.Schedule, req.Zone, req.ttl(), a.job(req.Style))
	case "register":
		a.tasks[req.Op], err = a.client.Register(ctx, req.Service, req.Address, req.ttl())
	case "instances":
		a.tasks[req.Op], err = a.client.Instances(ctx, req.Service, func(addresses []string) {
			a.print(object{"event": "instances", "addresses": addresses})
		})
	case "stop":
		err = a.tasks[req.What].Close()
	default:
		err = fmt.Errorf("unknown operation %q", req.Op)
	}
	return nil, err
}

func (a *adapter) change(ctx context.Context, req request) (parley.Commit, error) {
	options := []parley.ChangeOption{parley.Allow(req.Allow...)}
	if req.IfRevision != nil {
		options = append(options, parley.IfRevision(*req.IfRevision))
	}
	if req.WaitForAll {
		options = append(options, parley.WaitForAll())
	}
	values, deletions := object{}, []string{}
	for path, value := range req.Changes {
		switch single := len(req.Changes) == 1; {
		case single && value == nil:
			return a.client.DeleteClusterWide(ctx, path, options...)
		case single:
			return a.client.SetClusterWide(ctx, path, value, options...)
		case value == nil:
			deletions = append(deletions, path)
		default:
			values[path] = value
		}
	}
	return a.client.ChangeClusterWide(ctx, values, deletions, options...)
}

func (a *adapter) leader(style string) func(context.Context, *parley.Lock) error {
	return func(ctx context.Context, term *parley.Lock) error {
		a.terms.Store(term.Token(), term)
		a.print(object{"event": "term-began", "token": term.Token()})
		ended := func() { a.print(object{"event": "term-ended", "token": term.Token()}) }
		switch style {
		case "returning":
			term.OnStop(ended)
			return nil
		case "resigning":
			term.OnStop(ended)
			return term.Unlock(ctx)
		}
		<-ctx.Done()
		ended()
		if style == "stubborn" {
			select {}
		}
		return nil
	}
}

func (a *adapter) job(style string) parley.Job {
	return func(ctx context.Context, start time.Time, _ *parley.Lock) error {
		a.print(object{"event": "ran", "period": start.UnixMilli()})
		switch style {
		case "failing":
			return errors.New("the disk is full")
		case "long":
			<-ctx.Done()
		}
		return nil
	}
}
