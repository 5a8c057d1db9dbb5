package parley

import (
	"net/http"
	"slices"
	"strings"
)

// A version is one delivery of an application's values.
type version struct {
	etag    string
	stable  bool   // it contains nothing of an unfinished roll-out
	missing string // the header Parley-Missing
	body    []byte // a JSON object with a member for each dotted name

	ranks map[string]int // the position of each name's layer; nil unless some name has several spellings
}

// lacks lists what has no entries: "application", or "profile:" and a name.
func (v *version) lacks() []string {
	return strings.FieldsFunc(v.missing, func(r rune) bool { return r == ',' || r == ' ' })
}

func (v *version) lacksApplication() bool { return slices.Contains(v.lacks(), "application") }

const (
	trying   = "trying"
	healthy  = "healthy"
	rejected = "rejected"
	leaving  = "leaving"

	failuresToReject = 3
)

// A report is what one poll says about the newest version.
type report struct {
	verdict, reason string
	etag, running   string
	ending          string
}

func (r report) addTo(header http.Header) {
	for name, value := range map[string]string{
		"Parley-Verdict": r.verdict,
		"Parley-Reason":  escape(r.reason),
		"If-None-Match":  r.etag,
		"Parley-Running": r.running,
		"Parley-Ending":  r.ending,
	} {
		if value != "" {
			header.Set(name, value)
		}
	}
}

// An instance decides what the program's next poll says. It has no clock, I/O or goroutines.
type instance struct {
	newest   *version // what the verdict is about
	running  *version // what the program uses; nil after it has failed there
	stable   *version // the last stable version that the program accepted, in this process or an earlier one
	reason   string   // why newest is rejected, if it is
	checked  bool     // a health check has passed since the last poll
	failures int      // of the health check, in a row
}

// received reports whether v is news for the program. A proxy that drops If-None-Match repeats the newest version.
func (in *instance) received(v *version) bool {
	if in.newest != nil && v.etag == in.newest.etag && v.stable == in.newest.stable {
		return false
	}
	in.newest, in.reason, in.checked, in.failures = v, "", false, 0
	return true
}

// vanished reports whether the application has lost all its entries. That is more likely an accident than a change,
// unless it had no stable entries before.
func (in *instance) vanished(v *version) bool {
	return v.lacksApplication() && in.stable != nil && !in.stable.lacksApplication()
}

func (in *instance) accepted(v *version) {
	in.running = v
	if v == in.newest {
		in.reason = "" // A retry has succeeded.
	}
	if v.stable {
		in.stable = v
	}
}

// onTrial reports whether the program runs values of an unfinished roll-out, and must be checked before each poll.
func (in *instance) onTrial() bool {
	return in.newest != nil && in.newest == in.running && !in.newest.stable
}

func (in *instance) checkPassed() { in.checked, in.failures = true, 0 }

// checkFailed reports whether this failure rejects the running version.
func (in *instance) checkFailed(reason string) bool {
	in.checked = false
	if in.failures++; in.failures < failuresToReject {
		return false
	}
	in.running, in.reason = nil, reason
	return true
}

// nextReport uses up the last health check, so that the cluster never gets a stale confirmation.
func (in *instance) nextReport() report {
	r := report{verdict: trying}
	if in.running != nil {
		r.running = in.running.etag
	}
	if in.newest != nil {
		r.etag = in.newest.etag
		if in.reason != "" {
			r.verdict, r.reason = rejected, in.reason
		} else if in.newest == in.running && (in.newest.stable || in.checked) {
			r.verdict = healthy
		}
	}
	in.checked = false
	return r
}
