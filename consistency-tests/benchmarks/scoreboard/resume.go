package main

import (
	"bufio"
	"context"
	"fmt"
	"log"
	"net/http"
	"os"
	"strconv"
	"sync"

	etcd "go.etcd.io/etcd/client/v3"
	"go.uber.org/zap"
)

const missedRevisions = 100_000

// Opens a watch on the last node, and returns a function that waits for an event, on another node if the last one stops.
type resumingWatch func(ctx context.Context, i int, start, end string, from int64) (await func())

func inParallel(count, workers int, task func(i int)) {
	var group sync.WaitGroup
	for worker := 0; worker < workers; worker++ {
		group.Add(1)
		go func(first int) {
			defer group.Done()
			for i := first; i < count; i += workers {
				task(i)
			}
		}(worker)
	}
	group.Wait()
}

func connectTo(endpoint string) *etcd.Client {
	return must(etcd.New(etcd.Config{Endpoints: []string{endpoint}, Logger: zap.NewNop()}))
}

func writeHistory() {
	c := connect()
	inParallel(missedRevisions, 200, func(i int) { must(c.Put(ctx, key(i), "x")) })
}

func resumingEtcdWatches() resumingWatch {
	clients := make([]*etcd.Client, 300)
	for i := range clients {
		clients[i] = connectTo(endpoints[len(endpoints)-1])
		clients[i].Watch(ctx, "unused") // Later watches share this stream, and so its node.
		clients[i].SetEndpoints(endpoints...)
	}
	return func(ctx context.Context, i int, start, end string, from int64) func() {
		channel := clients[i%len(clients)].Watch(ctx, start, etcd.WithRange(end), etcd.WithRev(from))
		return func() {
			if response := <-channel; len(response.Events) != 1 {
				log.Fatalf("a watch has ended: %v", response.Err())
			}
		}
	}
}

// Ignores bookmarks, so that the watch is still as far behind when its node stops.
func resumingKeyWatch(ctx context.Context, i int, start, end string, from int64) func() {
	open := func(node int) *bufio.Scanner {
		url := fmt.Sprintf("http://%s/v1/watch?start=%s&end=%s&from=%d", endpoints[node], start, end, from)
		return bufio.NewScanner(must(http.DefaultClient.Do(must(http.NewRequestWithContext(ctx, "GET", url, nil)))).Body)
	}
	last := len(endpoints) - 1
	stream := open(last)
	return func() {
		if awaitChange(stream) != nil {
			must(0, awaitChange(open(i%last)))
		}
	}
}

// Takes one step for each line of input, and confirms it with an empty line. The line "COUNT BEHIND" opens watches that are so many
// revisions behind. The next line changes the one key that all of their ranges contain, and the third line closes them.
func resumeWatches(watch resumingWatch) {
	c, input := connectTo(endpoints[0]), bufio.NewScanner(os.Stdin)
	var count int
	var behind int64
	for round := 0; input.Scan(); round++ {
		must(fmt.Sscan(input.Text(), &count, &behind))
		prefix := fmt.Sprintf("quiet/%s/%d/", run, round)
		from := must(c.Get(ctx, prefix)).Header.Revision + 1 - behind
		watching, cancel := context.WithCancel(ctx)
		var served sync.WaitGroup
		served.Add(count)
		inParallel(count, 20, func(i int) {
			await := watch(watching, i, prefix+strconv.Itoa(i), prefix+"z", from)
			go func() {
				defer served.Done()
				await()
			}()
		})
		fmt.Println()
		input.Scan()
		must(c.Put(ctx, prefix+"changed", "x"))
		served.Wait()
		fmt.Println()
		input.Scan()
		cancel()
		fmt.Println()
	}
}
