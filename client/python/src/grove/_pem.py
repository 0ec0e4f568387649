"""Reads certificates and keys in their common file formats."""

from __future__ import annotations

import re
import ssl
from pathlib import Path

from grove import _arguments
from grove.errors import TlsError

# An ASN.1 SEQUENCE with a long-form length whose first element is also a SEQUENCE.
_DER_CERTIFICATE = re.compile(rb"\x30(\x81.|\x82..)\x30", re.DOTALL)
_PLAIN_KEY = re.compile(rb"-BEGIN (RSA |EC )?PRIVATE KEY-+\s+(?!\s|Proc-Type)")
_STORES = "a key store with 'openssl pkcs12 -nodes', after 'keytool -importkeystore' for JKS"


def certificates(source: str | Path | bytes) -> bytes:
    """Read certificates from PEM or DER, and return them in PEM."""
    file, content = _read(source)
    text = ascii_of(content)
    if b"CERTIFICATE-----" in text:
        return text
    if _DER_CERTIFICATE.match(content):
        return ssl.DER_cert_to_PEM_cert(content).encode()
    advice = f"convert PKCS #7 with 'openssl pkcs7 -print_certs', and {_STORES}"
    raise TlsError(f"{file} has no certificate in PEM or DER: {advice}", "TLS_FAILED")


def key(source: str | Path | bytes) -> bytes:
    """Read a private key in PEM."""
    file, content = _read(source)
    text = ascii_of(content)
    if _PLAIN_KEY.search(text):
        return text
    advice = f"convert DER or an encrypted key with 'openssl pkey', and {_STORES}"
    raise TlsError(f"{file} has no unencrypted private key in PEM: {advice}", "TLS_FAILED")


def _read(source: str | Path | bytes) -> tuple[str, bytes]:
    """Return a name for messages, and the content."""
    if isinstance(source, bytes):
        return "the given content", source
    if _arguments.is_secret(str(source)):  # Otherwise the "file not found" error would show the private key.
        raise TlsError("a str is treated as a file name: pass PEM content as bytes", "TLS_FAILED")
    return str(source), Path(source).read_bytes()


def ascii_of(content: bytes) -> bytes:
    """Drop byte order marks and the zeros of UTF-16: PEM itself is ASCII."""
    return re.sub(rb"[\x00\x80-\xff]", b"", content)
