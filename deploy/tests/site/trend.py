"""Decides whether a resource's usage is flat or growing."""

from collections.abc import Sequence
from itertools import pairwise
from statistics import median

SAMPLES_MIN = 9
TOLERANCES = {
    "heap, MiB": 4,
    "resident memory, MiB": 32,
    "threads": 6,
    "file descriptors": 12,
    "disk, MiB": 24,
    "metric series": 60,
}
"""For each resource, how much its usage may rise without being reported as growth."""


def growth(resource: str, values: Sequence[float]) -> str | None:
    """Describe the growth from the middle third of the samples to the last third, unless it is tolerable.

    The first third is left out, because caches and retention limits fill at first. The usual step between two samples
    is noise: a member's heap swings by the size of its log cache.
    """
    third = len(values) // 3
    middle, last = median(values[-2 * third : -third]), median(values[-third:])
    noise = median(abs(later - earlier) for earlier, later in pairwise(values))
    if last - middle <= max(TOLERANCES[resource], middle / 10) + noise:
        return None
    return f"{resource} grows from {middle:.0f} to {last:.0f}"
