package main

import (
	"bytes"
	"context"
	"crypto/tls"
	"crypto/x509"
	"encoding/json"
	"fmt"
	"io"
	"math/rand/v2"
	"net/http"
	"net/url"
	"os"
	"slices"
	"strings"
	"time"

	"dev.parley/parley"
)

const warmUpRounds = 20

// timeCall compares a call of the library with the same effect through net/http.
func (a *adapter) timeCall(ctx context.Context, req request) (object, error) {
	plain, err := newPlainClient()
	if err != nil {
		return nil, err
	}
	defer plain.client.CloseIdleConnections()
	value := bytes.Repeat([]byte("v"), req.Bytes)
	contenders := []func() error{
		func() error { return a.viaLibrary(ctx, req, value) },
		func() error { return plain.run(req, value) },
	}
	var times [2][]time.Duration
	for round := range warmUpRounds + req.Count {
		for _, i := range []int{round % 2, 1 - round%2} {
			if req.Call == "delete-prefix" || req.Call == "update" && round == 0 {
				if _, err := a.client.Put(ctx, req.Name, value); err != nil {
					return nil, err
				}
			}
			began := time.Now()
			if err := contenders[i](); err != nil {
				return nil, err
			}
			times[i] = append(times[i], time.Since(began))
		}
	}
	return object{"library": median(times[0][warmUpRounds:]), "plain": median(times[1][warmUpRounds:])}, nil
}

func median(times []time.Duration) float64 {
	slices.Sort(times)
	return times[len(times)/2].Seconds()
}

func (a *adapter) viaLibrary(ctx context.Context, req request, value []byte) (err error) {
	var lock *parley.Lock
	switch req.Call {
	case "put-ttl":
		_, err = a.client.PutWithTTL(ctx, req.Name, value, time.Minute)
	case "delete-prefix":
		_, err = a.client.DeletePrefix(ctx, req.Name)
	case "transaction":
		_, err = a.client.Transact(ctx, parley.Transaction{
			When: []parley.Comparison{parley.RevisionIs(req.Name+"absent", 0)},
			Then: []parley.Operation{parley.OpPut(req.Name, value)},
		})
	case "update":
		_, err = a.client.Update(ctx, req.Name, func(old []byte, _ bool) ([]byte, error) { return old, nil })
	case "shared-lock":
		lock, err = a.client.SharedLock(ctx, req.Name, time.Minute)
	case "semaphore":
		lock, err = a.client.Semaphore(ctx, req.Name, 2, 1, time.Minute)
	default:
		err = fmt.Errorf("unknown call %q", req.Call)
	}
	if lock != nil {
		return lock.Unlock(ctx)
	}
	return err
}

type plainClient struct {
	client              *http.Client
	node, authorization string
}

func newPlainClient() (*plainClient, error) {
	settings := parley.SettingsFromEnv()
	access, err := os.ReadFile(settings.AccessFile)
	if err != nil {
		return nil, err
	}
	ca, err := os.ReadFile(settings.CAFile)
	roots := x509.NewCertPool()
	roots.AppendCertsFromPEM(ca)
	return &plainClient{
		client:        &http.Client{Transport: &http.Transport{TLSClientConfig: &tls.Config{RootCAs: roots}}},
		node:          settings.Endpoints[0],
		authorization: strings.TrimSpace(strings.TrimPrefix(string(access), "Authorization:")),
	}, err
}

func (p *plainClient) run(req request, value []byte) (err error) {
	key := "/v1/kv/" + url.PathEscape(req.Name)
	switch req.Call {
	case "put-ttl":
		_, _, err = p.send(http.MethodPut, key+"?ttl=1m", value, "")
	case "delete-prefix":
		_, _, err = p.send(http.MethodDelete, "/v1/kv?prefix="+url.QueryEscape(req.Name), nil, "")
	case "transaction":
		_, err = p.post("/v1/txn", object{
			"compare": []object{{"key": req.Name + "absent", "target": "mod_revision", "op": "=", "mod_revision": 0}},
			"success": []object{{"put": object{"key": req.Name, "value": string(value)}}},
		})
	case "update":
		var etag string
		if value, etag, err = p.send(http.MethodGet, key, nil, ""); err == nil {
			_, _, err = p.send(http.MethodPut, key, value, etag)
		}
	case "shared-lock":
		err = p.holdBriefly("/v1/locks/"+req.Name, object{"owner": "plain", "ttl": "1m", "mode": "shared"})
	case "semaphore":
		err = p.holdBriefly("/v1/semaphores/"+req.Name, object{"owner": "plain", "ttl": "1m", "limit": 2})
	}
	return err
}

func (p *plainClient) holdBriefly(path string, wish object) error {
	grant, err := p.post(path, wish)
	if err == nil {
		_, _, err = p.send(http.MethodDelete, fmt.Sprint("/v1/leases/", grant["lease"]), nil, "")
	}
	return err
}

func (p *plainClient) post(path string, fields object) (result object, err error) {
	body, err := json.Marshal(fields)
	if err == nil {
		body, _, err = p.send(http.MethodPost, path, body, "")
	}
	if err == nil {
		err = json.Unmarshal(body, &result)
	}
	return result, err
}

func (p *plainClient) send(method, path string, body []byte, ifMatch string) (content []byte, etag string, err error) {
	req, err := http.NewRequest(method, p.node+path, bytes.NewReader(body))
	if err != nil {
		return nil, "", err
	}
	req.Header.Set("Authorization", p.authorization)
	if method != http.MethodGet {
		req.Header.Set("Idempotency-Key", fmt.Sprint(rand.Uint64()))
	}
	if ifMatch != "" {
		req.Header.Set("If-Match", ifMatch)
	}
	res, err := p.client.Do(req)
	if err != nil {
		return nil, "", err
	}
	defer res.Body.Close()
	if content, err = io.ReadAll(res.Body); err == nil && res.StatusCode >= 300 {
		err = fmt.Errorf("%s %s: %s", method, path, content)
	}
	return content, res.Header.Get("ETag"), err
}
