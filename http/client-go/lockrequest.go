package parley

import (
	"cmp"
	"fmt"
	"net/url"
	"strings"
	"time"
)

const defaultLockTTL = 15 * time.Second

// A lockKind has the names in which the requests for a lock, a semaphore and an election differ.
type lockKind struct{ name, route, fencePrefix string }

var (
	plainLock = lockKind{"lock", "/v1/locks/", ""}
	semaphore = lockKind{"semaphore", "/v1/semaphores/", "semaphore/"}
	election  = lockKind{"election", "/v1/elections/", "election/"}
)

func (k lockKind) fence(name string, token int64) string {
	return fmt.Sprintf("%s%s:%d", k.fencePrefix, escapeName(name), token)
}

// A lockRequest says how a client wants to hold a name.
type lockRequest struct {
	kind           lockKind
	name           string
	shared         bool // for a lock
	permits, limit int  // for a semaphore
}

func (r lockRequest) check() error {
	if r.kind == semaphore && (r.permits < 1 || r.permits > r.limit) {
		return errorf("the permits must be between 1 and the limit, not %d of %d", r.permits, r.limit)
	}
	return checkLockName(r.name)
}

func (r lockRequest) path() string { return r.kind.route + escapeName(r.name) }

func (r lockRequest) fields(owner string) object {
	switch {
	case r.kind == election:
		return object{"candidate": owner, "value": owner}
	case r.kind == semaphore:
		return object{"owner": owner, "permits": r.permits, "limit": r.limit}
	case r.shared:
		return object{"owner": owner, "mode": "shared"}
	}
	return object{"owner": owner}
}

// checkLockName refuses only what cannot be part of a path. The node judges the rest.
func checkLockName(name string) error {
	if name == "" || name == "." || name == ".." {
		return errorf("%q cannot be a name", name)
	}
	return nil
}

// escapeName leaves letters, digits, dots, dashes and underscores as they are, which a node of version 1.5 requires.
func escapeName(name string) string { return nameEscapes.Replace(url.QueryEscape(name)) }

var nameEscapes = strings.NewReplacer("+", "%20", "~", "%7E")

func checkTTL(ttl time.Duration) (time.Duration, error) {
	ttl = cmp.Or(ttl, defaultLockTTL)
	if ttl < 3*time.Second || ttl > 24*time.Hour {
		return 0, errorf("the TTL must be between 3 seconds and 24 hours, not %v", ttl)
	}
	return ttl, nil
}
