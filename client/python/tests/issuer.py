"""Signs tokens with ES256. The standard library has no signatures, and the key protects nothing."""

import base64
import hashlib
import json
import secrets
from pathlib import Path

Point = tuple[int, int]

# The curve P-256.
_PRIME = 2**256 - 2**224 + 2**192 + 2**96 - 1
_ORDER = 0xFFFFFFFF00000000FFFFFFFFFFFFFFFFBCE6FAADA7179E84F3B9CAC2FC632551
_BASE = (
    0x6B17D1F2E12C4247F8BCE6E563A440F277037D812DEB33A0F4A13945D898C296,
    0x4FE342E2FE1A7F9B8EE7EB4A7C0F9E162BCE33576B315ECECBB6406837BF51F5,
)
_KEY = 1 + secrets.randbelow(_ORDER - 1)


def write_issuers(directory: Path) -> Path:
    """Return a file for `jwt.issuers.file` with the issuer `test`."""
    x, y = (_encode(number.to_bytes(32, "big")) for number in _multiple(_KEY))
    (directory / "keys.json").write_text(
        json.dumps({"keys": [{"kty": "EC", "crv": "P-256", "kid": "1", "x": x, "y": y}]})
    )
    issuers = directory / "issuers.properties"
    issuers.write_text("test.issuer=https://issuer.example\ntest.audience=grove\ntest.keys=keys.json\n")
    return issuers


def sign(subject: str, end: float, audience: str = "grove") -> str:
    """Return a token with the group `team`."""
    claims = {"iss": "https://issuer.example", "aud": audience, "sub": subject, "groups": ["team"], "exp": int(end)}
    text = ".".join(_encode(json.dumps(part).encode()) for part in ({"alg": "ES256", "kid": "1"}, claims))
    nonce = 1 + secrets.randbelow(_ORDER - 1)
    r = _multiple(nonce)[0] % _ORDER
    s = (int.from_bytes(hashlib.sha256(text.encode()).digest(), "big") + r * _KEY) * pow(nonce, -1, _ORDER) % _ORDER
    signature = r.to_bytes(32, "big") + s.to_bytes(32, "big")
    return f"{text}.{_encode(signature)}"


def _encode(content: bytes) -> str:
    return base64.urlsafe_b64encode(content).decode().rstrip("=")


def _multiple(factor: int) -> Point:
    point = _BASE
    for bit in f"{factor:b}"[1:]:
        point = _sum(point, point)
        if bit == "1":
            point = _sum(point, _BASE)
    return point


def _sum(a: Point, b: Point) -> Point:
    rise, run = (3 * a[0] ** 2 - 3, 2 * a[1]) if a == b else (b[1] - a[1], b[0] - a[0])
    slope = rise * pow(run, -1, _PRIME)
    x = (slope**2 - a[0] - b[0]) % _PRIME
    return x, (slope * (a[0] - x) - a[1]) % _PRIME
