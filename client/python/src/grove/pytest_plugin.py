"""Fixtures with a real member. pytest finds them when this package is installed."""

import uuid
from collections.abc import Iterator

import pytest

import grove.sync
from grove.testing import Member


@pytest.fixture(scope="session")
def grove_member() -> Iterator[Member]:
    """One member for all tests."""
    with Member() as member:
        yield member


@pytest.fixture
def grove_servers(grove_member: Member) -> str:
    """The member's address with an empty root for this test alone, as the first argument of any client."""
    root = f"/test-{uuid.uuid4().hex}"
    with grove.sync.Client(grove_member.servers) as client:
        client.create(root)
    return grove_member.servers + root


@pytest.fixture
def grove_client(grove_servers: str) -> Iterator[grove.sync.Client]:
    """An open, lasting, blocking client with this test's root."""
    with grove.sync.Client(grove_servers, lasting=True) as client:
        yield client
