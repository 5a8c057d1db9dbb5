package parley

import (
	"crypto/rand"
	"encoding/hex"
	"encoding/json"
	"net/http"
	"net/url"
	"strconv"
	"strings"
	"time"
)

// A request can be served by any node, and is safe to repeat.
type request struct {
	method string
	path   string // escaped
	query  url.Values
	header http.Header
	body   []byte

	accepts int           // an error status that counts as a response
	hold    time.Duration // how long the node may hold the request on purpose
	timeout time.Duration // how much longer than that one attempt may take
}

// attemptTimeout exceeds a node's own timeout of five seconds, because the node knows best what became of a write.
const attemptTimeout = 6 * time.Second

func newRequest(method, path string) request {
	return request{method: method, path: path, query: url.Values{}, header: http.Header{}, timeout: attemptTimeout}
}

// idempotencyKey is the header that makes the cluster apply a write once, however often it arrives.
const idempotencyKey = "Idempotency-Key"

func (r request) isWrite() bool { return r.header.Get(idempotencyKey) != "" }

type response struct {
	node   int32
	status int
	header http.Header
	body   []byte
	sent   time.Time // no node saw the successful attempt before this time
}

// decode hides the decoder's error, which can quote the body.
func (r *response) decode(into any) error {
	if json.Unmarshal(r.body, into) != nil {
		return &Error{cause: errNotParley}
	}
	return nil
}

// modRevision reads the ETag, which a proxy that compresses makes weak.
func (r *response) modRevision() (int64, error) {
	revision, err := strconv.ParseInt(strings.Trim(strings.TrimPrefix(r.header.Get("ETag"), "W/"), `"`), 10, 64)
	if err != nil {
		return 0, &Error{cause: errNotParley}
	}
	return revision, nil
}

type object = map[string]any

func milliseconds(d time.Duration) string { return strconv.FormatInt(d.Milliseconds(), 10) + "ms" }

// escape percent-encodes text. It includes dots, which a proxy could take for a step through the path.
func escape(text string) string {
	return strings.NewReplacer("+", "%20", ".", "%2E").Replace(url.QueryEscape(text))
}

func randomID() string {
	var id [16]byte
	if _, err := rand.Read(id[:]); err != nil {
		panic(err) // as crypto/rand itself does since Go 1.24
	}
	return hex.EncodeToString(id[:])
}
