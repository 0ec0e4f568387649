"""Each check detects its kind of violation, and accepts a correct history."""

import re

import pytest

from alerts import accelerate, memories, title
from history import Excuse, Hold, Operation, check_counter, check_holders, handovers
from run import REPOSITORY
from trend import growth


def write(began: float, ended: float, value: int) -> Operation:
    return Operation("writer", True, began, ended, value)


def read(began: float, ended: float, value: int) -> Operation:
    return Operation("reader", False, began, ended, value)


def test_overlapping_calls_may_take_effect_in_either_order() -> None:
    history = [write(0, 5, 2), write(1, 4, 1), read(2, 3, 0), read(3, 6, 2), write(7, 8, 4), read(9, 10, 4)]
    assert not list(check_counter(history))


@pytest.mark.parametrize(
    "history",
    [
        pytest.param([write(0, 1, 1), read(2, 3, 0)], id="a stale read"),
        pytest.param([write(0, 9, 1), read(1, 2, 1), read(3, 4, 0)], id="a read that goes back"),
        pytest.param([read(0, 1, 1), write(2, 3, 1)], id="a read of a later write"),
        pytest.param([write(0, 1, 5), write(2, 3, 4)], id="lost writes"),
        pytest.param([write(0, 2, 1), write(1, 3, 1)], id="two writes of one value"),
    ],
)
def test_a_wrong_counter_is_found(history: list[Operation]) -> None:
    assert list(check_counter(history))


def test_holders_follow_each_other_with_rising_tokens() -> None:
    first = Hold("first", 0, 2, 7)
    assert not list(check_holders([Hold("next", 3, 4, 8), first]))
    assert "two holders" in next(check_holders([Hold("early", 1, 4, 8), first]))
    assert "fencing token" in next(check_holders([Hold("old", 3, 4, 7), first]))


@pytest.mark.parametrize(
    ("excuses", "wait"), [([], 30), ([Excuse(0, 0)], 30), ([Excuse(5, 21)], 10), ([Excuse(32, 40)], 30)]
)
def test_only_an_excuse_during_a_handover_restarts_the_bound(excuses: list[Excuse], wait: int) -> None:
    holds = [Hold("cut off", 1, 9, 1), Hold("next", 31, 32, 2)]
    assert list(handovers(holds, excuses)) == [(wait, holds[1])]


def test_a_leak_is_distinguished_from_warm_up_and_from_a_spike() -> None:
    assert growth("threads", [50 + sample for sample in range(30)])
    assert not growth("threads", [min(80, 50 + 3 * sample) for sample in range(30)])
    assert not growth("threads", [50] * 28 + [500, 50])


def test_a_leak_is_distinguished_from_a_cache_that_fills_and_empties() -> None:
    cached = [45, 46, 49, 44, 40, 34, 46, 34, 45, 47]
    assert not growth("heap, MiB", cached)
    assert growth("heap, MiB", [heap + 2 * sample for sample, heap in enumerate(cached)])


def test_an_alert_about_another_tenant_or_host_is_another_alert() -> None:
    labels = {"instance": "host2.site.test:9290", "tenant": "billing"}
    assert title({"alertname": "GroveTenantThrottled", **labels}) == "GroveTenantThrottled for billing"
    assert title({"alertname": "GroveDiskFillsUp", **labels}) == "GroveDiskFillsUp for host2.site.test"
    assert title({"alertname": "GroveMemberDown", **labels}) == "GroveMemberDown"


def test_accelerate_shortens_every_duration_in_the_shipped_alerts() -> None:
    rules = accelerate((REPOSITORY / "deploy/monitoring/alerts.yaml").read_text())
    assert not re.findall(r"\b\d+[mhd]\b", rules)
    assert "[360s], 1440)" in rules
    assert re.findall(r"silence_seconds\)? > (\d+)", rules) == ["1", "1"]
    assert memories(rules)["GroveSnapshotFails"] == 30
