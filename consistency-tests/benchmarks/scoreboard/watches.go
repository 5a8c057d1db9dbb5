package main

import (
	"bufio"
	"context"
	"fmt"
	"io"
	"log"
	"net/http"
	"os"
	"strings"

	etcd "go.etcd.io/etcd/client/v3"
)

const idleWatches = 10_000

// One of Parley's own APIs, whose watches are streams of server-sent events with one connection each.
type watchAPI struct{ putPath, watchPath, keyParameter string }

var (
	keyAPI    = watchAPI{"/v1/kv/", "/v1/watch", "key"}
	configAPI = watchAPI{"/v1/config/", "/v1/config-watch", "path"}
)

// Sends a request to the next node.
func trySend(ctx context.Context, method, path, body string) (io.ReadCloser, error) {
	node := endpoints[int(serial.Add(1))%len(endpoints)]
	request := must(http.NewRequestWithContext(ctx, method, "http://"+node+path, strings.NewReader(body)))
	request.Header.Set("Content-Type", "application/json")
	response, err := http.DefaultClient.Do(request)
	if err != nil {
		return nil, err
	}
	if response.StatusCode >= 300 {
		defer response.Body.Close()
		return nil, fmt.Errorf("%s %s: %s", method, path, must(io.ReadAll(response.Body)))
	}
	return response.Body, nil
}

func send(method, path, body string) io.ReadCloser { return must(trySend(ctx, method, path, body)) }

func (api watchAPI) open(parameter, name string) *bufio.Scanner {
	return bufio.NewScanner(send("GET", api.watchPath+"?"+parameter+"="+name, ""))
}

func awaitChange(stream *bufio.Scanner) error {
	for stream.Scan() {
		if strings.Contains(stream.Text(), `"events":[{`) {
			return nil
		}
	}
	return fmt.Errorf("the watch has ended: %v", stream.Err())
}

// A put, until every watcher has its event.
func (api watchAPI) fanOut(watchers int) func(*etcd.Client) operation {
	return func(*etcd.Client) operation {
		name, changes := "watched/"+run, 0
		streams := make([]*bufio.Scanner, watchers)
		for i := range streams {
			streams[i] = api.open(api.keyParameter, name)
		}
		return func() error {
			changes++
			response := send("PUT", api.putPath+name, fmt.Sprint(changes))
			defer response.Close()
			for _, stream := range streams {
				if err := awaitChange(stream); err != nil {
					return err
				}
			}
			return failure(io.Copy(io.Discard, response))
		}
	}
}

func (api watchAPI) idleWatch(prefix string) {
	stream := api.open("prefix", prefix)
	go func() { log.Fatalf("the watch of %s did not stay idle: %v", prefix, awaitChange(stream)) }()
}

// Spreads watches over 30 clients. Each client has one stream, to one of the nodes.
func idleEtcdWatches() func(prefix string) {
	clients := make([]*etcd.Client, 30)
	for i := range clients {
		clients[i] = connect()
	}
	return func(prefix string) {
		channel := clients[int(serial.Add(1))%len(clients)].Watch(ctx, prefix, etcd.WithPrefix())
		go func() { log.Fatalf("the watch of %s did not stay idle: %v", prefix, <-channel) }()
	}
}

// Opens the idle watches, prints an empty line, and keeps them open until the end of the input. Their prefixes lie between the keys that
// the loads write, so that a store cannot rule them all out with one comparison.
func holdWatches(open func(prefix string)) {
	inParallel(idleWatches, 20, func(i int) { open(key(i*keys/idleWatches) + "/") })
	fmt.Println()
	awaitEndOfInput()
	os.Exit(0) // A return would first cancel the watches, which they would report as a failure.
}
