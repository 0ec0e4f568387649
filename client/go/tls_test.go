package grove_test

import (
	"encoding/binary"
	"encoding/pem"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"
	"unicode/utf16"

	grove "grove/client/go"
)

func TestTLS(t *testing.T) {
	ctx := begin(t)
	secure := start(t, 1, "--secure")
	file := func(name string) string { return filepath.Join(secure.Data, "certs", name) }
	config := grove.Config{Servers: secure.Servers, RequestTimeout: 10 * time.Second}

	config.TLS = grove.TLSFiles(file("ca.crt"), file("client.crt"), file("client.key"))
	client := must(grove.Open(ctx, config))(t)
	_, exists, err := client.Exists(ctx, "/")
	equal(t, must(exists, err)(t), true)
	check(client.Close())

	authority, _ := pem.Decode(must(os.ReadFile(file("ca.crt")))(t))
	check(os.WriteFile(file("ca.der"), authority.Bytes, 0o600))
	var both string // Two concatenated files from Windows, each with a byte order mark.
	for _, name := range []string{"client.key", "client.crt"} {
		both += "\ufeff" + strings.ReplaceAll(string(must(os.ReadFile(file(name)))(t)), "\n", "\r\n")
	}
	check(os.WriteFile(file("both.pem"), []byte(both), 0o600))
	config.TLS = grove.TLSFiles(file("ca.der"), file("both.pem"), file("both.pem"))
	check(must(grove.Open(ctx, config))(t).Close())
	_, err = grove.TLSFiles(file("ca.der"), file("both.pem"), file("ca.der"))()
	fails(t, err, grove.ErrTLS)
	_, err = grove.TLSFiles(file("ca.der"), file("both.pem"), file("ca.crt"))()
	equal(t, strings.Contains(fails(t, err, grove.ErrTLS).Message, "openssl pkey"), true)

	for _, text := range []string{both, strings.ReplaceAll(both, "\ufeff", "")} {
		wide := file("wide.pem")
		check(os.WriteFile(wide, inUTF16(text), 0o600))
		_, err = grove.TLSFiles(wide, "", "")()
		asksForUTF8(t, fails(t, err, grove.ErrTLS), wide)
		_, err = grove.TLSFiles(file("ca.crt"), file("client.crt"), wide)()
		asksForUTF8(t, fails(t, err, grove.ErrTLS), wide)
	}

	config.TLS = grove.TLSFiles(file("none"), "", "")
	_, err = grove.Open(ctx, config)
	fails(t, err, grove.ErrTLS)
	config.TLS = grove.TLSFiles(file("ca.crt"), "", "") // The members require a client certificate.
	_, err = grove.Open(ctx, config)
	fails(t, err, grove.ErrTLS)
	config.TLS = nil
	_, err = grove.Open(ctx, config)
	fails(t, err, grove.ErrTLS)
}

func TestATokenFileInUTF16IsRejected(t *testing.T) {
	file := filepath.Join(t.TempDir(), "token")
	check(os.WriteFile(file, inUTF16("\ufeffa.b.c"), 0o600))
	_, err := grove.TokenFile(file)(t.Context())
	asksForUTF8(t, fails(t, err, grove.ErrAuthFailed), file)
}

func inUTF16(text string) []byte {
	content, err := binary.Append(nil, binary.LittleEndian, utf16.Encode([]rune(text)))
	check(err)
	return content
}

func asksForUTF8(t *testing.T, err *grove.Error, file string) {
	t.Helper()
	if !strings.Contains(err.Message, file) || !strings.Contains(err.Message, "not UTF-8 text; save it as UTF-8") {
		t.Fatalf("the error does not name the file and its encoding: %v", err)
	}
}
