"""Describes in plain words why a connection to a member has failed."""

import os
import socket
import ssl

WRONG_PORT = "this is probably not a member's client port"
TLS_REQUIRED = "the member accepts only TLS: pass tls=grove.Tls(...)"
_NOT_TLS = frozenset({"WRONG_VERSION_NUMBER", "RECORD_LAYER_FAILURE", "PACKET_LENGTH_TOO_LONG"})


def is_tls(problem: object) -> bool:
    return isinstance(problem, ssl.SSLError) and not isinstance(problem, ssl.SSLEOFError)


def describe(problem: Exception | str) -> str:
    if isinstance(problem, socket.gaierror | UnicodeError):  # Python rejects some names before it asks the resolver.
        return f"the host name cannot be resolved ({problem})"
    if isinstance(problem, ssl.SSLCertVerificationError):
        return f"the member's certificate is not accepted: {problem.verify_message}"
    if isinstance(problem, ssl.SSLError):
        reason = getattr(problem, "reason", None) or str(problem)
        if reason in _NOT_TLS:
            return "the client uses TLS, but this port answers in plaintext"
        if "ALERT" in reason and ("CERTIFICATE" in reason or "UNKNOWN_CA" in reason):
            return f"the member requires a client certificate that it trusts ({reason})"
        return f"TLS has failed ({reason})"
    if isinstance(problem, ConnectionRefusedError):
        return "connection refused"
    if isinstance(problem, OSError) and problem.errno:  # asyncio replaces the system's text with its own.
        return os.strerror(problem.errno).lower()
    return str(problem) or "the connection was closed"


def before_http2(problem: Exception | str, has_tls: bool) -> str:
    """Describe the end of a connection that was accepted, but on which the server never spoke HTTP/2."""
    alternative = ", or the member does not accept the client's certificate" if has_tls else ""
    return f"{describe(problem)}; {WRONG_PORT}{alternative}"
