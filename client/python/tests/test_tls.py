from __future__ import annotations

import ssl

import pytest

import grove
from conftest import new_ensemble


async def test_connects_only_to_members_that_it_trusts() -> None:
    with new_ensemble("--secure", "--members", "1") as secure:
        ca, certificate, key = (secure.folder / "certs" / name for name in ("ca.crt", "client.crt", "client.key"))
        async with secure.client(tls=grove.Tls(ca, certificate, key)) as client:
            assert await client.exists("/")
        with pytest.raises(grove.TlsError):
            await secure.client(tls=grove.Tls(certificate, certificate, key)).open()

        der, both = secure.folder / "ca.der", secure.folder / "both.pem"
        der.write_bytes(ssl.PEM_cert_to_DER_cert(ca.read_text()))
        both.write_text(key.read_text() + certificate.read_text(), encoding="utf-16", newline="\r\n")
        async with secure.client(tls=grove.Tls(der, both, both)) as client:
            assert await client.exists("/")
        with pytest.raises(grove.TlsError, match="openssl pkey"):
            grove.Tls(der, both, der)
