package parley

import (
	"context"
	"time"
)

// OncePer runs a job on one instance, at most once in each period. Periods are whole seconds, and count from the Unix
// epoch. A job that fails has used up its period, and its instance resigns. In all other respects, OncePer is a
// [Client.Singleton].
func (c *Client) OncePer(ctx context.Context, name string, period, ttl time.Duration, job Job) (*Task, error) {
	if period < time.Second || period > 366*24*time.Hour || period%time.Second != 0 {
		return nil, errorf("the period must be whole seconds, from 1 second to 366 days, not %v", period)
	}
	return c.startJob(ctx, name, ttl, periods(period/time.Second), job)
}

// periods is the timetable of a job that is due every so many seconds.
type periods int64

func (periods) check(context.Context) error { return nil }

func (seconds periods) plan(_ context.Context, last runRecord, now time.Time) (plan, error) {
	start := now.Unix() - now.Unix()%int64(seconds)
	p := plan{now: now.Unix(), due: start, next: start + int64(seconds), idle: last}
	if (last.State == "done" || last.State == "scheduled") && last.Next != 0 {
		p.idle.Next = max(last.Next, p.next) // If the period has been made longer, the job would count as overdue.
	}
	return p, nil
}
