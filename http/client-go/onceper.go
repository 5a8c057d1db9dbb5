package parley

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
	"time"
)

const (
	readIntervalMin = 250 * time.Millisecond
	readIntervalMax = time.Minute
)

// A Job does the work of the period that begins at start. It must return when ctx ends.
type Job func(ctx context.Context, start time.Time, term *Lock) error

// OncePer runs a job on one instance, at most once in each period. Periods are whole seconds, and count from the Unix
// epoch. A job that fails has used up its period. In all other respects, OncePer is a [Client.Singleton].
func (c *Client) OncePer(ctx context.Context, name string, period, ttl time.Duration, job Job) (*Task, error) {
	if period < time.Second || period > 366*24*time.Hour || period%time.Second != 0 {
		return nil, errorf("the period must be whole seconds, from 1 second to 366 days, not %v", period)
	}
	leader, err := c.newSingleton(ctx, name, ttl)
	if err != nil {
		return nil, err
	}
	s := &schedule{singleton: leader, key: "once-per/" + name, period: period, job: job, claim: randomID()}
	return c.launch(ctx, s.Task, func() error {
		// An instance that may not read the key must not keep the others from leading.
		if _, err := s.read(s.ctx); err != nil {
			return err
		}
		return s.serveTerm(s.follow)
	}, func() {})
}

// A schedule claims each period before it runs the job, by raising the start in its key with a compare-and-swap.
// Because the start only grows, no clock or pause can make a period run twice. The time comes from the node, so that an
// instance with a wrong clock cannot claim a period of the distant future.
type schedule struct {
	*singleton
	key    string
	period time.Duration
	job    Job
	claim  string // identifies this instance's next run, so that a read can settle a claim whose outcome is unknown
	warned bool
}

type runRecord struct {
	Start    int64  `json:"start"`
	Instance string `json:"instance"`
	Claim    string `json:"claim"`
}

func (s *schedule) read(ctx context.Context) (*response, error) {
	req := keyRequest(http.MethodGet, s.key)
	req.accepts = http.StatusNotFound
	return s.client.call(ctx, req)
}

func (s *schedule) follow(ctx context.Context, term *Lock) error {
	for {
		if pause, err := s.runIfDue(ctx, term); err != nil || !sleep(ctx, pause) {
			return err
		}
	}
}

// runIfDue returns the time until the next read.
func (s *schedule) runIfDue(ctx context.Context, term *Lock) (time.Duration, error) {
	res, err := s.read(ctx)
	if err != nil {
		return 0, err
	}
	now, err := http.ParseTime(res.header.Get("Date"))
	if err != nil {
		return 0, errors.New("the node's response has no Date header")
	}
	last, revision := runRecord{Start: -1}, int64(0)
	if res.status != http.StatusNotFound {
		if revision, err = res.modRevision(); err != nil || res.decode(&last) != nil || last.Start < 0 {
			return 0, fmt.Errorf("the key %s does not hold the record of a periodic job", s.key)
		}
	}
	start := now.Unix() - now.Unix()%int64(s.period/time.Second)
	if last.Start < start {
		last = runRecord{Start: start, Instance: s.client.name, Claim: s.claim}
		value, _ := json.Marshal(last) // cannot fail for this type
		_, err := s.client.Put(ctx, s.key, value, IfRevision(revision), FencedBy(term))
		if errors.Is(err, ErrConflict) || errors.Is(err, ErrUnknownOutcome) {
			return 0, nil
		} else if err != nil {
			return 0, err
		}
	}
	if last.Start == start && last.Claim == s.claim && term.ctx.Err() == nil {
		s.claim = randomID()
		if err := recovering(func() error { return s.job(ctx, time.Unix(start, 0).UTC(), term) }); err != nil {
			s.log.Warn("parley: the job has failed", "error", err)
		}
		return 0, nil
	}
	if last.Start > now.Add(readIntervalMax).Unix() && !s.warned {
		s.warned = true
		s.log.Warn("parley: the key records a run in the future, and the job will not run before then", "key", s.key)
	}
	// The header has whole seconds, so the node's time may be up to a second later.
	left := time.Unix(start, 0).Add(s.period).Sub(now) - time.Second
	return max(min(left, readIntervalMax), readIntervalMin), nil
}
