package parley

import (
	"cmp"
	"errors"
	"fmt"
	"log/slog"
	"net/url"
	"os"
	"regexp"
	"strings"
	"time"
)

// Settings say how a client finds the nodes and proves who it is. The zero value reaches a node on this machine.
type Settings struct {
	// Endpoints are the URLs of the nodes. The default is 127.0.0.1:7070. An address without a scheme means https if
	// CAFile or CertificateFile is set, and otherwise http.
	Endpoints []string

	// AccessFile holds the token that "parley service new" writes, or a JWT. It is read for each request.
	AccessFile string

	// CAFile holds the certificate authorities to trust in place of the system's. Like the client's certificate, it
	// is read for each new connection.
	CAFile string

	// CertificateFile holds a client certificate in PEM, and also its unencrypted key unless CertificateKeyFile is set.
	CertificateFile, CertificateKeyFile string

	// Instance is the name of this process, followed by the labels by which roll-outs select it: "web-1,zone=a".
	// The name must be unique, and stay the same after a restart. The default is the name of the host.
	Instance string

	// Timeout limits a request with all its retries, unless its context ends sooner. The default is 30 seconds. The
	// maximum is two minutes, because the cluster recognises a repeated write only for a limited time.
	Timeout time.Duration

	// Logger gets the client's warnings. The default is [slog.Default].
	Logger *slog.Logger
}

// SettingsFromEnv reads the variables PARLEY_ENDPOINT, PARLEY_ACCESS_FILE, PARLEY_CA_FILE, PARLEY_CERTIFICATE_FILE,
// PARLEY_CERTIFICATE_KEY_FILE and PARLEY_CLIENT.
func SettingsFromEnv() Settings {
	s := Settings{
		AccessFile:         os.Getenv("PARLEY_ACCESS_FILE"),
		CAFile:             os.Getenv("PARLEY_CA_FILE"),
		CertificateFile:    os.Getenv("PARLEY_CERTIFICATE_FILE"),
		CertificateKeyFile: os.Getenv("PARLEY_CERTIFICATE_KEY_FILE"),
		Instance:           os.Getenv("PARLEY_CLIENT"),
	}
	if endpoints := strings.TrimSpace(os.Getenv("PARLEY_ENDPOINT")); endpoints != "" {
		s.Endpoints = strings.Split(endpoints, ",")
	}
	return s
}

const namePattern = `[A-Za-z0-9][A-Za-z0-9._-]{0,127}`

var (
	validName     = regexp.MustCompile(`^` + namePattern + `$`)
	validInstance = regexp.MustCompile(
		`^` + namePattern + `(,([A-Za-z0-9][A-Za-z0-9.-]*/)?` + namePattern + `=` + namePattern + `)*$`)
)

// resolve checks the settings, and fills in the defaults.
func (s Settings) resolve() (Settings, error) {
	addresses := s.Endpoints
	if len(addresses) == 0 {
		addresses = []string{"127.0.0.1:7070"}
	}
	scheme := "http"
	if s.CAFile != "" || s.CertificateFile != "" {
		scheme = "https"
	}
	s.Endpoints = nil
	for i, address := range addresses {
		endpoint, ok := parseEndpoint(address, scheme)
		if !ok { // The address is not quoted, because it may contain a password.
			return s, fmt.Errorf("endpoint %d must be a URL such as https://10.0.0.1:7070", i+1)
		}
		s.Endpoints = append(s.Endpoints, endpoint)
	}
	s.Instance = cmp.Or(s.Instance, hostName())
	if !validInstance.MatchString(s.Instance) {
		return s, fmt.Errorf("the instance must be a name with optional labels, as in web-1,zone=a, not %q", s.Instance)
	}
	s.Timeout = cmp.Or(s.Timeout, 30*time.Second)
	if s.Timeout < 0 || s.Timeout > 2*time.Minute {
		return s, errors.New("the timeout must be positive, and at most two minutes")
	}
	s.Logger = cmp.Or(s.Logger, slog.Default())
	if _, err := s.authorization(); err != nil {
		return s, err
	}
	_, err := s.tlsConfig()
	return s, err
}

func (s Settings) name() string {
	name, _, _ := strings.Cut(s.Instance, ",")
	return name
}

func parseEndpoint(address, defaultScheme string) (endpoint string, ok bool) {
	address = strings.TrimSpace(address)
	if !strings.Contains(address, "://") {
		address = defaultScheme + "://" + address
	}
	u, err := url.Parse(address)
	if err != nil || u.Hostname() == "" || u.User != nil || strings.ContainsAny(address, "?#") {
		return "", false
	}
	return strings.TrimRight(u.String(), "/"), u.Scheme == "http" || u.Scheme == "https"
}

func hostName() string {
	if host, err := os.Hostname(); err == nil && validName.MatchString(host) {
		return host
	}
	return "client"
}

func checkName(name string) error {
	if !validName.MatchString(name) {
		return errorf("a name must be 1 to 128 letters, digits, dots, dashes or underscores, not %q", name)
	}
	return nil
}
