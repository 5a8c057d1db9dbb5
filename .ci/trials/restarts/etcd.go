// Calls the nodes in PARLEY_ENDPOINT through etcd's Go client until it is killed. Prints "ok" or the failure for each call.
package main

import (
	"context"
	"errors"
	"fmt"
	"log"
	"os"
	"strings"
	"time"

	etcd "go.etcd.io/etcd/client/v3"
	"go.etcd.io/etcd/client/v3/concurrency"
)

func failure[T any](_ T, err error) error { return err }

func repeat(name string, pause time.Duration, call func(context.Context) error) {
	for {
		ctx, cancel := context.WithTimeout(context.Background(), 10*time.Second)
		if err := call(ctx); err != nil {
			fmt.Printf("%s: %v\n", name, err)
		} else {
			fmt.Println("ok")
		}
		cancel()
		time.Sleep(pause)
	}
}

func main() {
	client, err := etcd.New(etcd.Config{Endpoints: strings.Split(os.Getenv("PARLEY_ENDPOINT"), ",")})
	if err != nil {
		log.Fatal(err)
	}
	session, err := concurrency.NewSession(client, concurrency.WithTTL(10))
	if err != nil {
		log.Fatal(err)
	}
	// Kubernetes watches in this way.
	events := client.Watch(etcd.WithRequireLeader(context.Background()), "etcd/watched", etcd.WithCreatedNotify())
	<-events

	const often, seldom = 50 * time.Millisecond, 500 * time.Millisecond
	go repeat("put", often, func(ctx context.Context) error { return failure(client.Put(ctx, "etcd/key", "value")) })
	go repeat("get", often, func(ctx context.Context) error { return failure(client.Get(ctx, "etcd/key")) })
	go repeat("renew", often, func(ctx context.Context) error { return failure(client.KeepAliveOnce(ctx, session.Lease())) })
	go repeat("lock", seldom, func(ctx context.Context) error {
		mutex := concurrency.NewMutex(session, "etcd/lock")
		return errors.Join(mutex.Lock(ctx), mutex.Unlock(ctx))
	})
	go repeat("watch", seldom, func(ctx context.Context) error {
		put, err := client.Put(ctx, "etcd/watched", "value")
		if err != nil {
			return err
		}
		select {
		case seen := <-events:
			if len(seen.Events) != 1 || seen.Events[0].Kv.ModRevision != put.Header.Revision {
				return fmt.Errorf("expected revision %d, but got %v (%v)", put.Header.Revision, seen.Events, seen.Err())
			}
			return nil
		case <-ctx.Done():
			return ctx.Err()
		}
	})
	<-session.Done()
	log.Fatal("the lease was lost")
}
