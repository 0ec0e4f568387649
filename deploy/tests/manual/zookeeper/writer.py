"""Creates sequential znodes with kazoo, and prints the acknowledged ones for check.py."""

import sys
import time

from kazoo.client import KazooClient
from kazoo.exceptions import ConnectionLoss, SessionExpiredError

PAUSE_SECONDS = 0.02

# Kazoo's default delay between attempts doubles up to an hour.
client = KazooClient(sys.argv[1], timeout=40, connection_retry={"max_tries": -1, "max_delay": 1})
client.start()
while True:
    try:
        path, stat = client.create("/kazoo/n-", sequence=True, makepath=True, include_data=True)
        if session := client.client_id:
            print(session[0], path, stat.czxid, flush=True)
    except (ConnectionLoss, SessionExpiredError) as error:
        print("not acknowledged:", repr(error), file=sys.stderr)
    time.sleep(PAUSE_SECONDS)
