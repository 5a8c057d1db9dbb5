package parley

import (
	"fmt"
	"net/http"
	"slices"
	"strings"
)

const fenceHeader = "Parley-Fence"

// A Condition must hold for a write to be applied. Get one from [IfRevision] or [FencedBy]. Every call refuses the zero
// value, because a condition that was never set would leave the write unprotected.
type Condition struct {
	header, value string
	mistake       string // why the arguments made no condition
}

// IfRevision lets a write fail with [ErrConflict] unless the key was last changed in this revision. With 0, the key
// must not exist. Of several other revisions, any one suffices, as in HTTP.
func IfRevision(revision int64) Condition {
	switch {
	case revision < 0:
		return Condition{mistake: fmt.Sprintf("IfRevision needs a revision or 0, not %d", revision)}
	case revision == 0:
		return Condition{header: "If-None-Match", value: "*"}
	}
	return Condition{header: "If-Match", value: fmt.Sprintf(`"%d"`, revision)}
}

// FencedBy lets a write fail with [ErrLockLost] unless the lock is still held when the cluster applies the write.
// The fences of other locks remain, and an earlier fence of the same lock is replaced. Every call refuses a nil lock.
func FencedBy(lock *Lock) Condition {
	if lock == nil || lock.token == 0 {
		return Condition{mistake: "FencedBy needs a lock or a term, but got nil or a zero Lock"}
	}
	return Condition{header: fenceHeader, value: lock.fence()}
}

func (c Condition) check() error {
	switch {
	case c.mistake != "":
		return errorf("%s", c.mistake)
	case c.header == "":
		return errorf("a Condition is the zero value; use IfRevision or FencedBy, or leave it out")
	}
	return nil
}

func (c Condition) addTo(header http.Header) error {
	if err := c.check(); err != nil {
		return err
	}
	others := slices.DeleteFunc(strings.Split(header.Get(c.header), ","), func(earlier string) bool {
		return earlier == "" || withoutToken(earlier) == withoutToken(c.value)
	})
	header.Set(c.header, strings.Join(append(others, c.value), ","))
	return nil
}

// withoutToken returns the lock that a fence names, and the whole value of any other condition.
func withoutToken(value string) string {
	lock, _, _ := strings.Cut(value, ":")
	return lock
}

// checkFences is for the calls to which a revision does not apply. A node would ignore it.
func checkFences(call string, conditions []Condition) error {
	for _, condition := range conditions {
		if err := condition.check(); err != nil {
			return err
		}
		if condition.header != fenceHeader {
			return errorf("%s takes only FencedBy, not IfRevision", call)
		}
	}
	return nil
}
