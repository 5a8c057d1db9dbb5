package parley

import (
	"fmt"
	"net/url"
	"slices"
	"strconv"
	"strings"
	"unicode"
	"unicode/utf8"
)

const (
	maxReasonRunes = 300 // even percent-encoded, a reason must fit into a header that every proxy accepts
	sharedRunes    = 4
)

// A redactedError is an error of the program, with a message that is safe to log and to send to the cluster.
type redactedError struct {
	message string
	cause   error
}

func (e *redactedError) Error() string { return e.message }
func (e *redactedError) Unwrap() error { return e.cause }

// redact replaces each word of a message with *** if it may come from one of the values. The client cannot tell which
// values are secrets, and errors often quote only a part of a value. So a word is masked if it shares four consecutive
// characters with any value, or if a shorter value stands in it by itself.
func redact(message string, values []any) string {
	text := []rune(message)
	text = append(text[:min(len(text), maxReasonRunes)], ' ') // The space ends the last word.
	lower := []rune(strings.Map(unicode.ToLower, string(text)))
	masked := make([]bool, len(text))
	inWord := func(i int) bool {
		return i >= 0 && i < len(text) && (unicode.IsLetter(text[i]) || unicode.IsDigit(text[i]))
	}
	for _, value := range spellings(values) {
		value = strings.Map(unicode.ToLower, strings.TrimSpace(value))
		n := min(utf8.RuneCountInString(value), sharedRunes)
		for i := 0; n > 0 && i+n <= len(text); i++ {
			if (n == sharedRunes || !inWord(i-1) && !inWord(i+n)) && strings.Contains(value, string(lower[i:i+n])) {
				for j := range n {
					masked[i+j] = true
				}
			}
		}
	}
	var words []string
	for start, end := 0, 0; start < len(text); start = end + 1 {
		end = start + slices.IndexFunc(text[start:], unicode.IsSpace)
		if slices.Contains(masked[start:end], true) {
			words = append(words, "***")
		} else if end > start {
			words = append(words, string(text[start:end]))
		}
	}
	return strings.Join(words, " ")
}

// spellings returns the scalars in JSON values, as they are and as Go's errors quote them.
func spellings(values []any) (texts []string) {
	for _, value := range values {
		switch value := value.(type) {
		case nil:
		case []any:
			texts = append(texts, spellings(value)...)
		case map[string]any:
			for _, member := range value {
				texts = append(texts, spellings([]any{member})...)
			}
		default:
			text := fmt.Sprint(value)
			quoted := strconv.Quote(text)
			texts = append(texts, slices.Compact([]string{text, quoted[1 : len(quoted)-1], url.QueryEscape(text)})...)
		}
	}
	return texts
}
