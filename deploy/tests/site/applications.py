"""The tenants' applications, and their reports; README.md describes the format of their output."""

import contextlib
import math
import time
from collections import Counter
from collections.abc import Iterator
from dataclasses import dataclass, field

from history import EXPIRY_BOUND_SECONDS, Excuse, Hold, Operation, check_counter, check_holders, handovers
from hosts import in_zone
from run import Command, Process, Run

_NANOSECONDS = 1e9


@dataclass
class Tenant:
    """The history of a tenant's counter and lock."""

    operations: list[Operation] = field(default_factory=list)
    holds: list[Hold] = field(default_factory=list)
    excuses: list[Excuse] = field(default_factory=list)
    attempts: list[str] = field(default_factory=list)

    def acknowledged(self, before: float) -> int:
        """Return the counter's highest value that a client saw before this time."""
        return max(one.value for one in self.operations if one.ended < before)


@dataclass
class Application:
    """One process, and its latest reports."""

    tenant: str
    process: Process
    worked: float = 0
    """When its last successful write began."""
    cached: tuple[int, int] | None = None
    """The configuration's version and number of znodes in its cache."""
    heap_bytes: int | None = None
    is_holding: bool = False


class Applications:
    """The running applications. One thread each reads their output; other threads only read, or add an `Excuse`."""

    def __init__(self, run: Run) -> None:
        """Initialize without starting an application."""
        self.running: dict[str, Application] = {}
        self.tenants = {"billing": Tenant(), "shipping": Tenant()}
        self.failures: list[str] = []
        self.restored = math.inf
        """When a restore rolled the counters back."""
        self._run = run

    def start(self, name: str, tenant: str, zone: str, command: Command) -> None:
        """Start an application, and wait until it has written."""
        application = Application(tenant, self._run.start(name, in_zone(zone, command), is_piped=True))
        self.running[name] = application
        self._run.background(f"the application {name}", lambda: self._read(name, application))
        self._run.wait(f"{name} works", lambda: application.worked or application.process.poll() is not None)

    def _read(self, name: str, application: Application) -> None:
        assert application.process.stdout
        for line in application.process.stdout:
            word, _, rest = line.decode().strip().partition(" ")
            if word == "failed":
                self.failures.append(f"{name}: {rest}")
                self._run.say(f"    {name} reports {rest[:200]}")
                continue
            try:
                self._record(name, application, word, [int(number) for number in rest.split()])
            except ValueError:
                self._run.violation(f"{name} writes {line!r:.200}")
        raise ChildProcessError(f"exit code {application.process.wait()}")

    def _record(self, name: str, application: Application, word: str, numbers: list[int]) -> None:
        tenant = self.tenants.get(application.tenant, Tenant())
        match word, *numbers:
            case ("adding",):
                tenant.attempts.append(name)
            case "added" | "read", int(began), int(ended), int(value):
                is_write = word == "added"
                tenant.operations.append(Operation(name, is_write, began / _NANOSECONDS, ended / _NANOSECONDS, value))
                application.worked = began / _NANOSECONDS if is_write else application.worked
            case "held", int(began), int(ended), int(token):
                tenant.holds.append(Hold(name, began / _NANOSECONDS, ended / _NANOSECONDS, token))
            case "cached", int(version), int(copy), int(size):
                went_back = application.cached and version < application.cached[0] and self.restored == math.inf
                if version != copy or went_back:
                    self._run.violation(f"the cache of {name} has {version} and {copy} after {application.cached}")
                application.cached = (version, size)
            case "heap", int(size):
                application.heap_bytes = size
            case ("holding",):
                application.is_holding = True
            case ("trespassed",):
                self._run.violation(f"{name} has read another tenant's znode")
            case _:
                raise ValueError(f"{word} {numbers}")

    def idle_since(self, moment: float) -> list[str]:
        """Return the applications that have not written since then."""
        return [name for name, application in self.running.items() if application.worked < moment]

    @contextlib.contextmanager
    def holding(self, name: str) -> Iterator[None]:
        """Make an application keep its lock for as long as its lease is valid, unless it cannot get the lock."""
        application, order = self.running[name], self._run.directory / f"hold-{name}"
        application.is_holding = False
        order.touch()
        if self._run.becomes(lambda: application.is_holding, 10):
            self._run.say(f"    {name} keeps its lock")
        else:
            order.unlink()
        yield
        order.unlink(missing_ok=True)

    @contextlib.contextmanager
    def stalling(self, *tenants: str) -> Iterator[None]:
        """Waive the deadline for passing on these tenants' locks, while live holders are unable to release them."""
        began = time.monotonic()
        for name in tenants:
            self.tenants[name].excuses.append(Excuse(began, math.inf))
        yield
        for name in tenants:
            self.tenants[name].excuses.append(Excuse(began, time.monotonic()))
            self.tenants[name].excuses.remove(Excuse(began, math.inf))

    def check(self, elections: list[float]) -> list[float]:
        """Check the histories so far, and return how long each handover of a lock took."""
        waits = []
        for name, tenant in self.tenants.items():
            operations, holds = list(tenant.operations), list(tenant.holds)
            problems = [
                *check_counter([one for one in operations if one.ended < self.restored]),
                *check_counter([one for one in operations if one.ended >= self.restored]),
                *check_holders(holds),
            ]
            if tenant.acknowledged(math.inf) > len(tenant.attempts) + len(self.running):
                problems.append("the counter exceeds the number of writes that were sent")
            for wait, hold in handovers(holds, [*tenant.excuses, *(Excuse(one, one) for one in elections)]):
                waits.append(wait)
                if wait > EXPIRY_BOUND_SECONDS:
                    problems.append(f"the lock was blocked for {wait:.1f} s before {hold}")
            for problem in problems[:10]:
                self._run.violation(f"{name}: {problem}")
        return waits

    def summary(self) -> str:
        """Return how much was checked."""
        tenants = self.tenants.values()
        kinds = Counter(one.is_write for tenant in tenants for one in tenant.operations)
        holds = sum(len(tenant.holds) for tenant in tenants)
        return f"{kinds[True]:,} writes, {kinds[False]:,} linearizable reads, {holds:,} lock holds"
