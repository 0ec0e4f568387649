"""The site's certificate authority and token issuer."""

import json
import ssl
import threading
import time
import uuid
from pathlib import Path

import jwt
from cryptography.hazmat.primitives.asymmetric import ec
from jwt.algorithms import ECAlgorithm

from hosts import HOSTS, OFFICE, Host, fake_time
from run import Run, properties, replace

TOKEN_SECONDS = 30
_ISSUER = "https://sso.site.test"
_SHORTEST_VALIDITY_SECONDS = 23 * 3600
"""How long a one-day certificate is valid after it is issued: `grove certs` backdates it by an hour."""


class Certificates:
    """The site's CA and certificates, made by `grove certs`. Members and clients read them from its directory."""

    def __init__(self, run: Run, grove: Path) -> None:
        """Create the CA, and certificates for all hosts, the administrator and the Java application."""
        self._run = run
        self._certs = (grove, "certs")
        self.ca = run.directory / "grove-certs" / "ca.crt"
        hosts = ",".join(f"host{host.number}={host.name}" for host in HOSTS)
        run.call([*self._certs, "init", "--members", f"{hosts},office={OFFICE}"])
        for client in ("admin", "java"):
            run.call([*self._certs, "add", client, "--client"])

    def files(self, name: str) -> tuple[Path, Path]:
        """Return a certificate and its key."""
        return self.ca.with_name(f"{name}.crt"), self.ca.with_name(f"{name}.key")

    def context(self) -> ssl.SSLContext:
        """Return a TLS context that trusts the CA."""
        return ssl.create_default_context(cafile=self.ca)

    def expire_soon(self, host: Host, seconds: int) -> None:
        """Give a host a one-day certificate, issued almost a day ago, that expires after `seconds`."""
        yesterday = fake_time() | {"FAKETIME": f"{seconds - _SHORTEST_VALIDITY_SECONDS}"}
        self._run.call([*self._certs, "renew", f"host{host.number}", "--days=1"], yesterday)

    def renew_all(self) -> None:
        """Replace all certificates and keys."""
        self._run.call([*self._certs, "renew", "--all"])


class Issuer:
    """Keeps a short-lived token in a file, as the kubelet does."""

    def __init__(self, run: Run) -> None:
        """Publish the first key, and start issuing."""
        self.token_file = run.directory / "token"
        self.issuers_file = run.directory / "issuers.properties"
        self.is_down = threading.Event()
        self._keys_file = run.directory / "keys.json"
        self._keys: tuple[tuple[str, ec.EllipticCurvePrivateKey], ...] = ()
        issuer = {"sso.issuer": _ISSUER, "sso.audience": "grove", "sso.keys": self._keys_file}
        replace(self.issuers_file, properties(issuer))
        self.rotate_key()
        self._issue()
        run.repeat("the token issuer", 2, self._issue)

    def rotate_key(self) -> None:
        """Sign with a new key. The previous key stays published, and the one before it is withdrawn."""
        keys = (*self._keys[-1:], (uuid.uuid4().hex, ec.generate_private_key(ec.SECP256R1())))
        public = [ECAlgorithm.to_jwk(key.public_key(), as_dict=True) | {"kid": name} for name, key in keys]
        replace(self._keys_file, json.dumps({"keys": public}))
        self._keys = keys

    def _issue(self) -> None:
        if not self.is_down.is_set():
            name, key = self._keys[-1]
            claims = {"iss": _ISSUER, "aud": "grove", "sub": "shipping", "exp": int(time.time()) + TOKEN_SECONDS}
            replace(self.token_file, jwt.encode(claims, key, "ES256", {"kid": name}))
