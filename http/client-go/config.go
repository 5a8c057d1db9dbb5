package parley

import (
	"bytes"
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"maps"
	"net/http"
	"slices"
	"strings"
	"time"
)

const voteTimeout = 5 * time.Second

// A Commit is a change of the configuration that has taken effect.
type Commit struct {
	Revision int64
	Pending  []string // with [WaitForAll], the nodes that did not confirm in time
	Warnings []string // what the node finds suspicious, such as a change of a value's type; also logged
}

// A ChangeOption modifies a change of the configuration. Each [Condition] is one, but [IfRevision] needs a change of a
// single path.
type ChangeOption interface{ applyTo(*release) error }

// A release is the request for a change, with the fields of its body.
type release struct {
	request
	fields         map[string]any
	unchangedSince map[string]int64 // by prefix
	allowed        []string
}

type changeOption func(*release)

func (o changeOption) applyTo(r *release) error {
	o(r)
	return nil
}

func (c Condition) applyTo(r *release) error { return c.addTo(r.header) }

// WaitForAll makes a change wait up to five seconds until all nodes have applied it.
func WaitForAll() ChangeOption {
	return changeOption(func(r *release) { r.query.Set("applied", "all") })
}

// IfUnchanged lets a change fail with [ErrConflict] if an entry with the prefix has changed after the revision.
// The conditions on other prefixes remain, and an earlier condition on the same prefix is replaced. A request has only
// one revision, so all prefixes are checked against the oldest one.
func IfUnchanged(prefix string, revision int64) ChangeOption {
	return changeOption(func(r *release) {
		r.unchangedSince[prefix] = revision
		prefixes, oldest := []string{}, revision
		for each, since := range r.unchangedSince {
			prefixes, oldest = append(prefixes, each), min(oldest, since)
		}
		slices.Sort(prefixes)
		r.fields["unchanged"] = map[string]any{"prefixes": prefixes, "since": oldest}
	})
}

// WithComment records the reason for a change in the history.
func WithComment(comment string) ChangeOption {
	return changeOption(func(r *release) { r.fields["comment"] = comment })
}

// Allow insists on a change that a node would refuse with [ErrDoubtful]. The field Doubt of that [Error] names the kind.
// The kinds of several options add up.
func Allow(kinds ...string) ChangeOption {
	return changeOption(func(r *release) { r.allowed = append(r.allowed, kinds...) })
}

// SetClusterWide sets a path of the configuration to the JSON form of a value, once the nodes have voted for it. It
// fails with [ErrRejected] if a schema or a node objects, and with [ErrProtected] if a protection or a freeze does.
// It fails with [ErrDoubtful] if the change is probably a mistake. After an error, nothing has changed, unless the error
// is [ErrUnknownOutcome].
func (c *Client) SetClusterWide(ctx context.Context, path string, value any, options ...ChangeOption) (Commit, error) {
	return c.ChangeClusterWide(ctx, map[string]any{path: value}, nil, options...)
}

// DeleteClusterWide removes an entry if it exists. It fails in the same way as [Client.SetClusterWide].
func (c *Client) DeleteClusterWide(ctx context.Context, path string, options ...ChangeOption) (Commit, error) {
	return c.ChangeClusterWide(ctx, nil, []string{path}, options...)
}

// ChangeClusterWide sets and deletes several paths, all or none. It fails in the same way as [Client.SetClusterWide].
func (c *Client) ChangeClusterWide(
	ctx context.Context, values map[string]any, deletions []string, options ...ChangeOption,
) (Commit, error) {
	type change struct {
		Path   string          `json:"path"`
		Value  json.RawMessage `json:"value,omitempty"`
		Delete bool            `json:"delete,omitempty"`
	}
	changes := []change{}
	for path, value := range values {
		if strings.HasSuffix(path, "/") {
			return Commit{}, errorf("the path %s must end with a name, not with a slash", path)
		}
		encoded, err := encodeValue(value)
		if err != nil {
			return Commit{}, errorf("the value of %s: %w", path, err)
		}
		changes = append(changes, change{Path: path, Value: encoded})
	}
	for _, path := range deletions {
		changes = append(changes, change{Path: path, Delete: true})
	}
	slices.SortFunc(changes, func(a, b change) int { return cmp.Compare(a.Path, b.Path) })

	r := release{
		request:        newRequest(http.MethodPost, "/v1/config-releases"),
		fields:         map[string]any{"changes": changes},
		unchangedSince: map[string]int64{},
	}
	r.header.Set(idempotencyKey, randomID())
	// The node gives up before the client does, because only the node knows what became of the change.
	r.query.Set("timeout", milliseconds(min(voteTimeout, c.timeout/2)))
	for _, option := range options {
		if option == nil {
			return Commit{}, errorf("a ChangeOption is nil; leave it out")
		}
		if err := option.applyTo(&r); err != nil {
			return Commit{}, err
		}
	}
	r.body, _ = encodeValue(r.fields) // cannot fail, because the values are already encoded
	res, err := c.callAllowing(ctx, r)
	if err != nil {
		return Commit{}, err
	}
	return c.readCommit(res)
}

func (c *Client) callAllowing(ctx context.Context, r release) (*response, error) {
	if len(r.allowed) == 0 {
		return c.call(ctx, r.request)
	}
	insisting := r.request
	insisting.query = maps.Clone(r.query)
	insisting.query.Set("allow", strings.Join(r.allowed, ","))
	res, err := c.call(ctx, insisting)
	// A node of version 1.5 does not know the parameter, and has none of the newer doubts.
	if refused := new(Error); errors.As(err, &refused) && refused.Type == "unknown-parameter" && !refused.inDoubt {
		return c.call(ctx, r.request)
	}
	return res, err
}

func (c *Client) readCommit(res *response) (Commit, error) {
	var body struct {
		Revision int64
		Pending  []string
		Warnings []struct{ Message string }
	}
	if res.decode(&body) != nil || body.Revision == 0 {
		return Commit{}, &Error{cause: errNotParley, inDoubt: true}
	}
	commit := Commit{Revision: body.Revision, Pending: body.Pending}
	for _, warning := range body.Warnings {
		c.log.Warn("parley: committed a change with a warning", "revision", body.Revision, "warning", warning.Message)
		commit.Warnings = append(commit.Warnings, warning.Message)
	}
	return commit, nil
}

// GetClusterWide decodes the stable value of a path like [json.Unmarshal], and returns the revision of its last change.
// A secret stays encrypted, and a missing entry gives [ErrNotFound].
func (c *Client) GetClusterWide(ctx context.Context, path string, into any) (revision int64, err error) {
	res, err := c.call(ctx, pathRequest(http.MethodGet, "/v1/config/", path))
	if err != nil {
		return 0, err
	}
	if json.Unmarshal(res.body, into) != nil { // The decoder's error can quote the value.
		return 0, errorf("%s does not fit into a %T", path, into)
	}
	return res.modRevision()
}

// encodeValue does not escape HTML, because a node keeps the text of a value as it was sent.
func encodeValue(value any) ([]byte, error) {
	var text bytes.Buffer
	encoder := json.NewEncoder(&text)
	encoder.SetEscapeHTML(false)
	err := encoder.Encode(value)
	return text.Bytes(), err
}
