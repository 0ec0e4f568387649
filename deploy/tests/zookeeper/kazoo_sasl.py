"""SERVERS: prints kazoo's identity with Kerberos and with DIGEST-MD5, and the error of a wrong password."""

import sys

from kazoo.client import KazooClient
from kazoo.exceptions import AuthFailedError
from kazoo.security import CREATOR_ALL_ACL


def identity(**sasl_options: str) -> str:
    """Return the identity that these options prove, or the name of the error."""
    client = KazooClient(sys.argv[1], timeout=30, sasl_options=sasl_options)
    try:
        client.start(timeout=60)
        path = client.create("/kazoo-", acl=CREATOR_ALL_ACL, sequence=True)
        (entry,), _ = client.get_acls(path)
        return f"{entry.id.scheme}:{entry.id.id}"
    except AuthFailedError:
        return "AuthFailedError"
    finally:
        client.stop()


print(
    identity(mechanism="GSSAPI"),
    identity(mechanism="DIGEST-MD5", username="solr", password="secret"),
    identity(mechanism="DIGEST-MD5", username="solr", password="guess"),
)
