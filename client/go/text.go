package grove

import (
	"bytes"
	"unicode/utf8"
)

const saveAsUTF8 = "it is not UTF-8 text; save it as UTF-8"

// utf8Text returns the content of a file without byte order marks, of which concatenated files may have several, and
// whether it is UTF-8 text. Zero bytes are valid UTF-8, but are a sign of UTF-16.
func utf8Text(content []byte) (text []byte, ok bool) {
	return bytes.ReplaceAll(content, []byte("\ufeff"), nil), utf8.Valid(content) && !bytes.ContainsRune(content, 0)
}
