package parley

import (
	"bytes"
	"context"
	"fmt"
	"net/http"
	"net/url"
	"slices"
	"strconv"
	"strings"
)

// An Entry is a key with its value.
type Entry struct {
	Key      string
	Value    []byte
	Revision int64 // of the last change
}

// entryJSON is an entry in a response to a request with the parameter base64.
type entryJSON struct {
	Key       string `json:"key"`
	BinaryKey []byte `json:"key_base64"` // set if the key is not UTF-8
	Value     []byte `json:"value_base64"`
	Revision  int64  `json:"mod_revision"`
}

func (e entryJSON) entry() Entry {
	if e.BinaryKey != nil {
		e.Key = string(e.BinaryKey)
	}
	return Entry{Key: e.Key, Value: e.Value, Revision: e.Revision}
}

// A Condition must hold for a write to be applied. The zero value always holds.
type Condition struct{ header, value string }

func (c Condition) addTo(header http.Header) {
	if c != (Condition{}) {
		others := slices.DeleteFunc(strings.Split(header.Get(c.header), ","), func(earlier string) bool {
			return earlier == "" || withoutToken(earlier) == withoutToken(c.value)
		})
		header.Set(c.header, strings.Join(append(others, c.value), ","))
	}
}

// withoutToken returns the lock that a fence names, and the whole value of any other condition.
func withoutToken(value string) string {
	lock, _, _ := strings.Cut(value, ":")
	return lock
}

// IfRevision lets a write fail with [ErrConflict] unless the key was last changed in this revision. With 0, the key
// must not exist. Of several other revisions, any one suffices, as in HTTP.
func IfRevision(revision int64) Condition {
	if revision == 0 {
		return Condition{"If-None-Match", "*"}
	}
	return Condition{"If-Match", fmt.Sprintf(`"%d"`, revision)}
}

// FencedBy lets a write fail with [ErrLockLost] unless the lock is still held when the cluster applies the write.
// The fences of other locks remain, and an earlier fence of the same lock is replaced.
func FencedBy(lock *Lock) Condition {
	return Condition{"Parley-Fence", lock.fence()}
}

// Get reads a key, and sees every write that was acknowledged before the call. A missing key gives [ErrNotFound].
func (c *Client) Get(ctx context.Context, key string) (Entry, error) {
	res, err := c.call(ctx, keyRequest(http.MethodGet, key))
	if err != nil {
		return Entry{}, err
	}
	revision, err := res.modRevision()
	if err != nil {
		return Entry{}, err
	}
	return Entry{Key: key, Value: res.body, Revision: revision}, nil
}

// Put stores a value, and returns the revision of the write. The cluster applies the write at most once. If Put
// fails, the write was not applied, unless the error is [ErrUnknownOutcome].
func (c *Client) Put(ctx context.Context, key string, value []byte, conditions ...Condition) (int64, error) {
	req := keyRequest(http.MethodPut, key)
	req.body = bytes.Clone(value) // The transport may still read the body of an abandoned attempt after Put returns.
	return c.write(ctx, req, conditions)
}

// Delete removes a key if it exists. It fails in the same way as [Client.Put].
func (c *Client) Delete(ctx context.Context, key string, conditions ...Condition) error {
	_, err := c.write(ctx, keyRequest(http.MethodDelete, key), conditions)
	return err
}

func (c *Client) write(ctx context.Context, req request, conditions []Condition) (revision int64, err error) {
	req.header.Set(idempotencyKey, randomID())
	for _, condition := range conditions {
		condition.addTo(req.header)
	}
	res, err := c.call(ctx, req)
	if err != nil {
		return 0, err
	}
	if revision, err = strconv.ParseInt(res.header.Get("Parley-Revision"), 10, 64); err != nil {
		return 0, &Error{cause: errNotParley, inDoubt: true}
	}
	return revision, nil
}

// List reads all keys with a prefix, in order and as of one revision. To follow their changes, call [Client.Watch]
// with the next revision.
func (c *Client) List(ctx context.Context, prefix string) (entries []Entry, revision int64, err error) {
	req := newRequest(http.MethodGet, "/v1/kv")
	req.query = url.Values{"prefix": {prefix}, "limit": {"1000"}, "base64": {"true"}}
	for {
		res, err := c.call(ctx, req)
		if err != nil {
			return nil, 0, err
		}
		var page struct {
			Revision int64
			Items    []entryJSON
			Next     string
		}
		if err := res.decode(&page); err != nil {
			return nil, 0, err
		}
		for _, item := range page.Items {
			entries = append(entries, item.entry())
		}
		if page.Next == "" {
			return entries, page.Revision, nil
		}
		req.query.Set("after", page.Next)
	}
}

func keyRequest(method, key string) request { return pathRequest(method, "/v1/kv/", key) }

// pathRequest returns a request for one key, or one entry of the configuration.
func pathRequest(method, route, key string) request {
	req := newRequest(method, route+strings.ReplaceAll(escape(key), "%2F", "/"))
	// A proxy that merges slashes or resolves dots would turn one key into another. This header lets the node notice.
	if path := "/" + key; strings.Contains(path, "//") || strings.Contains(path, "/.") {
		req.header.Set("Parley-Path", req.path)
	}
	return req
}
