"""Parses a client's `servers` and `root`. Messages omit any text that may contain a password."""

import re
from collections.abc import Iterable, Sequence

from grove import _arguments
from grove._members import is_address

_EXPECTED = "a str such as 'a:4101,b:4101', or a list of 'host:port'"
# A malformed address that has no room for a password.
_HARMLESS = re.compile(r"(\w+://)?([\w.-]*|[0-9a-fA-F:.\[\]]*):[0-9]{1,5}/?")
# What a URL can have besides host, port and path: a query, parameters, or a user.
_NOT_AN_ENTRY = re.compile(r"\?|[;&\s].*=|^[^/]*[=@]|@.*:[0-9]")


def entries(servers: str | Sequence[str]) -> list[str]:
    if isinstance(servers, str):
        servers = servers.split(",")
    elif isinstance(servers, bytes) or not isinstance(servers, Iterable):
        raise _arguments.wrong_type("servers", servers, _EXPECTED)
    return [_arguments.instance("each of servers", entry, str, "a str 'host:port'").strip() for entry in servers]


def parse(servers: str | Sequence[str], root: str | None) -> tuple[list[str], str]:
    """Return the addresses, and the root that they or the option name; it is empty when there is none."""
    given = entries(servers)
    if not given:
        raise ValueError(f"no member address is given: servers must be {_EXPECTED}")
    if any(_NOT_AN_ENTRY.search(entry) for entry in given):
        raise ValueError("an address is not host:port; pass a credential as the options user and password")
    parts = [entry.partition("/") for entry in given]
    for number, (entry, (address, _, _)) in enumerate(zip(given, parts, strict=True), 1):
        if not is_address(address) or _arguments.is_secret(entry):
            is_shown = _HARMLESS.fullmatch(entry) and not _arguments.is_secret(entry)
            which = repr(entry) if is_shown else f"at position {number}"
            raise ValueError(f"the address {which} is not host:port, with a port from 1 to 65535")
    option = _arguments.instance("root", root, str | None, "a str")
    return [address for address, _, _ in parts], _one_root([slash + rest for _, slash, rest in parts] + [option or ""])


def _one_root(named: list[str]) -> str:
    roots = sorted({root.removesuffix("/") for root in named} - {""})
    for root in roots:
        if not _arguments.PATH.fullmatch(root):
            raise ValueError(
                f"the root {'(not shown)' if _arguments.is_secret(root) else repr(root)} is not a valid path:"
                " it must start with '/', and have no empty name, '.', '..' or illegal character"
            )
    if len(roots) > 1:
        raise ValueError(f"two different roots are given: {roots[0]!r} and {roots[1]!r}")
    return roots[0] if roots else ""
