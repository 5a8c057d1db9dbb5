package parley

import (
	"context"
	"io"
	"net/http"
	"slices"
	"sync"
	"time"
)

const (
	suspectAfter  = time.Second // how late a response or a probe may be
	probeInterval = 4 * time.Second
)

type nodeHealth int

const (
	unresponsive nodeHealth = iota
	notReady
	ready
)

// leaveIfSilent watches over an exchange until ctx ends. It returns true if it has moved on to a healthier node.
//
// A timeout cannot tell a slow request from a silent node. So while a response is overdue, the client probes the
// node's /readyz. If the node is not ready within a second, the client probes all nodes, and moves only if another one
// is in a better state. A slow network or a busy client delays all probes alike, and therefore moves nothing.
func (c *cluster) leaveIfSilent(ctx context.Context, node int32, hold time.Duration) bool {
	for pause := hold + suspectAfter; len(c.nodes) > 1 && sleep(ctx, pause); pause = probeInterval {
		own := c.probe(ctx, int(node))
		if own == ready {
			continue
		}
		if best, health := c.healthiest(ctx); health > own && best != node && ctx.Err() == nil {
			c.current.CompareAndSwap(node, best)
			return true
		}
	}
	return false
}

// healthiest probes all nodes at once, and stops at the first one that is ready.
func (c *cluster) healthiest(ctx context.Context) (node int32, health nodeHealth) {
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	results := make([]nodeHealth, len(c.nodes))
	var probes sync.WaitGroup
	for i := range c.nodes {
		probes.Add(1)
		go func() {
			defer probes.Done()
			if results[i] = c.probe(ctx, i); results[i] == ready {
				cancel()
			}
		}()
	}
	probes.Wait()
	health = slices.Max(results)
	return int32(slices.Index(results, health)), health
}

func (c *cluster) probe(ctx context.Context, node int) nodeHealth {
	ctx, cancel := context.WithTimeout(ctx, suspectAfter)
	defer cancel()
	req, err := http.NewRequestWithContext(ctx, http.MethodGet, c.nodes[node]+"/readyz", nil)
	if err != nil {
		return unresponsive
	}
	res, err := c.transport.RoundTrip(req)
	if err != nil {
		return unresponsive
	}
	defer res.Body.Close()
	_, _ = io.CopyN(io.Discard, res.Body, 4<<10) // Reading to the end keeps the connection open.
	switch {
	case res.StatusCode < 500:
		return ready
	case res.StatusCode == http.StatusServiceUnavailable:
		return notReady
	}
	return unresponsive // Other server errors come from a proxy that cannot reach the node.
}
