"""Runs the embedded ClickHouse against a member with the closed path /. Arguments: directory, port, USER:SECRET."""

import sys
from pathlib import Path

from chdb import session

MAP = "engine=KeeperMap('/map') primary key k"
# Statements with their expected results. ClickHouse sends a multi-read only to a server that announces support for it.
STEPS = [
    ("create database d", ""),
    (f"create table d.m (k UInt32, v String) {MAP}", ""),
    ("insert into d.m select number, toString(number) from numbers(500)", ""),
    ("insert into d.m values (1, 'one'), (1000, 'new')", ""),
    ("select count() from d.m", "501"),
    ("select v from d.m where k in (1, 777, 1000) order by k", "one\nnew"),
    ("delete from d.m where k >= 100", ""),
    ("select count() from d.m", "100"),
    ("truncate table d.m", ""),
    ("select count() from d.m", "0"),
    ("insert into d.m values (1, 'again')", ""),
    ("drop table d.m sync", ""),
    (f"create table d.again (k UInt32, v String) {MAP}", ""),
    ("select count() from d.again", "0"),
    # Inserts so many keys that the multi-read for all of them exceeds the size limit for other requests.
    *[(f"insert into d.again select number, '' from numbers({first}, 4000)", "") for first in range(0, 24000, 4000)],
    ("select count() from d.again settings max_threads = 1", "24000"),
    # The table is dropped with remove-recursive.
    ("create table d.tree (k UInt32) engine=ReplicatedMergeTree('/clickhouse/tree', 'a') order by k", ""),
    ("drop table d.tree sync", ""),
    ("select value > 0 from system.events where event = 'ZooKeeperMultiRead'", "1"),
]


def main(folder: Path, port: str, identity: str) -> None:
    """Fail at the first statement with an unexpected result."""
    config = folder / "clickhouse.xml"
    config.write_text(
        f"<clickhouse><zookeeper><node><host>127.0.0.1</host><port>{port}</port></node>"
        f"<identity>{identity}</identity></zookeeper><keeper_map_path_prefix>/clickhouse/maps</keeper_map_path_prefix>"
        "<send_crash_reports><enabled>false</enabled></send_crash_reports></clickhouse>"
    )
    with session.Session(f"{folder}/data?config-file={config}") as clickhouse:
        for statement, wanted in STEPS:
            found = clickhouse.query(statement, "TSVRaw").bytes().decode().strip()
            if found != wanted:
                sys.exit(f"{statement}: wanted {wanted!r}, found {found!r}")
    print(f"clickhouse: {len(STEPS)} statements have their results")


if __name__ == "__main__":
    main(Path(sys.argv[1]), sys.argv[2], sys.argv[3])
