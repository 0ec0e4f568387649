package grove

import (
	"bytes"
	"crypto/tls"
	"crypto/x509"
	"encoding/pem"
	"os"
)

const (
	storeAdvice       = "a key store with 'openssl pkcs12 -nodes', after 'keytool -importkeystore' for JKS"
	certificateAdvice = "convert PKCS #7 with 'openssl pkcs7 -print_certs', and " + storeAdvice
	keyAdvice         = "convert DER or an encrypted key with 'openssl pkey', and " + storeAdvice
)

// readCertificates reads certificates from PEM or DER, and returns them in PEM.
func readCertificates(file string) ([]byte, error) {
	content, err := os.ReadFile(file)
	if err != nil {
		return nil, failure(ErrTLS, "%v", err)
	}
	if _, err := x509.ParseCertificate(content); err == nil {
		return pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: content}), nil
	}
	text, ok := utf8Text(content)
	if !ok {
		return nil, failure(ErrTLS, "%s has no certificate in PEM or DER: %s, or %s", file, saveAsUTF8, certificateAdvice)
	}
	if !bytes.Contains(text, []byte("CERTIFICATE-----")) {
		return nil, failure(ErrTLS, "%s has no certificate in PEM or DER: %s", file, certificateAdvice)
	}
	return text, nil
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
	text, ok := utf8Text(content)
	if !ok {
		return tls.Certificate{}, failure(ErrTLS,
			"%s has no unencrypted private key in PEM: %s, or %s", key, saveAsUTF8, keyAdvice)
	}
	pair, err := tls.X509KeyPair(chain, text)
	if err != nil {
		return tls.Certificate{}, failure(ErrTLS,
			"%s has no unencrypted private key in PEM that matches %s (%v): %s", key, certificate, err, keyAdvice)
	}
	return pair, nil
}
