package main

import (
	"context"
	"encoding/json"
	"fmt"
	"log"
	"math/rand"
	"os"
	"slices"
	"sync"
	"time"

	etcd "go.etcd.io/etcd/client/v3"
)

const requestTimeout = 5 * time.Second

type request func(context.Context) error

// The traffic of an ordinary day has these requests, so many times a second. A watch is a write, until another client has the event.
var steadyRates = map[string]float64{"get": 200, "put": 50, "renew": 30, "watch": 20}

// Each function prepares the requests of steadyRates for one API.
var steadyAPIs = map[string]func() map[string]request{"steady-etcd": etcdRequests, "steady-http": httpRequests}

// Holds a channel for each written value whose event has not arrived yet.
type pendingEvents struct{ channels sync.Map }

func (pending *pendingEvents) arrive(value string) {
	if arrived, found := pending.channels.LoadAndDelete(value); found {
		close(arrived.(chan struct{}))
	}
}

func (pending *pendingEvents) awaitAfter(write func(ctx context.Context, value string) error) request {
	return func(ctx context.Context) error {
		unique, arrived := fmt.Sprint(run, "-", serial.Add(1)), make(chan struct{})
		pending.channels.Store(unique, arrived)
		if err := write(ctx, unique); err != nil {
			return err
		}
		select {
		case <-arrived:
			return nil
		case <-ctx.Done():
			return ctx.Err()
		}
	}
}

func etcdRequests() map[string]request {
	writer, reader, small := connect(), connect(), value(256)
	lease := must(writer.Grant(ctx, 10))
	var pending pendingEvents
	responses := reader.Watch(ctx, "watched/", etcd.WithPrefix(), etcd.WithCreatedNotify())
	<-responses
	go func() {
		for response := range responses {
			for _, event := range response.Events {
				pending.arrive(string(event.Kv.Value))
			}
		}
	}()
	return map[string]request{
		"get":   func(ctx context.Context) error { return failure(reader.Get(ctx, key(rand.Intn(keys)))) },
		"put":   func(ctx context.Context) error { return failure(writer.Put(ctx, key(rand.Intn(keys)), small)) },
		"renew": func(ctx context.Context) error { return failure(writer.KeepAliveOnce(ctx, lease.ID)) },
		"watch": pending.awaitAfter(func(ctx context.Context, value string) error {
			return failure(writer.Put(ctx, "watched/setting", value))
		}),
	}
}

// Starts the request at random moments, whether or not earlier requests have ended. A latency counts from the moment at which the
// request was due, so a pause of the store delays every request that falls into the pause.
func atRate(rate float64, window time.Duration, send request) map[string]float64 {
	var group sync.WaitGroup
	var lock sync.Mutex
	var times []float64
	failed := 0.0
	for due, end := time.Now(), time.Now().Add(window); due.Before(end); due = due.Add(time.Duration(rand.ExpFloat64() / rate * 1e9)) {
		time.Sleep(time.Until(due))
		group.Add(1)
		go func(due time.Time) {
			defer group.Done()
			limited, cancel := context.WithTimeout(ctx, requestTimeout)
			defer cancel()
			err := send(limited)
			lock.Lock()
			defer lock.Unlock()
			times = append(times, time.Since(due).Seconds()*1000)
			if err != nil {
				if failed++; failed == 1 {
					log.Print(err)
				}
			}
		}(due)
	}
	group.Wait()
	slices.Sort(times)
	return map[string]float64{"p50": times[len(times)/2], "p99": times[len(times)*99/100], "max": times[len(times)-1], "failed": failed}
}

func measureSteadily(requests map[string]request, window time.Duration) {
	var group sync.WaitGroup
	var lock sync.Mutex
	results := map[string]any{}
	fmt.Println()
	for name := range requests {
		group.Add(1)
		go func(name string) {
			defer group.Done()
			result := atRate(steadyRates[name], window, requests[name])
			lock.Lock()
			defer lock.Unlock()
			results[name] = result
		}(name)
	}
	group.Wait()
	json.NewEncoder(os.Stdout).Encode(results)
}

// All workers of a greedy neighbour share one client, so that the store sees one caller.
var neighbourClient = sync.OnceValue(connect)

func lister(*etcd.Client) operation {
	c := neighbourClient()
	return func() error { return read(c, 10_000, "key/0000", etcd.WithPrefix()) }
}

func loader(*etcd.Client) operation {
	c, large := neighbourClient(), value(4000)
	return func() error {
		puts := make([]etcd.Op, 100)
		for i, first := 0, rand.Intn(keys); i < len(puts); i++ {
			puts[i] = etcd.OpPut("loaded/"+key(first+i), large)
		}
		return failure(c.Txn(ctx).Then(puts...).Commit())
	}
}
