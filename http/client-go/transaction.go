package parley

import (
	"bytes"
	"context"
	"encoding/json"
	"net/http"
	"slices"
	"unicode/utf8"
)

// A Transaction compares, reads and writes several keys in one revision. A branch may write each key only once.
type Transaction struct {
	When      []Comparison // all must hold for Then to run
	Then      []Operation
	Otherwise []Operation
}

// A TransactionResult describes the branch of a [Transaction] that ran.
type TransactionResult struct {
	Succeeded bool // all comparisons held
	Revision  int64
	Entries   []Entry // one for each [OpGet], in order; that of a missing key has the revision 0 and a nil value
}

// A Comparison is a condition of a [Transaction]. The zero value is refused.
type Comparison struct {
	fields  object
	mistake string
}

// RevisionIs holds if the key was last changed in this revision. With 0, the key must not exist.
func RevisionIs(key string, revision int64) Comparison {
	return Comparison{fields: withKey(key, object{"target": "mod_revision", "op": "=", "mod_revision": revision})}
}

// Exists holds if the key exists.
func Exists(key string) Comparison {
	return Comparison{fields: withKey(key, object{"target": "mod_revision", "op": ">", "mod_revision": 0})}
}

// ValueIs holds if the key exists and has this value. Nil is refused, because it is the value of a missing [Entry].
func ValueIs(key string, value []byte) Comparison {
	if value == nil {
		return Comparison{mistake: "ValueIs got nil; use RevisionIs(key, 0) for a missing key, or []byte{} for an empty value"}
	}
	return Comparison{fields: withKey(key, object{"target": "value", "op": "=", "value_base64": bytes.Clone(value)})}
}

// An Operation is a step of a [Transaction], and sees the writes of the earlier steps. The zero value is refused.
type Operation struct {
	kind, key string
	value     []byte
}

// OpPut stores a value.
func OpPut(key string, value []byte) Operation {
	return Operation{kind: "put", key: key, value: append([]byte{}, value...)}
}

// OpDelete removes a key if it exists.
func OpDelete(key string) Operation { return Operation{kind: "delete", key: key} }

// OpGet reads a key.
func OpGet(key string) Operation { return Operation{kind: "get", key: key} }

// Transact runs a transaction at most once. A comparison that does not hold is no error, so check Succeeded. Transact
// fails in the same way as [Client.Put].
func (c *Client) Transact(ctx context.Context, txn Transaction, fences ...Condition) (TransactionResult, error) {
	if err := checkFences("Transact", fences); err != nil {
		return TransactionResult{}, err
	}
	body, err := txn.encode()
	if err != nil {
		return TransactionResult{}, err
	}
	req := newRequest(http.MethodPost, "/v1/txn")
	req.query.Set("base64", "true")
	req.body = body
	res, err := c.write(ctx, req, fences)
	if err != nil {
		return TransactionResult{}, err
	}
	return txn.readResult(res)
}

func (t Transaction) encode() ([]byte, error) {
	if len(t.When) == 0 && len(t.Otherwise) > 0 {
		return nil, errorf("a Transaction has operations in Otherwise, but no comparison in When")
	}
	comparisons := []object{}
	for _, comparison := range t.When {
		if comparison.mistake != "" {
			return nil, errorf("%s", comparison.mistake)
		}
		if comparison.fields == nil {
			return nil, errorf("a Comparison is the zero value; use RevisionIs, ValueIs or Exists, or leave it out")
		}
		comparisons = append(comparisons, comparison.fields)
	}
	if slices.ContainsFunc(slices.Concat(t.Then, t.Otherwise), func(o Operation) bool { return o.kind == "" }) {
		return nil, errorf("an Operation is the zero value; use OpPut, OpDelete or OpGet, or leave it out")
	}
	return json.Marshal(object{
		"compare": comparisons, "success": encodeBranch(t.Then), "failure": encodeBranch(t.Otherwise),
	})
}

func encodeBranch(operations []Operation) []object {
	branch := []object{}
	for _, operation := range operations {
		fields := withKey(operation.key, object{})
		if operation.value != nil {
			fields["value_base64"] = operation.value
		}
		branch = append(branch, object{operation.kind: fields})
	}
	return branch
}

// withKey keeps a key that is not UTF-8 intact. The JSON encoder would replace its invalid bytes.
func withKey(key string, fields object) object {
	if utf8.ValidString(key) {
		fields["key"] = key
	} else {
		fields["key_base64"] = []byte(key)
	}
	return fields
}

func (t Transaction) readResult(res *response) (TransactionResult, error) {
	var body struct {
		Succeeded *bool
		Revision  int64
		Results   []struct{ Get struct{ Item entryJSON } }
	}
	if res.decode(&body) != nil || body.Succeeded == nil {
		return TransactionResult{}, &Error{cause: errNotParley, inDoubt: true}
	}
	branch := t.Otherwise
	if *body.Succeeded {
		branch = t.Then
	}
	if len(body.Results) != len(branch) {
		return TransactionResult{}, &Error{cause: errNotParley, inDoubt: true}
	}
	result := TransactionResult{Succeeded: *body.Succeeded, Revision: body.Revision}
	for i, operation := range branch {
		if item := body.Results[i].Get.Item; operation.kind == "get" {
			result.Entries = append(result.Entries, Entry{Key: operation.key, Value: item.Value, Revision: item.Revision})
		}
	}
	return result, nil
}
