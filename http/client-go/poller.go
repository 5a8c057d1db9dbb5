package parley

import (
	"context"
	"fmt"
	"net/http"
	"net/url"
	"slices"
	"strings"
	"time"
)

// A poller sends the request of an instance, which reads an application and reports on the previous response.
type poller struct {
	cluster *cluster
	path    string
	query   url.Values
	layers  []string // their prefixes, weakest first
	session string
}

func newPoller(c *cluster, application string, profiles []string) *poller {
	query := url.Values{"secrets": {"open"}}
	if len(profiles) > 0 {
		query.Set("profiles", strings.Join(profiles, ","))
	} else {
		profiles = []string{"default"}
	}
	p := &poller{cluster: c, path: "/v1/config-apps/" + escape(application), query: query, session: randomID()}
	for _, profile := range strings.Split("_base,"+strings.Join(profiles, ","), ",") {
		p.layers = append(p.layers, "application/"+profile+"/", application+"/"+profile+"/")
	}
	return p
}

// longHold is the wait of an idle poll. It delays the move from a silent node, so it is short if there are several.
func (p *poller) longHold() time.Duration {
	if len(p.cluster.nodes) > 1 {
		return 10 * time.Second
	}
	return 30 * time.Second
}

// poll makes one attempt. If nothing has changed within hold, the version has no body.
func (p *poller) poll(ctx context.Context, node int32, r report, hold time.Duration) (*version, *Error) {
	req := newRequest(http.MethodGet, p.path)
	req.query, req.hold = p.query, hold
	if hold > 0 {
		req.header.Set("Prefer", fmt.Sprintf("wait=%.0f", hold.Seconds()))
	}
	req.header.Set("Parley-Client", p.cluster.settings.Instance)
	req.header.Set("Parley-Session", p.session)
	r.addTo(req.header)
	res, err := p.cluster.sendTo(ctx, node, req)
	if err != nil {
		return nil, err
	}
	stable := res.header.Get("Parley-Stable")
	if stable == "" { // The values may be those of a roll-out that ignores this instance's verdict.
		p.cluster.leave(node)
		return nil, errorf("%s: %w", p.cluster.nodes[node], errNodeTooOld)
	}
	v := &version{etag: res.header.Get("ETag"), stable: stable != "false", missing: res.header.Get("Parley-Missing")}
	if res.status == http.StatusNotModified && r.etag != "" {
		return v, nil
	}
	values, malformed := parseValues(res.body)
	if malformed != nil || v.etag == "" {
		p.cluster.leave(node)
		return nil, errorf("%s: %w", p.cluster.nodes[node], errNotParley)
	}
	v.body = res.body
	if hasRivalSpellings(values) {
		if v.ranks, err = p.readRanks(ctx, node, res); err != nil {
			return nil, err
		}
	}
	return v, nil
}

// readRanks asks for the layers of exactly the values that a poll has delivered.
func (p *poller) readRanks(ctx context.Context, node int32, polled *response) (map[string]int, *Error) {
	req := newRequest(http.MethodGet, p.path)
	req.query = url.Values{"as": {"explain"}, "profiles": p.query["profiles"]}
	req.query.Set("revision", polled.header.Get("Parley-Revision"))
	req.header.Set("Parley-Client", p.cluster.settings.Instance)
	req.header.Set("Parley-Snapshot", polled.header.Get("ETag"))
	res, err := p.cluster.sendTo(ctx, node, req)
	if err != nil {
		return nil, err
	}
	var explanation struct{ Values []struct{ Name, Path string } }
	if res.decode(&explanation) != nil {
		return nil, errorf("%s: %w", p.cluster.nodes[node], errNotParley)
	}
	ranks := map[string]int{}
	for _, v := range explanation.Values {
		ranks[v.Name] = slices.IndexFunc(p.layers, func(layer string) bool { return strings.HasPrefix(v.Path, layer) })
	}
	return ranks, nil
}

// deliver tries the nodes in turn until one has taken the report.
func (p *poller) deliver(ctx context.Context, r report) (v *version, err error) {
	err = p.cluster.retry(ctx, func(node int32) (failure *Error) {
		v, failure = p.poll(ctx, node, r, 0)
		return failure
	})
	return v, err
}
