package main

import (
	"context"
	"encoding/json"
	"io"
	"math/rand"
	"net/http"
	"strconv"
	"strings"
)

func call(ctx context.Context, method, path, body string) error {
	response, err := trySend(ctx, method, path, body)
	if err != nil {
		return err
	}
	defer response.Close()
	return failure(io.Copy(io.Discard, response))
}

// Through Parley's own API, the watched write is set_cluster_wide, which also waits for the nodes' votes.
func httpRequests() map[string]request {
	// With the default of two, overlapping requests would keep opening connections.
	http.DefaultTransport.(*http.Transport).MaxIdleConnsPerHost = 32
	small := value(256)
	var lease struct{ ID string }
	must(0, json.NewDecoder(send("POST", "/v1/leases", `{"ttl":"10s"}`)).Decode(&lease))
	var pending pendingEvents
	stream := configAPI.open(configAPI.keyParameter, "watched/setting")
	go func() {
		for awaitChange(stream) == nil {
			var change struct{ Events []struct{ Value string } }
			must(0, json.Unmarshal([]byte(strings.TrimPrefix(stream.Text(), "data:")), &change))
			for _, event := range change.Events {
				pending.arrive(event.Value)
			}
		}
	}()
	return map[string]request{
		"get":   func(ctx context.Context) error { return call(ctx, "GET", "/v1/kv/"+key(rand.Intn(keys)), "") },
		"put":   func(ctx context.Context) error { return call(ctx, "PUT", "/v1/kv/"+key(rand.Intn(keys)), small) },
		"renew": func(ctx context.Context) error { return call(ctx, "POST", "/v1/leases/"+lease.ID+":keepalive", "") },
		"watch": pending.awaitAfter(func(ctx context.Context, value string) error {
			return call(ctx, "PUT", "/v1/config/watched/setting?applied=majority", strconv.Quote(value))
		}),
	}
}
