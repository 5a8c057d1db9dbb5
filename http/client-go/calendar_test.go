package parley

import (
	"context"
	"fmt"
	"io"
	"net/http"
	"strconv"
	"strings"
	"sync"
	"testing"
	"time"
)

// A calendarNode stores a job's record. Its time is always 1050, and its schedule is due every 100 seconds.
type calendarNode struct {
	mu     sync.Mutex
	stored string
}

func (n *calendarNode) serve(w http.ResponseWriter, r *http.Request) {
	n.mu.Lock()
	defer n.mu.Unlock()
	w.Header().Set("ETag", `"5"`)
	switch from, err := strconv.Atoi(r.FormValue("from")); {
	case r.URL.Path == "/v1/calendar" && err == nil && from <= 1000:
		io.WriteString(w, `{"now":1050,"due":1000,"next":1100}`)
	case r.URL.Path == "/v1/calendar":
		io.WriteString(w, `{"now":1050,"due":null,"next":1100}`)
	case !strings.HasPrefix(r.URL.Path, "/v1/kv/"):
		new(electorate).serve(w, r)
	case r.Method == http.MethodPut:
		body, _ := io.ReadAll(r.Body)
		n.stored = string(body)
		written(w, r)
	case n.stored == "":
		w.WriteHeader(http.StatusNotFound)
	default:
		io.WriteString(w, n.stored)
	}
}

func (n *calendarNode) String() string {
	n.mu.Lock()
	defer n.mu.Unlock()
	return n.stored
}

func TestScheduleRunsOnlyTheLatestTimeThatItsRecordPromised(t *testing.T) {
	t.Parallel()
	for name, test := range map[string]struct{ before, after, runs string }{
		"new":     {"", `{"start":1050,"instance":"me","state":"scheduled","next":1100}`, ""},
		"changed": {`{"start":900,"state":"done","next":5000}`, `{"start":900,"instance":"","state":"done","next":1100}`, ""},
		"missed":  {`{"start":100,"state":"done","next":200}`, `"term":7,"state":"done","next":1100}`, "1000;"},
		"killed":  {`{"start":900,"state":"running","next":1000}`, `"state":"done","previous":"failed","next":1100}`, "1000;"},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			node, runs := &calendarNode{stored: test.before}, &record{}
			client, _ := connectWith(t, Settings{Endpoints: []string{serve(t, node.serve)}, Instance: "me"})
			task, err := client.OnSchedule(ctx, "report", "cron", "", 0, func(_ context.Context, due time.Time, _ *Lock) error {
				_, err := fmt.Fprint(runs, due.Unix(), ";")
				return err
			})
			is(t, err, nil)
			contains(t, node, test.after)
			is(t, task.Close(), nil)
			equal(t, runs.String(), test.runs)
		})
	}
}

func TestScheduleFailsOnlyIfAllNodesAreTooOld(t *testing.T) {
	t.Parallel()
	job := func(context.Context, time.Time, *Lock) error { return nil }
	old := serve(t, problem(404, "no-such-route"))
	_, err := connect(t, old, old).OnSchedule(ctx, "report", "cron", "", 0, job)
	is(t, err, errNoCalendar)
	node := &calendarNode{}
	_, err = connect(t, old, old, serve(t, node.serve)).OnSchedule(ctx, "report", "cron", "", 0, job)
	is(t, err, nil)
	contains(t, node, "scheduled")
}
