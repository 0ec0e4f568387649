"""The owner of the tenant `shipping`, who keeps the console open and must never see the other tenants."""

import http.client
import itertools
import json
import re
import urllib.request

from credentials import Certificates
from ensemble import CONSOLE_PORT, Ensemble
from hosts import VOTER_HOSTS
from run import Run

_FOREIGN = re.compile(r"/billing|kafka|ballast|sasl:(?!billing.* /shipping/count +NO_AUTH)")
"""The audit log shows an owner who was denied in the subtree, and Curator keeps trying to read the counter."""
_PAGES = ("members", "load", "audit", "sessions", "locks?path=/shipping", "history?path=/shipping/count")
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
        self.auth_file = run.folder / "secrets" / "shipping.auth"
        self.secret = self.auth_file.read_text().strip().split(":")[2]
        self.failures: list[str] = []
        self._run, self._ensemble = run, ensemble
        self._pages, self._commands = itertools.cycle(_PAGES), itertools.cycle(_COMMANDS)
        self._token = ""
        self._browser = urllib.request.build_opener(
            urllib.request.HTTPSHandler(context=certificates.context()), urllib.request.HTTPCookieProcessor()
        )
        run.repeat("the console", 1, self._browse)

    def _send(self, page: str, body: object = None) -> str:
        headers = {_TOKEN_HEADER: self._token, "Content-Type": "application/json", "Origin": _CONSOLE}
        data = None if body is None else json.dumps(body).encode()
        with self._browser.open(urllib.request.Request(f"{_CONSOLE}/api/{page}", data, headers), timeout=10) as answer:
            self._token = answer.headers.get(_TOKEN_HEADER, self._token)
            return str(answer.read().decode())

    def _browse(self) -> None:
        page = next(self._pages)
        try:
            identity = json.loads(self._send("self"))
            self._token = identity["token"]
            if not identity.get("user"):
                self._send("login", {"user": "shipping", "password": self.secret})
            self._inspect(f"the console's {page}", self._send(page))
        except (OSError, http.client.HTTPException) as problem:
            self.failures.append(f"the console's {page}: {problem}")

    def run_command(self, zxid: int) -> None:
        """Run the next command that shows the tenant. After a clock jump, the history needs a recent zxid."""
        arguments = [word.format(zxid=zxid) for word in next(self._commands)]
        command = [str(self._ensemble.launcher), *arguments, f"--auth-file={self.auth_file}"]
        result = self._run.attempt(command, self._ensemble.environment(None))
        if result.returncode != 0 or "shipping" not in result.stdout:
            self.failures.append(f"grove {arguments[0]} does not show the tenant: {result.stderr}")
        self._inspect(f"grove {arguments[0]}", result.stdout + result.stderr)

    def _inspect(self, what: str, text: str) -> None:
        if found := _FOREIGN.search(text):
            self._run.violation(f"{what} shows another tenant's data: {text[max(0, found.start() - 80) :]:.200}")
