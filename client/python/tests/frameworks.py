"""Tests the client under gunicorn, Celery and eventlet. Only the full form of the CI stage runs these tests."""

import contextlib
import os
import socket
import subprocess
import sys
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path
from typing import Any

import pytest

import grove.sync
from conftest import TEST_LIMIT
from test_processes import HERE, ask

TASKS = """
import os, celery, grove.sync

folders = {f"data_folder_{name}": "queue" for name in ("in", "out")}
app = celery.Celery(broker="filesystem://", broker_transport_options=folders)
client = grove.sync.Client(os.environ["GROVE_SERVERS"], lasting=True).open()

@app.task
def count():
    with client.lock("/x"):
        client.counter("/n").add()
"""


@contextlib.contextmanager
def running(*arguments: str, servers: str, directory: Path, **options: Any) -> Iterator[None]:
    environment = {**os.environ, "GROVE_SERVERS": servers, "HOME": str(directory)}
    with subprocess.Popen([sys.executable, "-m", *arguments], env=environment, cwd=directory, **options) as process:
        try:
            yield
        finally:
            process.terminate()
    assert process.returncode == 0


@pytest.mark.parametrize("options", ["--threads=4", "--preload", "-k gevent", "--preload -k gevent"])
def test_gunicorn(grove_servers: str, tmp_path: Path, options: str) -> None:
    with socket.create_server(("127.0.0.1", 0)) as listener:
        url, descriptor = f"http://127.0.0.1:{listener.getsockname()[1]}", listener.fileno()
        command = ["gunicorn", f"--bind=fd://{descriptor}", "--workers=2", f"--pythonpath={HERE.parent / 'examples'}"]
        command += [*options.split(), "service:application"]
        server = running(*command, servers=grove_servers, directory=tmp_path, pass_fds=[descriptor])
        with server, ThreadPoolExecutor(8) as pool:
            assert sorted(pool.map(lambda _: ask(url)["visits"], range(40))) == list(range(1, 41))
            assert len(set(pool.map(lambda _: ask(f"{url}/report", b"")["token"], range(40)))) == 40


@pytest.mark.parametrize("pool", ["prefork", "gevent"])
def test_celery(grove_servers: str, grove_client: grove.sync.Client, tmp_path: Path, pool: str) -> None:
    (tmp_path / "queue").mkdir()
    (tmp_path / "tasks.py").write_text(TASKS)
    send = [sys.executable, "-c", "import tasks; [tasks.count.delay() for _ in range(6)]"]
    subprocess.run(send, env={**os.environ, "GROVE_SERVERS": grove_servers}, cwd=tmp_path, check=True)
    command = ["celery", "--app=tasks", "worker", "-P", pool, "--concurrency=2", "--without-mingle", "--without-gossip"]
    with (
        grove_client.watch("/n", with_data=True) as changes,
        running(*command, servers=grove_servers, directory=tmp_path),
    ):
        assert [changes.next(TEST_LIMIT).data for _ in range(6)] == [b"%d" % number for number in range(1, 7)]


def test_eventlet_is_rejected(grove_servers: str) -> None:
    program = (
        f"import eventlet; eventlet.monkey_patch(); import grove.sync; grove.sync.Client({grove_servers!r}).open()"
    )
    ran = subprocess.run([sys.executable, "-c", program], capture_output=True, text=True, timeout=TEST_LIMIT)
    assert "does not work with eventlet: use gevent" in ran.stderr
