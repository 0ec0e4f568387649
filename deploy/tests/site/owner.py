"""The owner of the tenant `shipping`, who keeps the console open and must never see the other tenants."""

import contextlib
import http.client
import itertools
import json
import re
import time
import urllib.error
import urllib.request
from typing import cast

from credentials import Certificates
from ensemble import CONSOLE_PORT, Ensemble
from hosts import VOTER_HOSTS
from run import Run

_FOREIGN = re.compile(r"/billing|kafka|ballast|sasl:(?!billing.* /shipping/count +NO_AUTH)")
"""Matches other tenants' data.

One exception: an owner sees denied callers in the audit log, and Curator keeps trying to read the tenant's counter.
"""
_TREE = "call/grove.v1.TreeService"
_PAGES = (
    ("members", None),
    ("load", None),
    ("audit", None),
    ("sessions", None),
    ("locks?path=/shipping", None),
    ("history?path=/shipping/count", None),
    ("timeline?path=/shipping", None),
    ("search?path=/shipping&text=rate", None),
    (f"{_TREE}/ListChildren", {"path": "/shipping/config"}),
    (f"{_TREE}/Get", {"path": "/shipping/count"}),
)
_FORBIDDEN_PAGES = (
    ("search?path=/billing&text=rate", None),
    ("watch?path=/billing&recursive=true", None),
    (f"{_TREE}/Get", {"path": "/billing/count"}),
)
_WATCH_SECONDS = 60
_COMMANDS = (
    ("audit", "--since=1m"),
    ("sessions", "list"),
    ("history", "list", "/shipping", "--since={zxid}"),
    ("top",),
    ("tenant", "list"),
    ("locks", "/shipping"),
)
_TOKEN_HEADER = "Grove-Console-Token"
_CONSOLE = f"https://{VOTER_HOSTS[0].name}:{CONSOLE_PORT}"


class Owner:
    """Sends the requests of the console's pages, without a browser."""

    def __init__(self, run: Run, ensemble: Ensemble, certificates: Certificates) -> None:
        """Open the console."""
        self.auth_file = run.directory / "secrets" / "shipping.auth"
        self.secret = self.auth_file.read_text().strip().split(":")[2]
        self.failures: list[str] = []
        self.saw_change = 0.0
        """When the console's watch last reported a change, on the monotonic clock."""
        self._run, self._ensemble = run, ensemble
        self._pages, self._commands = itertools.cycle(_PAGES + _FORBIDDEN_PAGES), itertools.cycle(_COMMANDS)
        self._token = ""
        self._browser = urllib.request.build_opener(
            urllib.request.HTTPSHandler(context=certificates.context()), urllib.request.HTTPCookieProcessor()
        )
        run.repeat("the console", 1, self._browse)
        run.repeat("the console's watch", 1, self._watch)

    def _open(self, page: str, body: object = None) -> http.client.HTTPResponse:
        headers = {_TOKEN_HEADER: self._token, "Content-Type": "application/json", "Origin": _CONSOLE}
        data = None if body is None else json.dumps(body).encode()
        request = urllib.request.Request(f"{_CONSOLE}/api/{page}", data, headers)
        return cast("http.client.HTTPResponse", self._browser.open(request, timeout=10))

    def _send(self, page: str, body: object = None) -> str:
        with self._open(page, body) as response:
            self._token = response.headers.get(_TOKEN_HEADER, self._token)
            return response.read().decode()

    def _browse(self) -> None:
        page, body = next(self._pages)
        try:
            identity = json.loads(self._send("self"))
            self._token = identity["token"]
            if not identity.get("user"):
                self._send("login", {"user": "shipping", "password": self.secret})
            if (page, body) in _FORBIDDEN_PAGES:
                self._trespass(page, body)
            else:
                self._inspect(f"the console's {page}", self._send(page, body))
        except (OSError, http.client.HTTPException) as problem:
            self.failures.append(f"the console's {page}: {problem}")

    def _trespass(self, page: str, body: object) -> None:
        try:
            self._open(page, body).close()
            self._run.violation(f"the console's {page} accepts another tenant's path")
        except urllib.error.HTTPError as rejection:
            if b"NO_AUTH" not in rejection.read():
                raise

    def _watch(self) -> None:
        """Read the console's watch stream for a minute or until it fails. The health check requires changes on it."""
        end = time.monotonic() + _WATCH_SECONDS
        with (
            contextlib.suppress(OSError, http.client.HTTPException),
            self._open("watch?path=/shipping&recursive=true") as stream,
        ):
            while time.monotonic() < end and (line := stream.readline().decode()):
                self._inspect("the console's watch", line)
                if "/shipping/count" in line:
                    self.saw_change = time.monotonic()

    def run_command(self, zxid: int) -> None:
        """Run the next command that shows the tenant. History commands need a recent `zxid` after a clock jump."""
        arguments = [word.format(zxid=zxid) for word in next(self._commands)]
        command = [str(self._ensemble.launcher), *arguments, f"--auth-file={self.auth_file}"]
        result = self._run.attempt(command, self._ensemble.environment(None))
        if result.returncode != 0 or "shipping" not in result.stdout:
            self.failures.append(f"grove {arguments[0]} does not show the tenant: {result.stderr}")
        self._inspect(f"grove {arguments[0]}", result.stdout + result.stderr)

    def _inspect(self, what: str, text: str) -> None:
        if found := _FOREIGN.search(text):
            self._run.violation(f"{what} shows another tenant's data: {text[max(0, found.start() - 80) :]:.200}")
