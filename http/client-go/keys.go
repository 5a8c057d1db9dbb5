package parley

import (
	"bytes"
	"context"
	"net/http"
	"net/url"
	"strconv"
	"strings"
	"time"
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

// Get reads a key, and sees every write that was acknowledged before the call. A missing key gives [ErrNotFound].
func (c *Client) Get(ctx context.Context, key string) (Entry, error) {
	entry, _, err := c.get(ctx, key)
	return entry, err
}

func (c *Client) get(ctx context.Context, key string) (Entry, http.Header, error) {
	res, err := c.call(ctx, keyRequest(http.MethodGet, key))
	if err != nil {
		return Entry{}, nil, err
	}
	revision, err := res.modRevision()
	if err != nil {
		return Entry{}, nil, err
	}
	return Entry{Key: key, Value: res.body, Revision: revision}, res.header, nil
}

// Put stores a value, and returns the revision of the write. The cluster applies the write at most once. If Put
// fails, the write was not applied, unless the error is [ErrUnknownOutcome].
func (c *Client) Put(ctx context.Context, key string, value []byte, conditions ...Condition) (int64, error) {
	req := keyRequest(http.MethodPut, key)
	req.body = bytes.Clone(value) // The transport may still read the body of an abandoned attempt after Put returns.
	return c.writeKey(ctx, req, conditions)
}

// PutWithTTL is like [Client.Put], but the cluster deletes the key after ttl, which is 1 second to 24 hours. A later put
// replaces the TTL or removes it.
func (c *Client) PutWithTTL(
	ctx context.Context, key string, value []byte, ttl time.Duration, conditions ...Condition,
) (int64, error) {
	if ttl < time.Second || ttl > 24*time.Hour {
		return 0, errorf("the TTL of a key must be between 1 second and 24 hours, not %v", ttl)
	}
	req := keyRequest(http.MethodPut, key)
	req.query.Set("ttl", milliseconds(ttl))
	req.body = bytes.Clone(value)
	return c.writeKey(ctx, req, conditions)
}

// Delete removes a key if it exists. It fails in the same way as [Client.Put].
func (c *Client) Delete(ctx context.Context, key string, conditions ...Condition) error {
	_, err := c.writeKey(ctx, keyRequest(http.MethodDelete, key), conditions)
	return err
}

// DeletePrefix removes all keys with a prefix, which must not be empty, and returns their number. "orders" also matches
// "orders-api", so end a folder with a slash. Many thousands of keys take several revisions, so only some of them may be
// gone after [ErrUnknownOutcome].
func (c *Client) DeletePrefix(ctx context.Context, prefix string, fences ...Condition) (deleted int64, err error) {
	if prefix == "" {
		return 0, errorf("DeletePrefix needs a prefix, because an empty one would delete every key")
	}
	if err := checkFences("DeletePrefix", fences); err != nil {
		return 0, err
	}
	req := newRequest(http.MethodDelete, "/v1/kv")
	req.query.Set("prefix", prefix)
	res, err := c.write(ctx, req, fences)
	if err != nil {
		return 0, err
	}
	var body struct{ Deleted *int64 }
	if res.decode(&body) != nil || body.Deleted == nil {
		return 0, &Error{cause: errNotParley, inDoubt: true}
	}
	return *body.Deleted, nil
}

func (c *Client) write(ctx context.Context, req request, conditions []Condition) (*response, error) {
	req.header.Set(idempotencyKey, randomID())
	for _, condition := range conditions {
		if err := condition.addTo(req.header); err != nil {
			return nil, err
		}
	}
	return c.call(ctx, req)
}

func (c *Client) writeKey(ctx context.Context, req request, conditions []Condition) (revision int64, err error) {
	res, err := c.write(ctx, req, conditions)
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
