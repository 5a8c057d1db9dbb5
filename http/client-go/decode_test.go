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
	if err := decode(values, &target); err != nil {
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
