package parley

import (
	"context"
	"errors"
	"net/http"
	"strconv"
	"time"
)

var errNoCalendar = errors.New("the nodes are too old to compute a schedule; upgrade them, or use OncePer")

// OnSchedule is like [Client.OncePer], but runs the job at the times of a cron schedule, such as "0 2 * * *". The zone
// is a name such as "Europe/Berlin", or "" for UTC. The nodes compute the times, and refuse a bad schedule or zone.
//
// A new or changed schedule first runs at its next time. Of the times that were missed, only the latest runs.
func (c *Client) OnSchedule(ctx context.Context, name, schedule, zone string, ttl time.Duration, job Job) (*Task, error) {
	return c.startJob(ctx, name, ttl, &calendar{client: c, schedule: schedule, zone: zone}, job)
}

// A calendar is the timetable of a cron schedule.
type calendar struct {
	client         *Client
	schedule, zone string
	served         bool // a node has had the route, so one without it is a passing state of an upgrade
}

func (c *calendar) check(ctx context.Context) error {
	_, err := c.ask(ctx, 0)
	return err
}

func (c *calendar) plan(ctx context.Context, last runRecord, _ time.Time) (plan, error) {
	if last.Start == neverRan {
		times, err := c.ask(ctx, 0)
		idle := runRecord{Start: times.Now, Instance: c.client.name, State: "scheduled", Next: times.Next}
		return plan{now: times.Now, due: neverRan, next: times.Next, idle: idle}, err
	}
	// Times before the recorded next one belong to a changed schedule, and were never promised.
	times, err := c.ask(ctx, max(last.Start+1, last.Next))
	p := plan{now: times.Now, due: last.Start, next: times.Next, idle: last}
	p.idle.Next = times.Next
	if times.Due != nil {
		p.due = *times.Due
	}
	return p, err
}

type calendarTimes struct {
	Now, Next int64
	Due       *int64
}

// ask gets no due time if from is 0.
func (c *calendar) ask(ctx context.Context, from int64) (times calendarTimes, err error) {
	req := newRequest(http.MethodGet, "/v1/calendar")
	req.accepts = http.StatusNotFound
	req.query.Set("schedule", c.schedule)
	if c.zone != "" {
		req.query.Set("zone", c.zone)
	}
	if from != 0 {
		req.query.Set("from", strconv.FormatInt(from, 10))
	}
	for range c.client.cluster.nodes {
		res, err := c.client.call(ctx, req)
		if err != nil {
			return times, err
		}
		if res.status == http.StatusNotFound {
			c.client.cluster.leave(res.node)
			continue
		}
		if res.decode(&times) != nil || times.Next <= times.Now {
			return times, &Error{cause: errNotParley}
		}
		c.served = true
		return times, nil
	}
	if c.served {
		return times, errorf("%w: %w", ErrUnavailable, errNoCalendar)
	}
	return times, &Error{cause: errNoCalendar}
}
