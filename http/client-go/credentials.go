package parley

import (
	"cmp"
	"crypto/tls"
	"crypto/x509"
	"fmt"
	"regexp"
	"strings"
)

// accessLine matches the header that "parley service new" writes, or a bare JWT.
var accessLine = regexp.MustCompile(`^(?:Authorization: Bearer +([!-~]+)|(e[wy][\w-]*\.[\w-]*\.[\w-]*))$`)

// authorization returns the current value of the Authorization header, which is empty without an access file.
func (s Settings) authorization() (string, error) {
	if s.AccessFile == "" {
		return "", nil
	}
	content, err := readText(s.AccessFile)
	if err != nil {
		return "", fmt.Errorf("cannot read the access file: %w", err)
	}
	line, _, _ := strings.Cut(string(content), "\n")
	match := accessLine.FindStringSubmatch(strings.TrimSpace(line))
	if match == nil {
		return "", fmt.Errorf(`%s must contain the line "Authorization: Bearer <token>", or a JWT`, s.AccessFile)
	}
	return "Bearer " + cmp.Or(match[1], match[2]), nil
}

// tlsConfig reads the current certificates.
func (s Settings) tlsConfig() (*tls.Config, error) {
	config := &tls.Config{MinVersion: tls.VersionTLS12}
	if s.CAFile != "" {
		pem, err := readText(s.CAFile)
		if err != nil {
			return nil, fmt.Errorf("cannot read the CA file: %w", err)
		}
		config.RootCAs = x509.NewCertPool()
		if !config.RootCAs.AppendCertsFromPEM(pem) {
			return nil, fmt.Errorf("the CA file %s contains no certificate in PEM", s.CAFile)
		}
	}
	if s.CertificateFile != "" {
		pair, err := loadKeyPair(s.CertificateFile, cmp.Or(s.CertificateKeyFile, s.CertificateFile))
		if err != nil {
			return nil, fmt.Errorf("cannot load the certificate %s with an unencrypted key: %w", s.CertificateFile, err)
		}
		config.Certificates = []tls.Certificate{pair}
	}
	return config, nil
}

func loadKeyPair(certificateFile, keyFile string) (tls.Certificate, error) {
	certificate, err := readText(certificateFile)
	if err != nil {
		return tls.Certificate{}, err
	}
	key, err := readText(keyFile)
	if err != nil {
		return tls.Certificate{}, err
	}
	return tls.X509KeyPair(certificate, key)
}
