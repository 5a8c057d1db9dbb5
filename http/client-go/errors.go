package parley

import (
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
	"strings"
)

// Test for these errors with [errors.Is]. An error can match several of them, and also the error of its context.
var (
	// ErrUnknownOutcome means that a write may have been applied. After any other error, it was not applied.
	ErrUnknownOutcome = errors.New("the outcome of the write is unknown")

	ErrUnavailable = errors.New("no node is available")
	ErrDenied      = errors.New("access is denied")
	ErrNotFound    = errors.New("the key does not exist")
	ErrConflict    = errors.New("the key is not at the expected revision")
	ErrCompacted   = errors.New("the revision has been compacted")
	ErrLockHeld    = errors.New("another client holds the lock")
	ErrAlreadyHeld = errors.New("the caller already holds the name")
	ErrLockLost    = errors.New("the lock is no longer held")
	ErrRejected    = errors.New("the configuration was rejected")
	ErrProtected   = errors.New("a protection or a freeze forbids the change")
	ErrDoubtful    = errors.New("the change is probably not what was meant")
	ErrClosed      = errors.New("the client, watch or lock is closed")
)

var errNotParley = errors.New("the response does not come from a Parley node")

var errNodeTooOld = errors.New(
	"the response lacks the header Parley-Stable; check the endpoint, and that the node runs version 1.5 or newer")

// problemErrors maps the types in the manual's table of errors to the errors of this package.
var problemErrors = map[string]error{
	"no-such-key":         ErrNotFound,
	"precondition-failed": ErrConflict,
	"compacted":           ErrCompacted,
	"lock-held":           ErrLockHeld,
	"fenced":              ErrLockLost,
	"no-such-lease":       ErrLockLost,
	"lease-not-found":     ErrLockLost,
	"no-such-path":        ErrNotFound,
	"rejected":            ErrRejected,
	"frozen":              ErrProtected,
	"needs-review":        ErrProtected,
	"needs-rollout":       ErrProtected,
	tooFewVotes:           ErrUnavailable,
}

// tooFewVotes has the status 503, but is final: the proposal was aborted, and a retry would get the same response.
const tooFewVotes = "too-few-votes"

// An Error is the failure of a call.
type Error struct {
	Status int    // the HTTP status with which a node refused the request, or 0
	Type   string // the kind of that refusal, such as "quota-exceeded"

	MissingPermission string // what a denied request needs, such as "write config features/checkout"

	Doubt string // with [ErrDoubtful], the kind to pass to [Allow]

	HeldAs string // if another kind holds the name: "lock", "semaphore", "election" or "process"

	cause      error
	inDoubt    bool      // a write may have been applied
	violations *[]string // a slice would keep programs from comparing errors with ==
}

// Violations returns what a schema or a node objects to in a change of the configuration.
func (e *Error) Violations() []string {
	if e.violations == nil {
		return nil
	}
	return *e.violations
}

func (e *Error) Error() string {
	if e.inDoubt {
		return fmt.Sprintf("parley: %v: %v", ErrUnknownOutcome, e.cause)
	}
	return fmt.Sprintf("parley: %v", e.cause)
}

func (e *Error) Unwrap() error { return e.cause }

// Is reports whether target is one of this package's errors that describes e.
func (e *Error) Is(target error) bool {
	switch target {
	case ErrUnknownOutcome:
		return e.inDoubt
	case ErrDenied:
		return e.Status == http.StatusUnauthorized || e.Status == http.StatusForbidden
	case ErrDoubtful:
		return e.Doubt != ""
	}
	return target != nil && target == problemErrors[e.Type]
}

func errorf(format string, args ...any) *Error {
	return &Error{cause: fmt.Errorf(format, args...)}
}

func errNilFunction() error { return errorf("the function must not be nil") }

// refusal describes a response with an error status. It never quotes a body that is not a node's problem document.
func refusal(node string, status int, body []byte) *Error {
	var problem struct {
		Type, Detail, Missing, Allow string
		HeldAs                       string `json:"held_as"`
		Errors                       []struct{ Field, Rule string }
	}
	_ = json.Unmarshal(body, &problem)
	kind, ok := strings.CutPrefix(problem.Type, "urn:parley:problem:")
	if !ok {
		kind, problem.Detail = "", "the endpoint may be a proxy, or not a Parley node"
		problem.Missing, problem.Allow, problem.HeldAs, problem.Errors = "", "", "", nil
	}
	var violations []string
	for i, each := range problem.Errors {
		violations = append(violations, each.Field+": "+each.Rule)
		if i < 5 && !strings.Contains(problem.Detail, violations[i]) {
			problem.Detail += " " + violations[i]
		}
	}
	return &Error{
		Status:            status,
		Type:              kind,
		MissingPermission: problem.Missing,
		Doubt:             problem.Allow,
		HeldAs:            problem.HeldAs,
		violations:        &violations,
		cause: fmt.Errorf("%s responded with %d %s: %s",
			node, status, cmp.Or(kind, http.StatusText(status)), problem.Detail),
	}
}

// temporary reports whether another node, or the same node a little later, may be able to serve the request.
func (e *Error) temporary() bool {
	return e.Status == 0 || e.Status >= 500 && e.Type != tooFewVotes ||
		e.Status == http.StatusRequestTimeout || e.Status == http.StatusTooManyRequests
}

// mayHaveApplied reports whether a write can have been applied although it got this status.
func mayHaveApplied(status int) bool {
	return status >= 500 && status != http.StatusServiceUnavailable && status != http.StatusInsufficientStorage
}

// settlesDoubt reports whether a refusal proves that no earlier attempt succeeded. The cluster decides on these
// together with the idempotency key, so it would have replayed a success instead.
func (e *Error) settlesDoubt() bool {
	switch e.Status {
	case http.StatusNotFound, http.StatusConflict, http.StatusPreconditionFailed, http.StatusPreconditionRequired:
		return e.Type != ""
	}
	return e.Type == tooFewVotes
}
