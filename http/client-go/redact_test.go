package parley

import (
	"fmt"
	"math/rand"
	"strings"
	"testing"
)

func TestRedactMasksOnlyWhatMayBeAValue(t *testing.T) {
	values := []any{map[string]any{"a": "Hunter2", "b": []any{"on", 42}, "c": "a\"b\"c", "d": ""}}
	for message, want := range map[string]string{
		"cannot reach pg://me:HUNTer@db\nin time": "cannot reach *** in time",
		"on or only 42, not 142":                  "*** or only *** not 142",
		fmt.Sprintf("bad %q", "a\"b\"c"):          "bad ***",
	} {
		equal(t, redact(message, values), want)
	}
}

func TestRedactLeavesNoPartOfARandomSecret(t *testing.T) {
	random, alphabet := rand.New(rand.NewSource(63)), []rune("abcXYZ019üİ\"\\%/")
	for range 500 {
		secret := make([]rune, sharedRunes+random.Intn(30))
		for i := range secret {
			secret[i] = alphabet[random.Intn(len(alphabet))]
		}
		part := string(secret[random.Intn(len(secret)-sharedRunes+1):])
		got := redact(fmt.Sprintf("%s %q", part, part), []any{string(secret)})
		if strings.Trim(got, "* ") != "" {
			t.Fatalf("%q of the secret %q became %q", part, string(secret), got)
		}
	}
}
