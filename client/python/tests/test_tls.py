import re
import socket
import ssl
import subprocess
import sys
from pathlib import Path

import pytest

import grove
from conftest import Ensemble


async def test_reads_other_file_formats(secure: Ensemble) -> None:
    ca, certificate, key = (secure.directory / "certs" / name for name in ("ca.crt", "client.crt", "client.key"))
    der, both = secure.directory / "ca.der", secure.directory / "both.pem"
    der.write_bytes(ssl.PEM_cert_to_DER_cert(ca.read_text()))
    both.write_text(f"\ufeff{key.read_text()}\ufeff{certificate.read_text()}", encoding="utf-8", newline="\r\n")
    async with secure.client(tls=grove.Tls(der, both, both)) as client:
        assert await client.exists("/")
    with pytest.raises(grove.TlsError, match="openssl pkey"):
        grove.Tls(der, both, der)


@pytest.mark.parametrize("encoding", ["utf-16", "utf-16-le"])
async def test_rejects_files_in_utf_16(secure: Ensemble, tmp_path: Path, encoding: str) -> None:
    ca, certificate, key = (secure.directory / "certs" / name for name in ("ca.crt", "client.crt", "client.key"))
    wide = tmp_path / "wide"
    advice = f"{re.escape(str(wide))}.* not UTF-8 text; save it as UTF-8"
    wide.write_text(key.read_text() + certificate.read_text(), encoding=encoding)
    for files in ((wide,), (ca, certificate, wide)):
        with pytest.raises(grove.TlsError, match=advice):
            grove.Tls(*files)
    wide.write_text("a.b.c", encoding=encoding)
    with pytest.raises(grove.AuthFailedError, match=advice):
        await secure.client(tls=grove.Tls(ca, certificate, key), token_file=wide).open()


async def test_takes_certificates_from_memory(secure: Ensemble) -> None:
    ca, certificate, key = (
        (secure.directory / "certs" / n).read_bytes() for n in ("ca.crt", "client.crt", "client.key")
    )
    tls = grove.Tls(ca, certificate, key)
    async with secure.client(tls=tls) as client:
        await client.create("/large", bytes(900_000))
        assert (await client.get("/large")).data == bytes(900_000)
    assert "PRIVATE" not in repr(tls)
    assert tls.credentials()
    with pytest.raises(grove.TlsError, match="as bytes"):
        grove.Tls(ca, certificate, key.decode())
    with pytest.raises(grove.TlsError, match="cannot be used"):
        await secure.client(tls=grove.Tls(ca, ca, key)).open()


def test_credentials_ask_for_grpcio(secure: Ensemble) -> None:
    program = "import sys; sys.modules['grpc'] = None; import grove; grove.Tls(sys.argv[1]).credentials()"
    command = [sys.executable, "-c", program, str(secure.directory / "certs/ca.crt")]
    assert "run 'pip install grpcio'" in subprocess.run(command, capture_output=True, text=True, check=False).stderr


async def test_trusts_what_grpcio_trusts(secure: Ensemble, monkeypatch: pytest.MonkeyPatch) -> None:
    ca, certificate, key = (secure.directory / "certs" / name for name in ("ca.crt", "client.crt", "client.key"))
    host, port = secure.servers.split(":")
    own = ssl.get_server_certificate((host, int(port))).encode()
    for trusted in (own, ca.read_bytes().replace(b" CERTIFICATE-", b" TRUSTED CERTIFICATE-")):
        async with secure.client(tls=grove.Tls(trusted, certificate, key)) as client:
            assert await client.exists("/")

    addresses = socket.getaddrinfo(host, port, type=socket.SOCK_STREAM)
    monkeypatch.setattr(socket, "getaddrinfo", lambda *_, **__: addresses)
    async with grove.Client(f"localhost.:{port}", tls=grove.Tls(ca, certificate, key)) as client:
        assert await client.exists("/")
    with pytest.raises(grove.TlsError, match="mismatch"):
        await grove.Client(f"another.invalid:{port}", tls=grove.Tls(ca, certificate, key)).open()
