package parley

import (
	"fmt"
	"net/netip"
	"testing"
	"time"
)

// decoded returns a value as text, or the error.
func decoded[T any](t *testing.T, body string) string {
	values, err := parseValues([]byte(body))
	is(t, err, nil)
	var target T
	if err := decode(values, nil, &target); err != nil {
		return err.Error()
	}
	return fmt.Sprint(target)
}

func TestDecodeFillsEveryKindOfField(t *testing.T) {
	type common struct{ Debug bool }
	type server struct {
		Host netip.Addr
		Port uint16
	}
	type all struct {
		common
		DB      struct{ MaxSize int }
		Version string
		Wait    time.Duration `parley:"http.timeout"`
		Ratio   float64
		Tags    []string
		Servers []server
		Levels  map[string]string
		Absent  *int
		Skipped int `parley:"-"`
	}
	equal(t, decoded[all](t, `{"debug":"TRUE","db.max-size":"20","db.max_size":20,"version":1.10,"http.timeout":"30s",
		"ratio":0.5,"tags[0]":"a","tags[1]":"b","servers":[{"host":"::1","port":80.0}],
		"levels.org":"warn","levels.org.shop":"debug","absent":null,"skipped":1,"other":1}`),
		"{{true} {20} 1.10 30s 0.5 [a b] [{::1 80}] map[org:warn org.shop:debug] <nil> 0}")
	equal(t, decoded[map[string]any](t, `{"a.b":12345678901234567891,"c[0]":null,"d":[1],"e":{}}`),
		"map[a.b:12345678901234567891 c[0]:<nil> d:[1] e:map[]]")
}

func TestDecodeNamesTheSettingButNotItsValue(t *testing.T) {
	type pool struct {
		DB struct {
			MaxSize int8
			Hosts   []string
		}
	}
	for body, want := range map[string]string{
		`{}`:                                  "db.maxsize is missing",
		`{"db":"secret"}`:                     "db is not a valid struct",
		`{"db.max-size":"secret"}`:            "db.maxsize is not a valid int8",
		`{"db.max-size":0.5}`:                 "db.maxsize is not a valid int8",
		`{"db.max-size":128}`:                 "db.maxsize is not a valid int8",
		`{"db.max-size":[1]}`:                 "db.maxsize is not a valid int8",
		`{"db.max-size":1,"db.maxSize":2}`:    "db.maxsize has different values under two spellings",
		`{"db.max-size":1,"db.hosts[1]":"a"}`: "db.hosts[0] is missing",
	} {
		equal(t, decoded[pool](t, body), want)
	}
}

func TestFieldTakesStrongerLayerAndMapKeepsBothKeys(t *testing.T) {
	values, _ := parseValues([]byte(`{"main-pool.max-size":"unset","main-pool.max_size":1,"mainPool.maxSize":20,
		"main-pool.min":2,"host-names[0]":"a","host-names[1]":"b","hostNames":["c"],"units.Mb":1,"units.MB":8,
		"error-pages[404]":"x","errorPages[503]":"y"}`))
	var target struct {
		MainPool          struct{ MaxSize, Min int }
		HostNames         []string
		Units, ErrorPages map[string]string
	}
	equal(t, hasRivalSpellings(values), true)
	ranks := map[string]int{"mainPool.maxSize": 3, "hostNames": 3, "units.MB": 3, "errorPages[503]": 3}
	cached := cache{path: tempFile(t, "")}
	is(t, cached.store(&version{ranks: ranks}), nil)
	loaded, err := cached.load()
	is(t, err, nil)
	is(t, decode(values, loaded.ranks, &target), nil)
	equal(t, fmt.Sprint(target), "{{20 2} [c] map[MB:8 Mb:1] map[404:x 503:y]}")
}

func TestFakeBindingAppliesValuesAndKeepsThemAfterRejection(t *testing.T) {
	var shares []int
	fake, err := NewFakeBinding(App[map[string]int]{Apply: func(values map[string]int) error {
		shares = append(shares, 60/values["db.pool"])
		return nil
	}}, map[string]any{"db": map[string]int{"pool": 20}})
	is(t, err, nil)
	is(t, fake.Set(map[string]any{"db/pool": "30"}), nil)
	is(t, fake.Set(nil), ErrRejected)
	equal(t, fmt.Sprint(shares, fake.Get(), fake.Close()), "[3 2] map[db.pool:30] <nil>")
}
