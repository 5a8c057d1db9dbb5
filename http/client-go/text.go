package parley

import (
	"bytes"
	"encoding/binary"
	"fmt"
	"io"
	"os"
	"slices"
	"unicode/utf16"
	"unicode/utf8"
)

// maxTextBytes is far more than the CA bundle of an operating system needs.
const maxTextBytes = 4 << 20

// readText returns a file as UTF-8. Like the nodes, it accepts UTF-8, or UTF-16 with a byte order mark, and no NULs.
func readText(name string) ([]byte, error) {
	file, err := os.Open(name)
	if err != nil {
		return nil, err
	}
	defer file.Close()
	content, err := io.ReadAll(io.LimitReader(file, maxTextBytes+1))
	if err != nil {
		return nil, err
	}
	if len(content) > maxTextBytes {
		return nil, fmt.Errorf("%s is larger than 4 MiB", name)
	}
	text, ok := toUTF8(content)
	if !ok {
		return nil, fmt.Errorf("%s is neither UTF-8 nor UTF-16 with a byte order mark; save it as UTF-8", name)
	}
	if bytes.IndexByte(text, 0) >= 0 {
		return nil, fmt.Errorf("%s contains a NUL character; save it as UTF-8", name)
	}
	return bytes.TrimPrefix(text, []byte("\ufeff")), nil
}

// toUTF8 also reports whether the content is well-formed. The standard library has no decoder for both encodings.
func toUTF8(content []byte) ([]byte, bool) {
	for _, order := range []binary.ByteOrder{binary.LittleEndian, binary.BigEndian} {
		if len(content) >= 2 && order.Uint16(content) == 0xfeff {
			units := make([]uint16, len(content)/2)
			err := binary.Read(bytes.NewReader(content), order, units)
			runes := utf16.Decode(units)
			return []byte(string(runes)), err == nil && len(content)%2 == 0 && slices.Equal(utf16.Encode(runes), units)
		}
	}
	return content, utf8.Valid(content)
}
