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
	resultTimeout   = 5 * time.Second
)

var errRunFailed = errors.New("the run has failed")

// neverRan is the start in the record of a job that has no key yet.
const neverRan = -1

// A Job does the work that is due at start, which for [Client.OncePer] is the beginning of the period. It must return
// when ctx ends.
type Job func(ctx context.Context, start time.Time, term *Lock) error

// A timetable says when a job is due.
type timetable interface {
	// check fails if the nodes refuse the timetable.
	check(ctx context.Context) error

	// plan gets the job's record, and the node's time when it was read.
	plan(ctx context.Context, last runRecord, now time.Time) (plan, error)
}

// A plan has times in seconds since the Unix epoch.
type plan struct {
	now, next int64
	due       int64     // the latest due time, which may have been claimed already
	idle      runRecord // what the record should be if there is nothing to claim
}

func (c *Client) startJob(ctx context.Context, name string, ttl time.Duration, times timetable, job Job) (*Task, error) {
	if job == nil {
		return nil, errNilFunction()
	}
	leader, err := c.newSingleton(ctx, name, ttl)
	if err != nil {
		return nil, err
	}
	s := &schedule{singleton: leader, key: "once-per/" + name, times: times, job: job, claim: randomID()}
	return c.launch(ctx, s.Task, func() error {
		// An instance that cannot plan or may not read the key must not keep the others from leading.
		if err := times.check(s.ctx); err != nil {
			return err
		}
		if _, err := s.read(s.ctx); err != nil {
			return err
		}
		return s.serveTerm(s.follow)
	}, func() {})
}

// A schedule claims each period before it runs the job, by raising the start in its key with a compare-and-swap.
// Because the start only grows, no clock or pause can make a period run twice. The time comes from the node, so that an
// instance with a wrong clock cannot claim a period of the distant future. The key also holds the result and the next
// due time, from which the nodes tell whether the job is healthy.
type schedule struct {
	*singleton
	key    string
	times  timetable
	job    Job
	claim  string // identifies this instance's next run, so that a read can settle a claim whose outcome is unknown
	warned bool   // of the current suspension
}

type runRecord struct {
	Start    int64  `json:"start"`
	Instance string `json:"instance"`
	Claim    string `json:"claim,omitempty"`
	Term     int64  `json:"term,omitempty"`
	State    string `json:"state"`
	Previous string `json:"previous,omitempty"`
	Next     int64  `json:"next"`
}

func (s *schedule) read(ctx context.Context) (*response, error) {
	req := keyRequest(http.MethodGet, s.key)
	req.accepts = http.StatusNotFound
	return s.client.call(ctx, req)
}

func (s *schedule) follow(ctx context.Context, term *Lock) error {
	for {
		pause, err := s.runIfDue(ctx, term)
		if err == errRunFailed {
			return nil // The instance resigns, because the job may succeed on another one.
		}
		if err != nil || !sleep(ctx, pause) {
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
	last, revision := runRecord{Start: neverRan}, int64(0)
	if res.status != http.StatusNotFound {
		if revision, err = res.modRevision(); err != nil || res.decode(&last) != nil || last.Start < 0 {
			return 0, fmt.Errorf("the key %s does not hold the record of a periodic job", s.key)
		}
	}
	p, err := s.times.plan(ctx, last, now)
	if err != nil {
		return 0, err
	}
	s.noteSuspension(last.Start > now.Add(readIntervalMax).Unix())
	run := p.idle
	switch {
	case last.Start < p.due:
		run = runRecord{Start: p.due, Instance: s.client.name, Claim: s.claim, Term: term.token, State: "running", Next: p.next}
		if last.State == "running" || last.State == "failed" {
			run.Previous = "failed"
		}
	case last.Start == p.due && last.Claim == s.claim:
		run.Term = term.token // A node considers a run dead if its term has ended.
	}
	if run != last {
		revision, err = s.write(ctx, run, IfRevision(revision), FencedBy(term))
		if errors.Is(err, ErrConflict) || errors.Is(err, ErrUnknownOutcome) {
			return 0, nil
		} else if err != nil {
			return 0, err
		}
	}
	if run.Start == p.due && run.Claim == s.claim && term.ctx.Err() == nil {
		return 0, s.runJob(ctx, run, revision, term)
	}
	// The times are whole seconds, so the node's clock may be up to a second further.
	left := time.Unix(p.next-1, 0).Sub(time.Unix(p.now, 0))
	return max(min(left, readIntervalMax), readIntervalMin), nil
}

func (s *schedule) noteSuspension(suspended bool) {
	if suspended && !s.warned {
		s.log.Warn("parley: the job is suspended, because its last run lies in the future; " +
			"correct the nodes' clocks, and then delete the key " + s.key)
	}
	s.warned = suspended
}

func (s *schedule) write(ctx context.Context, run runRecord, conditions ...Condition) (int64, error) {
	value, _ := json.Marshal(run) // cannot fail for this type
	return s.client.Put(ctx, s.key, value, conditions...)
}

func (s *schedule) runJob(ctx context.Context, run runRecord, revision int64, term *Lock) error {
	s.claim, run.State = randomID(), "done"
	err := recovering(func() error { return s.job(ctx, time.Unix(run.Start, 0).UTC(), term) })
	if err != nil {
		s.log.Warn("parley: the job has failed", "error", err)
		run.State, err = "failed", errRunFailed
	}
	s.recordResult(run, revision)
	return err
}

// recordResult needs no fence: the write fails if the key has changed since the claim, and a result outlives its term.
func (s *schedule) recordResult(run runRecord, revision int64) {
	for {
		ctx, cancel := context.WithTimeout(context.Background(), resultTimeout)
		_, err := s.write(ctx, run, IfRevision(revision))
		cancel()
		if err == nil || errors.Is(err, ErrConflict) {
			return
		}
		outage := errors.Is(err, ErrUnavailable) || errors.Is(err, context.DeadlineExceeded)
		if !outage || !sleep(s.ctx, readIntervalMin) {
			s.log.Warn("parley: the job could not record its result", "error", err)
			return
		}
	}
}
