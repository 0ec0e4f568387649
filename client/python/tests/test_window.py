"""The size limit for the requests in flight."""

from grove._window import Pending, Window
from grove.v1.session_pb2 import Request
from grove.v1.tree_pb2 import CommitOperation, CommitRequest, SetRequest


def window_with_ten(request: Request) -> Window:
    window = Window("")
    window.writes_max = 100
    for _ in range(10):
        window.add(Pending(Request.FromString(request.SerializeToString())))
    return window


def sent(window: Window) -> int:
    return sum(len(frame.requests) for frame in iter(window.next_frame, None))


async def test_large_requests_wait_for_the_responses_to_earlier_ones() -> None:
    window = window_with_ten(Request(set=SetRequest(data=bytes(1 << 20))))
    assert sent(window) == 4

    first = window.find(1)
    assert first
    window.record_response(first)
    assert sent(window) == 1

    window.broken(is_break=False)
    assert sent(window) == 4


async def test_many_operations_make_a_request_large() -> None:
    assert sent(window_with_ten(Request(commit=CommitRequest(operations=[CommitOperation()] * 10_000)))) == 5
