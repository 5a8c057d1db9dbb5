package parley

import (
	"crypto/tls"
	"encoding/pem"
	"errors"
	"fmt"
	"io"
	"log"
	"net/http"
	"net/http/httptest"
	"os"
	"regexp"
	"runtime"
	"strings"
	"testing"
	"time"
)

// This test is not parallel, because it looks at all goroutines.
func TestCloseLeavesNoGoroutines(t *testing.T) {
	config, locks := newConfigNode(`{"db.pool":20}`), &lockNode{}
	mux := http.NewServeMux()
	mux.Handle("/v1/config-apps/", config)
	mux.Handle("/v1/watch", stream(true, bookmark(1)))
	mux.Handle("/", locks)
	client := connect(t, serve(t, mux.ServeHTTP), unreachable(t))
	_, err := Bind(ctx, client, orders())
	is(t, err, nil)
	watcher, err := client.Watch(ctx, "", 0)
	is(t, err, nil)
	lock, err := client.Lock(ctx, "printer", 0)
	is(t, err, nil)

	is(t, client.Close(), nil)

	equal(t, strings.Contains(config.polls.String(), "leaving"), true)
	equal(t, strings.Contains(locks.requests.String(), "DELETE /v1/leases/1"), true)
	equal(t, lock.Context().Err() != nil, true)
	_, err = watcher.Next(ctx)
	is(t, err, ErrClosed)
	_, err = client.Get(ctx, "a")
	is(t, err, ErrClosed)
	// The goroutines of a connection end just after it is closed, and long before it would time out.
	for patience := within(t, 5*time.Second); ; {
		buffer := make([]byte, 1<<20)
		stacks := buffer[:runtime.Stack(buffer, true)]
		if !regexp.MustCompile(`parley\.(\(\*|Bind|newCluster)|persistConn`).Match(stacks) {
			return
		}
		if !sleep(patience, 20*time.Millisecond) {
			t.Fatalf("goroutines are left:\n%s", stacks)
		}
	}
}

func TestBadSettingsAreRefusedWithoutQuotingSecrets(t *testing.T) {
	for want, settings := range map[string]Settings{
		"endpoint 2 must be a URL":    {Endpoints: []string{"a:1", "https://me:hunter2@b"}},
		"endpoint 1 must be a URL":    {Endpoints: []string{"ftp://a"}},
		"must contain the line":       {AccessFile: tempFile(t, "hunter2")},
		"contains a NUL character":    {AccessFile: tempFile(t, "h\x00unter2")},
		"is neither UTF-8 nor UTF-16": {AccessFile: tempFile(t, "hunter2\xe4")},
		"mark; save it as UTF-8":      {CAFile: tempFile(t, "\xff\xfe\x00\xd8")},
		"cannot read the access file": {AccessFile: t.TempDir()},
		"contains no certificate":     {CAFile: tempFile(t, "hunter2")},
		"cannot load the certificate": {CertificateFile: tempFile(t, "hunter2")},
		"name with optional labels":   {Instance: "web 1"},
		"at most two minutes":         {Timeout: time.Hour},
	} {
		_, err := New(settings)
		if text := fmt.Sprint(err); !strings.Contains(text, want) || strings.Contains(text, "hunter2") {
			t.Errorf("got %v, want %q", err, want)
		}
	}
}

func TestACAFileOrACertificateMakesHTTPSTheDefaultScheme(t *testing.T) {
	given := []string{"a:1", "http://b:1"}
	for want, settings := range map[string]Settings{
		"[http://a:1 http://b:1]":  {Endpoints: given},
		"[https://a:1 http://b:1]": {Endpoints: given, CAFile: "ca.pem"},
		"[https://127.0.0.1:7070]": {CertificateFile: "client.pem"},
	} {
		resolved, _ := settings.resolve() // The files are missing, which is noticed after the endpoints are resolved.
		if got := fmt.Sprint(resolved.Endpoints); got != want {
			t.Errorf("got %s, want %s", got, want)
		}
	}
}

// asPowerShellSaves converts ASCII to UTF-16LE with a byte order mark.
func asPowerShellSaves(ascii string) string {
	return "\xff\xfe" + strings.Join(strings.Split(ascii, ""), "\x00") + "\x00"
}

func TestReplacedTokenIsUsed(t *testing.T) {
	t.Parallel()
	var seen record
	file := tempFile(t, "\ufeffAuthorization: Bearer parley_one\r\n")
	client, _ := connectWith(t, Settings{AccessFile: file, Endpoints: []string{
		serve(t, func(w http.ResponseWriter, r *http.Request) {
			fmt.Fprintln(&seen, r.Header.Get("Authorization"))
			written(w, r)
		}),
	}})
	is(t, client.Delete(ctx, "a"), nil)
	is(t, os.WriteFile(file, []byte(asPowerShellSaves("eyJ.two.x\r\n")), 0o600), nil)
	is(t, client.Delete(ctx, "a"), nil)
	equal(t, seen.String(), "Bearer parley_one\nBearer eyJ.two.x\n")
}

func TestOnlyTheGivenCAIsTrusted(t *testing.T) {
	t.Parallel()
	server := httptest.NewUnstartedServer(http.HandlerFunc(written))
	server.Config.ErrorLog = log.New(io.Discard, "", 0)
	server.StartTLS()
	t.Cleanup(server.Close)

	patient := within(t, 20*time.Second)
	err := connect(t, server.URL).Delete(patient, "a")
	equal(t, errors.As(err, new(*tls.CertificateVerificationError)), true)
	equal(t, errors.Is(err, ErrUnknownOutcome), false)
	is(t, patient.Err(), nil)

	ca := pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: server.Certificate().Raw})
	for _, content := range []string{string(ca), asPowerShellSaves(string(ca))} {
		client, _ := connectWith(t, Settings{Endpoints: []string{server.URL}, CAFile: tempFile(t, content)})
		is(t, client.Delete(ctx, "a"), nil)
	}
}
