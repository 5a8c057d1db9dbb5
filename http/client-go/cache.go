package parley

import (
	"encoding/json"
	"errors"
	"io/fs"
	"os"
	"path/filepath"
)

// A cache keeps the last stable version of an application in a file. Without a path it does nothing.
type cache struct {
	path    string
	subject string // the application and its profiles
}

type cacheJSON struct {
	Subject string          `json:"subject"`
	Missing string          `json:"missing,omitempty"`
	Values  json.RawMessage `json:"values"`
	Ranks   map[string]int  `json:"ranks,omitempty"`
}

// load returns nil if nothing is cached.
func (c cache) load() (*version, error) {
	if c.path == "" {
		return nil, nil
	}
	content, err := os.ReadFile(c.path)
	if errors.Is(err, fs.ErrNotExist) {
		return nil, nil
	} else if err != nil {
		return nil, err
	}
	var saved cacheJSON
	if json.Unmarshal(content, &saved) != nil || saved.Subject != c.subject {
		return nil, errors.New(c.path + " is damaged, or belongs to another application or profile")
	}
	return &version{stable: true, missing: saved.Missing, body: saved.Values, ranks: saved.Ranks}, nil
}

// store replaces the file atomically. The file has mode 0600, because it contains opened secrets.
func (c cache) store(v *version) error {
	if c.path == "" {
		return nil
	}
	content, err := json.Marshal(cacheJSON{Subject: c.subject, Missing: v.missing, Values: v.body, Ranks: v.ranks})
	if err != nil {
		return err
	}
	directory := filepath.Dir(c.path)
	if err := os.MkdirAll(directory, 0o700); err != nil {
		return err
	}
	file, err := os.CreateTemp(directory, filepath.Base(c.path)+".*.tmp")
	if err != nil {
		return err
	}
	defer os.Remove(file.Name())
	_, err = file.Write(content)
	if err := errors.Join(err, file.Sync(), file.Close()); err != nil {
		return err
	}
	return os.Rename(file.Name(), c.path)
}

func (c cache) remove() error {
	if err := os.Remove(c.path); c.path != "" && !errors.Is(err, fs.ErrNotExist) {
		return err
	}
	return nil
}
