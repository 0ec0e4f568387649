"""What all parts need: programs that have to succeed, and conditions that have to come true."""

import asyncio
import subprocess
import time
from collections.abc import Callable
from typing import Any

# An object of Kubernetes, or a part of one.
Spec = dict[str, Any]

NAMESPACE = "here"
PATIENCE_SECONDS = 300
POLL_SECONDS = 0.2

_began = time.monotonic()


class ProofError(Exception):
    """Something did not happen as promised."""


def say(text: str) -> None:
    """Print a line with the time since the start."""
    print(f"{time.monotonic() - _began:6.1f} {text}", flush=True)


def require(condition: object, otherwise: str) -> None:
    """Fail unless the condition holds."""
    if not condition:
        raise ProofError(otherwise)


async def until(what: str, condition: Callable[[], object]) -> None:
    """Wait for a condition, and fail when it takes too long."""
    end = time.monotonic() + PATIENCE_SECONDS
    while not condition():
        require(time.monotonic() < end, f"waited {PATIENCE_SECONDS} s in vain until {what}")
        await asyncio.sleep(POLL_SECONDS)


def run(*command: object, given: str = "") -> str:
    """Run a program that ends soon, and give its output."""
    words = [str(word) for word in command]
    done = subprocess.run(words, input=given, text=True, capture_output=True, timeout=PATIENCE_SECONDS)
    require(done.returncode == 0, f"{' '.join(words)} failed: {done.stderr}")
    return done.stdout
