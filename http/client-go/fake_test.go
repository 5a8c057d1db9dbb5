package parley

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"strings"
	"sync"
	"testing"
	"time"
)

var ctx = context.Background()

// serve starts a fake node, and returns its URL.
func serve(t *testing.T, handler http.HandlerFunc) string {
	server := httptest.NewServer(handler)
	t.Cleanup(server.Close)
	return server.URL
}

// unreachable returns the URL of a node that accepts no connection.
func unreachable(t *testing.T) string {
	server := httptest.NewUnstartedServer(nil)
	t.Cleanup(server.Close)
	return "https://" + server.Listener.Addr().String() // Nobody answers the handshake.
}

func hang(_ http.ResponseWriter, r *http.Request) {
	io.Copy(io.Discard, r.Body) // The server notices a closed connection only after the body.
	<-r.Context().Done()
}

func problem(status int, kind string) http.HandlerFunc {
	return func(w http.ResponseWriter, _ *http.Request) {
		w.WriteHeader(status)
		fmt.Fprintf(w, `{"type":"urn:parley:problem:%s","detail":"Refused."}`, kind)
	}
}

func written(w http.ResponseWriter, _ *http.Request) { w.Header().Set("Parley-Revision", "7") }

func reply(body string) http.HandlerFunc {
	return func(w http.ResponseWriter, _ *http.Request) { io.WriteString(w, body) }
}

// inTurn gives each request to the next handler, and all further ones to the last.
func inTurn(handlers ...http.HandlerFunc) http.HandlerFunc {
	var mu sync.Mutex
	return func(w http.ResponseWriter, r *http.Request) {
		mu.Lock()
		handler := handlers[0]
		if len(handlers) > 1 {
			handlers = handlers[1:]
		}
		mu.Unlock()
		handler(w, r)
	}
}

// A record collects text from several goroutines.
type record struct {
	mu   sync.Mutex
	text bytes.Buffer
}

func (r *record) Write(p []byte) (int, error) {
	r.mu.Lock()
	defer r.mu.Unlock()
	return r.text.Write(p)
}

func (r *record) String() string {
	r.mu.Lock()
	defer r.mu.Unlock()
	return r.text.String()
}

func connect(t *testing.T, endpoints ...string) *Client {
	client, _ := connectWith(t, Settings{Endpoints: endpoints})
	return client
}

func connectWith(t *testing.T, settings Settings) (client *Client, log *record) {
	t.Helper()
	log = &record{}
	settings.Logger = slog.New(slog.NewTextHandler(log, nil))
	client, err := New(settings)
	is(t, err, nil)
	t.Cleanup(func() { is(t, client.Close(), nil) })
	return client, log
}

func within(t *testing.T, timeout time.Duration) context.Context {
	ctx, cancel := context.WithTimeout(ctx, timeout)
	t.Cleanup(cancel)
	return ctx
}

func tempFile(t *testing.T, content string) string {
	path := filepath.Join(t.TempDir(), "file")
	is(t, os.WriteFile(path, []byte(content), 0o600), nil)
	return path
}

func is(t *testing.T, err, want error) {
	t.Helper()
	if !errors.Is(err, want) {
		t.Fatalf("got the error %v, want %v", err, want)
	}
}

func equal[T comparable](t *testing.T, got, want T) {
	t.Helper()
	if got != want {
		t.Fatalf("got %v, want %v", got, want)
	}
}

func eventually(t *testing.T, what string, condition func() bool) {
	t.Helper()
	for deadline := time.Now().Add(25 * time.Second); !condition(); time.Sleep(20 * time.Millisecond) {
		if time.Now().After(deadline) {
			t.Fatalf("timed out waiting for %s", what)
		}
	}
}

func contains(t *testing.T, text fmt.Stringer, part string) {
	t.Helper()
	eventually(t, part, func() bool { return bytes.Contains([]byte(text.String()), []byte(part)) })
}

func granted(kind lockKind, name string, token int64) *Lock {
	return &Lock{lockRequest: lockRequest{kind: kind, name: name}, token: token}
}

// logging writes a line with the method, the URI, the given headers and the body of each request.
func logging(sent *record, next http.HandlerFunc, headers ...string) http.HandlerFunc {
	return func(w http.ResponseWriter, r *http.Request) {
		body, _ := io.ReadAll(r.Body)
		r.Body = io.NopCloser(bytes.NewReader(body))
		line := r.Method + " " + r.RequestURI
		for _, header := range headers {
			line += " " + r.Header.Get(header)
		}
		fmt.Fprintln(sent, strings.Join(strings.Fields(line+" "+string(body)), " "))
		next(w, r)
	}
}
