package parley

import (
	"reflect"
	"slices"
	"testing"
)

func TestAnErrorListsItsViolationsAndStaysComparable(t *testing.T) {
	body := `{"type":"urn:parley:problem:rejected","errors":[{"field":"pool","rule":"is too large"}]}`
	failure := refusal("n1", 422, []byte(body))

	if got := failure.Violations(); !slices.Equal(got, []string{"pool: is too large"}) {
		t.Errorf("the violations are %q", got)
	}
	if !reflect.TypeOf(*failure).Comparable() {
		t.Error("programs that compare errors no longer compile")
	}
}
