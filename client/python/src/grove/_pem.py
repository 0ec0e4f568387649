"""Reads certificates and keys in their common file formats."""

import re
import ssl
from pathlib import Path

from grove import _arguments, _text
from grove.errors import TlsError

_CERTIFICATE = re.compile("CERTIFICATE-----")
# `ssl` can check a key only together with its certificate, and only in a file.
_PLAIN_KEY = re.compile(r"-BEGIN (RSA |EC )?PRIVATE KEY-+\s+(?!\s|Proc-Type)")
_STORES = "a key store with 'openssl pkcs12 -nodes', after 'keytool -importkeystore' for JKS"


def certificates(source: str | Path | bytes) -> bytes:
    """Read certificates from PEM or DER, and return them in PEM."""
    file, content = _read(source)
    if _is_der_certificate(content):
        return ssl.DER_cert_to_PEM_cert(content).encode()
    advice = f"convert PKCS #7 with 'openssl pkcs7 -print_certs', and {_STORES}"
    return _pem(content, _CERTIFICATE, f"{file} has no certificate in PEM or DER", advice)


def key(source: str | Path | bytes) -> bytes:
    """Read a private key in PEM."""
    file, content = _read(source)
    advice = f"convert DER or an encrypted key with 'openssl pkey', and {_STORES}"
    return _pem(content, _PLAIN_KEY, f"{file} has no unencrypted private key in PEM", advice)


def _is_der_certificate(content: bytes) -> bool:
    try:
        ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT).load_verify_locations(cadata=content)
    except ssl.SSLError, ValueError:
        return False
    return True


def _pem(content: bytes, label: re.Pattern[str], problem: str, advice: str) -> bytes:
    """Return the PEM text if it has this label, and otherwise raise `TlsError` with the problem and the advice."""
    try:
        text = _text.decode(content)
    except UnicodeError as cause:
        raise TlsError(f"{problem}: {cause}, or {advice}", "TLS_FAILED") from None
    if not label.search(text):
        raise TlsError(f"{problem}: {advice}", "TLS_FAILED")
    return text.encode()


def _read(source: str | Path | bytes) -> tuple[str, bytes]:
    """Return a name for messages, and the content."""
    if isinstance(source, bytes):
        return "the given content", source
    if _arguments.is_secret(str(source)):  # Otherwise the "file not found" error would show the private key.
        raise TlsError("a str is treated as a file name: pass PEM content as bytes", "TLS_FAILED")
    return str(source), Path(source).read_bytes()
