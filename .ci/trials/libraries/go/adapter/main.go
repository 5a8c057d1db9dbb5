// Command adapter lets the conformance suite drive the Go library, with one JSON object on each line.
package main

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"log"
	"os"
	"strconv"
	"sync"
	"sync/atomic"
	"time"

	"dev.parley/parley"
)

type object = map[string]any

type request struct {
	ID                                           any
	Op, Application, Cache, Style                string
	Key, Value, Prefix, Name, Lock               string
	Path, Service, Address, What                 string
	Changes                                      object
	Term                                         int64
	WaitForAll                                   bool `json:"wait_for_all"`
	Profiles, Allow                              []string
	Timeout, Period                              float64
	TTL                                          *float64
	Wait                                         any // seconds, or "forever"
	Healthy, Shared, Elsewhere                   bool
	Schedule, Zone, Outer, Inner, Call           string
	Limit, Permits, Workers, Times, Bytes, Count int
	When                                         []comparison
	Then, Otherwise                              []operation
	IfRevision                                   *int64 `json:"if_revision"`
}

func (r request) ttl() time.Duration {
	if r.TTL == nil {
		return 0
	}
	return seconds(*r.TTL)
}

type values map[string]any

// Validate quotes the bad value on purpose. The suite checks that the library hides it.
func (v values) Validate() error {
	if pool, ok := v["db.pool"]; ok {
		if _, err := strconv.Atoi(fmt.Sprint(pool)); err != nil {
			return fmt.Errorf("db.pool must be an integer, not %q", pool)
		}
	}
	return nil
}

type adapter struct {
	client    *parley.Client
	binding   *parley.Binding[values]
	locks     map[string]*parley.Lock
	tasks     map[string]io.Closer
	terms     sync.Map // by token
	unhealthy atomic.Bool
	output    sync.Mutex
}

func main() {
	settings := parley.SettingsFromEnv()
	if timeout, err := strconv.ParseFloat(os.Getenv("ADAPTER_TIMEOUT"), 64); err == nil {
		settings.Timeout = seconds(timeout)
	}
	client, err := parley.New(settings)
	if err != nil {
		log.Fatal(err)
	}
	defer client.Close()
	a := &adapter{client: client, locks: map[string]*parley.Lock{}, tasks: map[string]io.Closer{}}
	for input := json.NewDecoder(os.Stdin); ; {
		var req request
		if err := input.Decode(&req); err == io.EOF {
			return
		} else if err != nil {
			log.Fatal(err)
		}
		reply, err := a.handle(context.Background(), req)
		if reply == nil || err != nil {
			reply = object{}
		}
		reply["id"], reply["ok"] = req.ID, err == nil
		if err != nil {
			reply["error"], reply["outcome"] = err.Error(), "not-applied"
			if errors.Is(err, parley.ErrUnknownOutcome) {
				reply["outcome"] = "unknown"
			}
			if failure := new(parley.Error); errors.As(err, &failure) {
				reply["type"], reply["doubt"], reply["held_as"] = failure.Type, failure.Doubt, failure.HeldAs
			}
		}
		a.print(reply)
	}
}

func (a *adapter) handle(ctx context.Context, req request) (object, error) {
	switch req.Op {
	case "bind":
		return a.bind(ctx, req)
	case "typed":
		type typed struct{ DB struct{ MaxSize int } }
		binding, err := parley.Bind(ctx, a.client, parley.App[typed]{Name: req.Application, Profiles: req.Profiles})
		if err != nil {
			return nil, err
		}
		return object{"max_size": binding.Get().DB.MaxSize}, binding.Close()
	case "current":
		return object{"values": a.binding.Get()}, nil
	case "health":
		a.unhealthy.Store(!req.Healthy)
		return nil, nil
	case "close":
		return nil, a.binding.Close()
	case "get":
		entry, err := a.client.Get(ctx, req.Key)
		if errors.Is(err, parley.ErrNotFound) {
			return object{"value": nil, "revision": 0}, nil
		}
		return object{"value": string(entry.Value), "revision": entry.Revision}, err
	case "put":
		revision, err := a.put(ctx, req)
		return object{"revision": revision}, err
	case "delete":
		return nil, a.client.Delete(ctx, req.Key)
	case "delete-prefix":
		deleted, err := a.client.DeletePrefix(ctx, req.Prefix, a.fences(req)...)
		return object{"deleted": deleted}, err
	case "transaction":
		return a.transact(ctx, req)
	case "update":
		return nil, a.update(ctx, req)
	case "slip":
		return nil, a.slip(ctx, req)
	case "time":
		return a.timeCall(ctx, req)
	case "list":
		entries, _, err := a.client.List(ctx, req.Prefix)
		items := []object{}
		for _, entry := range entries {
			items = append(items, object{"key": entry.Key, "value": string(entry.Value)})
		}
		return object{"items": items}, err
	case "watch":
		watcher, err := a.client.Watch(ctx, req.Prefix, 0)
		if err == nil {
			go a.printEvents(ctx, watcher)
		}
		return nil, err
	case "lock":
		return a.lock(ctx, req)
	case "nested-lock":
		return nil, a.nestedLock(ctx, req)
	case "unlock":
		return nil, a.locks[req.Name].Unlock(ctx)
	}
	return a.coordinate(ctx, req)
}

func (a *adapter) bind(ctx context.Context, req request) (object, error) {
	if req.Timeout > 0 {
		var cancel context.CancelFunc
		ctx, cancel = context.WithTimeout(ctx, seconds(req.Timeout))
		defer cancel()
	}
	binding, err := parley.Bind(ctx, a.client, parley.App[values]{
		Name:      req.Application,
		Profiles:  req.Profiles,
		CacheFile: req.Cache,
		Apply: func(v values) error {
			if v["note"] == "hang" {
				select {}
			}
			if _, err := os.Stat("broken"); err == nil && v["note"] == "fragile" {
				return errors.New("the database is restarting")
			}
			if v["poison"] == true {
				return errors.New("the configuration is poisoned")
			}
			a.print(object{"event": "config", "values": v})
			return nil
		},
		HealthCheck: func(context.Context, values) error {
			if a.unhealthy.Load() {
				return errors.New("the adapter is unhealthy")
			}
			return nil
		},
	})
	if err != nil {
		return nil, err
	}
	a.binding = binding
	return object{"values": binding.Get()}, nil
}

func (a *adapter) printEvents(ctx context.Context, watcher *parley.Watcher) {
	for {
		events, err := watcher.Next(ctx)
		if err != nil {
			log.Print(err)
			return
		}
		for _, event := range events {
			line := object{"event": "key", "key": event.Key, "revision": event.Revision}
			if line["type"], line["value"] = "put", string(event.Value); event.Deleted {
				line["type"], line["value"] = "delete", nil
			}
			a.print(line)
		}
	}
}

func (a *adapter) print(line object) {
	a.output.Lock()
	defer a.output.Unlock()
	if err := json.NewEncoder(os.Stdout).Encode(line); err != nil {
		log.Fatal(err)
	}
}

func seconds(n float64) time.Duration { return time.Duration(n * float64(time.Second)) }
