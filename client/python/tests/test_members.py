"""How a client finds a member that can serve it."""

import pytest

import grove
from fake_member import fake_member
from grove._members import Members
from grove._session import duration
from grove._zone import ZoneReturn
from grove.v1.common_pb2 import ZoneAdvice


def attempts(members: Members, count: int) -> list[str]:
    tried = []
    for _ in range(count):
        members.failed(6, lease=0)
        tried.append(members.current)
    return tried


def test_configured_and_learned_addresses_alternate() -> None:
    members = Members(["balancer:1"])
    members.learn(["old:1"])
    members.learn(["a:1", "b:1", "balancer:1", "127.0.0.1:1", "localhost:1", "[::]:1", "0.0.0.0:1", "no address"])
    tried = attempts(members, 8)
    assert tried[1::2] == ["balancer:1"] * 4
    assert tried[::2] in (["a:1", "b:1"] * 2, ["b:1", "a:1"] * 2)


def test_without_learning_the_configured_addresses_are_tried_round_robin() -> None:
    members = Members(["a:1", "b:1", "c:1"], learns=False)
    members.learn(["d:1"])
    first, tried = members.current, attempts(members, 3)
    assert (sorted(tried), tried[-1]) == (["a:1", "b:1", "c:1"], first)


def test_the_time_to_connect_doubles_with_each_round() -> None:
    members = Members(["a:1", "b:1"])
    limits = []
    for _ in range(8):
        limits.append(members.limits(6, has_session=True, lease=0)[0])
        members.failed(6, lease=0)
    assert limits == [1, 1, 2, 2, 4, 4, 4, 4]


def test_several_attempts_fit_into_the_lease() -> None:
    members = Members(["balancer:1"])
    assert max(members.failed(6, lease=1) for _ in range(100)) <= 0.25
    limits = [members.limits(6, has_session=True, lease=lease) for lease in (5, 2.25, 1)]
    assert limits == [(1, 2), (0.75, 1.125), (0.5, 1)]


async def test_leaves_its_only_address_for_a_new_connection() -> None:
    async with fake_member() as member:
        member.responses_heartbeats, member.confirmation_limit = False, 0.05
        async with grove.Client(member.address, session_timeout=1):
            assert await member.peers.get() != await member.peers.get()


async def test_moves_to_a_member_that_a_heartbeat_has_named() -> None:
    async with fake_member() as first, fake_member() as second, grove.Client(first.address) as client:
        first.send(heartbeat_ack={"members": [first.address, second.address]})
        await client.sync()
        first.reject("NO_LEADER")
        await second.peers.get()
        await client.set("/x", b"")
        assert (await second.request("set")).write_number == 1


@pytest.mark.parametrize("answer", ["SESSION_EXPIRED", "WRONG_SECRET", ""])
async def test_another_ensemble_at_a_learned_address_does_no_harm(answer: str) -> None:
    async with fake_member() as own, fake_member() as foreign:
        own.members, foreign.rejection, foreign.cluster = [foreign.address], answer, "other"
        async with grove.Client(own.address, session_timeout=60) as client:
            own.reject("NO_LEADER")
            for _ in range(2):
                await foreign.peers.get()
            own.rejection = ""
            await client.set("/x", b"")
            assert foreign.requests.empty()


async def test_expiry_from_a_learned_address_is_accepted_when_no_other_member_serves() -> None:
    async with fake_member() as first, fake_member() as second:
        first.members, second.rejection = [second.address], "SESSION_EXPIRED"
        async with grove.Client(first.address, session_timeout=0.5) as client:
            first.reject("NO_LEADER")
            await second.peers.get()
            with pytest.raises(grove.SessionExpiredError):
                await client.sync()


def test_members_in_the_clients_zone_are_tried_first_once() -> None:
    members = Members(["balancer:1"])
    members.learn(["a:1", "b:1"])
    assert not members.advise(["b:1", "unknown:1"], is_inside=True, timeout=6)
    assert attempts(members, 3) == ["b:1", "balancer:1", "a:1"]


def test_unsuccessful_moves_to_the_zone_back_off() -> None:
    zone = ZoneReturn()
    assert sum(zone.is_due(False, True, 10, second) for second in range(1000)) in (6, 7)
    later = [zone.is_due(second == 1100, True, 10, second) for second in (1100, 1101, 1105, 1111)]
    assert later == [False, False, False, True]


async def test_moves_to_its_zone_on_open_and_on_later_advice() -> None:
    async with fake_member() as far, fake_member() as near, fake_member() as beside:
        far.members = near.members = [near.address, beside.address]
        far.advice, near.advice = ZoneAdvice(members=[near.address]), ZoneAdvice(inside=True)
        near._timeout = duration(0.3)
        async with grove.Client(far.address, session_timeout=60, zone="east") as client:
            assert near.peers.qsize() == 1
            near.advice = ZoneAdvice(members=[beside.address])
            await beside.peers.get()
            await client.set("/x", b"")
            assert (await beside.request("set")).write_number == 1
            assert far.peers.qsize() == 1


def test_opening_has_time_although_the_session_timeout_is_short() -> None:
    assert Members(["a:1"]).limits(1, has_session=False, lease=0) == (6, 4)
