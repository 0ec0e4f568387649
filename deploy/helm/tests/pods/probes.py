"""The probes of a container, at their own periods and with their own limits."""

import asyncio
from collections.abc import AsyncIterator

from pods.basics import Spec


async def passes(probe: Spec, container: Spec, address: str) -> bool:
    """Ask once."""
    port = next(it["containerPort"] for it in container["ports"] if it["name"] == probe["httpGet"]["port"])
    try:
        async with asyncio.timeout(probe["timeoutSeconds"]):
            reader, writer = await asyncio.open_connection(address, port)
            try:
                request = f"GET {probe['httpGet']['path']} HTTP/1.1\r\nHost: {address}:{port}\r\nConnection: close"
                writer.write(f"{request}\r\n\r\n".encode())
                return (await reader.read()).startswith((b"HTTP/1.1 2", b"HTTP/1.1 3"))
            finally:
                writer.close()
    except OSError:
        return False


async def verdicts(probe: Spec, container: Spec, address: str) -> AsyncIterator[bool]:
    """Give True at each success, and False at each failure from the threshold on, until the caller is cancelled."""
    failures = 0
    while True:
        failures = 0 if await passes(probe, container, address) else failures + 1
        if failures == 0 or failures >= probe["failureThreshold"]:
            yield failures == 0
        await asyncio.sleep(probe["periodSeconds"])
