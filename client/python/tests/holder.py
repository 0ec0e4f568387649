"""holder.py SERVERS   holds a lock, and says after a line of input whether it still does."""

import asyncio
import sys

import grove


async def main() -> None:
    async with grove.Client(sys.argv[1], session_timeout=3) as client, client.lock("/suspended") as held:
        print("held", flush=True)
        sys.stdin.readline()  # Blocks the loop, so that no member can tell the client before it acts.
        print("certain" if held.is_certain else "lost")


asyncio.run(main())
