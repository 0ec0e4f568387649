"""Members that are too old for this library are rejected with the upgrade step."""

import asyncio

import pytest

import grove
from fake_member import FakeMember, fake_member


def upgrade_step(member: FakeMember) -> str:
    return (
        f"member {member.address} is older than Grove 0.3.0; "
        "upgrade it to 0.3.0 first: docs/operate/upgrade.md, From a release before 0.3"
    )


async def test_open_fails_with_the_upgrade_step_when_all_members_are_too_old() -> None:
    async with fake_member() as one, fake_member() as two:
        one.confirmation_limit = two.confirmation_limit = None
        with pytest.raises(grove.GroveError) as failure:
            async with grove.Client(f"{one.address},{two.address}"):
                pass
        assert failure.value.reason == "UNIMPLEMENTED"
        for member in (one, two):
            assert upgrade_step(member) in str(failure.value)
            assert member.peers.qsize() == 1


async def test_a_session_skips_a_member_that_is_too_old() -> None:
    async with fake_member() as own, fake_member() as old:
        own.members, old.confirmation_limit = [old.address], None
        async with grove.Client(own.address, session_timeout=60) as client:
            await own.peers.get()
            confirmed = client._opened().lease._since
            own.reject("NO_LEADER")
            await old.peers.get()
            await own.peers.get()  # The client has left the old member again.
            assert client._opened().lease._since is confirmed
            write = asyncio.create_task(client.set("/x", b""))
            own.rejection = ""
            await write
        assert old.requests.empty()


async def test_a_report_of_leader_contact_ends_the_stream_with_the_upgrade_step() -> None:
    async with fake_member() as member, grove.Client(member.address, session_timeout=60) as client:
        states = client.states()
        assert await anext(states) is grove.State.CONNECTED
        member.send(contact_changed={"in_contact": False})
        assert await anext(states) is grove.State.SUSPENDED
        assert upgrade_step(member) in str(client._opened()._outage)
        await states.aclose()
