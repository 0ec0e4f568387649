"""The certificates of a client."""

import contextlib
import os
import ssl
import sys
import tempfile
from collections.abc import Iterator
from dataclasses import dataclass, field
from pathlib import Path

lazy import grpc  # Only `Tls.credentials` needs this optional dependency.

from grove import _arguments, _pem, errors
from grove._usage import with_explained_options


@with_explained_options
@dataclass(frozen=True, slots=True)
class Tls:
    """TLS settings in PEM (certificates also in DER): `bytes`, or files that are reread for each connection.

    `ca` has the certificates of the CAs that sign the members' certificates. `certificate` and `key` are the client's,
    for mutual TLS.
    """

    ca: str | Path | bytes
    certificate: str | Path | bytes | None = None
    key: str | Path | bytes | None = field(default=None, repr=False)

    def __post_init__(self) -> None:
        """Reject a certificate without a key, and a file that is missing or in another format."""
        for name, source in (("ca", self.ca), ("certificate", self.certificate or ""), ("key", self.key or "")):
            _arguments.instance(name, source, str | bytes | os.PathLike, "a file name, or the content as bytes")
        if self.ca == "":
            raise ValueError("ca must be a file name, or the content as bytes, but is empty")
        if bool(self.certificate) != bool(self.key):
            raise ValueError("a client certificate and its key must be given together")
        if self.certificate is not None and not self.certificate:
            raise ValueError("certificate and key are empty; pass None to connect without a client certificate")
        self._read()

    def credentials(self) -> grpc.ChannelCredentials:
        """Return these settings as credentials for a grpcio channel, such as a channel for administrative calls.

        Needs grpcio, which the package's extra of that name installs.
        """
        try:
            return grpc.ssl_channel_credentials(*self._read())
        except ModuleNotFoundError as problem:
            raise ModuleNotFoundError(
                "Tls.credentials needs grpcio: run 'pip install grpcio'", name="grpc"
            ) from problem

    def _read(self) -> tuple[bytes, bytes | None, bytes | None]:
        key = None if self.key in (None, "") else _pem.key(self.key or b"")
        chain = None if self.certificate in (None, "") else _pem.certificates(self.certificate or b"")
        return _pem.certificates(self.ca), key, chain

    def _context(self) -> ssl.SSLContext:
        context = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
        context.set_alpn_protocols(["h2"])
        context.verify_flags |= ssl.VERIFY_X509_PARTIAL_CHAIN  # `ca` need not have the root of the chain.
        try:
            ca_certificates, key, chain = self._read()
            with _as_file(ca_certificates) as file:
                context.load_verify_locations(file)
            if key and chain:
                with _as_file(key + b"\n" + chain) as file:
                    context.load_cert_chain(file, password="")
        except OSError as problem:
            raise errors.TlsError(f"the certificates or the key cannot be used: {problem}", "TLS_FAILED") from None
        return context


@contextlib.contextmanager
def _as_file(content: bytes) -> Iterator[str]:
    """Yield a temporary file, in memory if possible: `ssl` reads a key or a TRUSTED CERTIFICATE only from a file."""
    if sys.platform == "linux" and hasattr(os, "memfd_create") and os.path.isdir("/proc/self/fd"):
        with open(os.memfd_create("grove-tls"), "wb") as memory:
            memory.write(content)
            memory.flush()
            yield f"/proc/self/fd/{memory.fileno()}"
    else:
        with tempfile.TemporaryDirectory() as directory:
            (file := Path(directory, "tls.pem")).write_bytes(content)
            yield str(file)
