package grove

import (
	"bytes"
	"crypto/tls"
	"crypto/x509"
	"encoding/pem"
	"os"
	"regexp"
	"slices"
)

const storeAdvice = "a key store with 'openssl pkcs12 -nodes', after 'keytool -importkeystore' for JKS"

var plainKey = regexp.MustCompile(`-BEGIN (RSA |EC )?PRIVATE KEY-+\s+[A-Za-z0-9+/]{16}`)

// readCertificates reads certificates from PEM or DER, and returns them in PEM.
func readCertificates(file string) ([]byte, error) {
	content, err := os.ReadFile(file)
	if err != nil {
		return nil, failure(ErrTLS, "%v", err)
	}
	if _, err := x509.ParseCertificate(content); err == nil {
		return pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: content}), nil
	}
	if text := asciiOf(content); bytes.Contains(text, []byte("CERTIFICATE-----")) {
		return text, nil
	}
	return nil, failure(ErrTLS,
		"%s has no certificate in PEM or DER: convert PKCS #7 with 'openssl pkcs7 -print_certs', and %s",
		file, storeAdvice)
}

// readKeyPair reads a certificate, and its private key in PEM.
func readKeyPair(certificate, key string) (tls.Certificate, error) {
	chain, err := readCertificates(certificate)
	if err != nil {
		return tls.Certificate{}, err
	}
	content, err := os.ReadFile(key)
	if err != nil {
		return tls.Certificate{}, failure(ErrTLS, "%v", err)
	}
	text := asciiOf(content)
	if !plainKey.Match(text) {
		return tls.Certificate{}, failure(ErrTLS,
			"%s has no unencrypted private key in PEM: convert DER or an encrypted key with 'openssl pkey', and %s",
			key, storeAdvice)
	}
	pair, err := tls.X509KeyPair(chain, text)
	if err != nil {
		return tls.Certificate{}, failure(ErrTLS, "%s and %s: %v", certificate, key, err)
	}
	return pair, nil
}

// asciiOf drops byte order marks and the zeros of UTF-16, in place: PEM itself is ASCII.
func asciiOf(content []byte) []byte {
	return slices.DeleteFunc(content, func(b byte) bool { return b == 0 || b >= 0x80 })
}
