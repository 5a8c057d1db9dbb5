// Runs one load against any store that speaks etcd's API, through etcd's own Go client.
// Usage: loads ENDPOINTS LOAD|TASK SECONDS. Clients balance over all endpoints, as applications do.
// A load prints an empty line when its workers are prepared, and a line of JSON when they have finished. It exits at the end of its input.
// For TLS, the variable PKI names the output of "parley cert create".
package main

import (
	"context"
	"encoding/json"
	"fmt"
	"io"
	"log"
	"os"
	"slices"
	"strconv"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"go.etcd.io/etcd/client/pkg/transport"
	etcd "go.etcd.io/etcd/client/v3"
	"go.uber.org/zap"
)

var (
	endpoints = strings.Split(os.Args[1], ",")
	pki       = os.Getenv("PKI")
)

// Tasks prepare a cluster for loads, and measure nothing.
var tasks = map[string]func(){
	"fill":           func() { fill(key, 256) },
	"fill-for-wrk":   func() { fill(wrkKey, 128) },
	"enforce-access": enforceAccess,
	"hold-etcd":      func() { holdWatches(idleEtcdWatches()) },
	"hold-keys":      func() { holdWatches(keyAPI.idleWatch) },
	"hold-config":    func() { holdWatches(configAPI.idleWatch) },
	"write-history":  writeHistory,
	"resume-etcd":    func() { resumeWatches(resumingEtcdWatches()) },
	"resume-keys":    func() { resumeWatches(resumingKeyWatch) },
}

func must[T any](result T, err error) T {
	if err != nil {
		log.Fatal(err)
	}
	return result
}

// The caller reads the servers' processor time before it lets this program close its connections.
func awaitEndOfInput() { must(io.Copy(io.Discard, os.Stdin)) }

func connect() *etcd.Client {
	config := etcd.Config{Endpoints: endpoints, Logger: zap.NewNop()}
	if pki != "" {
		files := transport.TLSInfo{CertFile: pki + "/client.pem", KeyFile: pki + "/client.pem", TrustedCAFile: pki + "/ca.pem"}
		config.TLS = must(files.ClientConfig())
	}
	c := must(etcd.New(config))
	if pki != "" {
		awaitHandshakes(c)
	}
	return c
}

// The client connects in the background, and its TLS handshakes would take a large part of a short window.
func awaitHandshakes(c *etcd.Client) {
	for members := map[uint64]bool{}; len(members) < len(endpoints); {
		members[must(c.Get(ctx, key(0), etcd.WithSerializable())).Header.MemberId] = true
	}
}

func main() {
	seconds, _ := strconv.ParseFloat(os.Args[3], 64)
	window := time.Duration(seconds * float64(time.Second))
	var cancel context.CancelFunc
	ctx, cancel = context.WithTimeout(context.Background(), window+3*time.Minute)
	defer cancel()
	if task, found := tasks[os.Args[2]]; found {
		task()
	} else if prepare, found := steadyAPIs[os.Args[2]]; found {
		measureSteadily(prepare(), window)
	} else {
		measure(loads[os.Args[2]], window)
	}
}

func measure(chosen load, window time.Duration) {
	var clients []*etcd.Client
	for len(clients) < min(chosen.workers, 8) {
		clients = append(clients, connect())
	}
	operations := make([]operation, chosen.workers)
	for i := range operations {
		operations[i] = chosen.prepare(clients[i%len(clients)])
	}
	var group sync.WaitGroup
	var failed atomic.Int64
	times := make([][]float64, len(operations))
	fmt.Println()
	began := time.Now()
	for i := range operations {
		group.Add(1)
		go func(i int) {
			defer group.Done()
			for start := time.Now(); start.Sub(began) < window; start = time.Now() {
				if err := operations[i](); err == nil {
					times[i] = append(times[i], time.Since(start).Seconds()*1000)
				} else if failed.Add(1) == 1 {
					log.Print(err)
				}
			}
		}(i)
	}
	group.Wait()
	elapsed, all := time.Since(began).Seconds(), slices.Concat(times...)
	if len(all) == 0 {
		log.Fatal("no operation succeeded")
	}
	slices.Sort(all)
	json.NewEncoder(os.Stdout).Encode(map[string]any{
		"count": len(all), "rate": float64(len(all)) / elapsed, "p50": all[len(all)/2], "p99": all[len(all)*99/100], "failed": failed.Load(),
	})
	awaitEndOfInput()
}
