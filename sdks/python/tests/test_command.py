"""`spool-worker` with real processes and signals."""

import gzip
import json
import os
import re
import select
import signal
import socket
import subprocess
import sys
from contextlib import suppress
from pathlib import Path

import httpx
import pytest

from spool import Backoff, NewTask
from spool._command.processes import _Child

SHOP = """
import os, pathlib, time
from spool import *

worker = Worker(os.environ["QUEUE"], declare={declare})

@worker.handler("wait")
def wait(task):
    task.progress(os.getpid())
    while not pathlib.Path("go").exists():
        task.sleep(0.02)
    return True

worker.handler("hang")(lambda task: time.sleep(600))
"""


@pytest.fixture
def port():
    with socket.create_server(("127.0.0.1", 0)) as free:
        return free.getsockname()[1]


@pytest.fixture
def health(port):
    def probe(name):
        with suppress(httpx.TransportError):
            response = http.get(f"http://127.0.0.1:{port}/health/{name}")
            return response.status_code, *response.json()["problems"]

    with httpx.Client(trust_env=False) as http:
        yield probe


@pytest.fixture
def start(tmp_path, access, queue, port):
    started = []

    def start(processes, code="", declare=None, **variables):
        (tmp_path / "shop.py").write_text(SHOP.format(declare=declare) + code)
        own = {"SPOOL_URL": access["url"], "SPOOL_API_KEY": access["api_key"], "QUEUE": queue}
        options = (
            f"--processes {processes} --concurrency 1 --health-port {port} --health-host 127.0.0.1"
        )
        process = subprocess.Popen(
            [Path(sys.executable).with_name("spool-worker"), "shop:worker", *options.split()],
            cwd=tmp_path,
            env=os.environ | own | variables,
            stderr=subprocess.PIPE,
            text=True,
            start_new_session=True,
        )
        started.append(process)
        return process

    yield start
    for process in started:
        if not process.stderr.closed:
            with suppress(ProcessLookupError):
                os.killpg(process.pid, signal.SIGKILL)
            print(process.communicate()[1])


def end_of(process):
    """The pipe ends only when the children have ended too."""
    output = process.communicate(timeout=60)[1]
    return process.returncode, output


@pytest.fixture
def occupy(client, queue, until):
    """Starts a task, and returns its id and its process."""

    def occupy():
        task = client.enqueue(queue, NewTask(0, type="wait")).id
        return task, until(lambda: client.get_task(task).progress)

    return occupy


@pytest.mark.parametrize(
    ("send", "number", "status"),
    [
        (os.kill, signal.SIGTERM, 0),
        (os.killpg, signal.SIGINT, 0),
        (os.killpg, signal.SIGTERM, 0),
        (os.kill, signal.SIGKILL, -9),
    ],
)
def test_the_children_finish_their_tasks_and_end(
    start, occupy, client, tmp_path, send, number, status
):
    process = start(2)
    running = dict([occupy(), occupy()])
    assert len({process.pid, *running.values()}) == 3
    send(process.pid, number)
    for _ in running:
        assert any("is stopping" in line for line in process.stderr)
    (tmp_path / "go").touch()
    assert end_of(process) == (status, "")
    assert [client.get_task(task).state for task in running] == ["COMPLETED"] * 2


def test_raises_the_log_level_only_of_spool_and_the_application(start, client, queue):
    code = """
import logging

@worker.handler("log")
def log(task):
    logging.getLogger("httpx").info("GET /?token=secret")
    logging.getLogger("httpx").warning("A warning of a library.")
    logging.getLogger("shop.orders").info("A line of the shop.")
"""
    process = start(1, code)
    client.wait_for(client.enqueue(queue, NewTask(0, type="log")).id, timeout=60)
    process.terminate()
    output = end_of(process)[1]
    assert "secret" not in output
    assert all(text in output for text in ("of a library", "of the shop", "is stopping"))


def test_a_child_that_has_only_just_started_gets_no_real_signal(monkeypatch):
    code = """
import os, time
parent = int(os.environ["SPOOL_WORKER_PARENT_SOCKET"])
os.write(parent, b"\\n")
os.read(parent, 1)
time.sleep(0.2)
"""
    monkeypatch.setattr(sys, "orig_argv", ["python", "-c", code])
    child = _Child()
    with child.socket:
        select.select([child.socket], [], [], 30)
        child.pass_on(1)
        assert child.process.wait(30) == 0


@pytest.mark.parametrize("processes", [1, 2])
def test_a_second_signal_cancels(start, occupy, client, health, until, processes):
    process = start(processes, "worker._stop_timeout = 600")
    task, _ = occupy()
    until(lambda: health("ready") == (200,))
    process.terminate()
    until(lambda: health("ready") == (503, "stopping"))
    assert health("live") == (200,)
    process.terminate()
    assert end_of(process)[0] == 0
    assert (client.get_task(task).state, client.get_task(task).attempt) == ("ENQUEUED", 0)


def test_replaces_a_killed_child_unless_the_new_one_cannot_start(start, occupy, health, tmp_path):
    process = start(2)
    pids = [occupy()[1], occupy()[1]]
    os.kill(pids[0], signal.SIGKILL)
    assert occupy()[1] not in pids
    assert health("live") == (200,)
    (tmp_path / "shop.py").write_text("import missing")
    (tmp_path / "go").touch()
    os.kill(pids[1], signal.SIGKILL)
    status, output = end_of(process)
    assert (status, output.count("is replaced"), output.count("could not start")) == (1, 2, 1)


@pytest.mark.parametrize(
    ("options", "status", "message"),
    [
        ({"code": "import missing"}, 1, "No module named 'missing'"),
        (
            {"declare": "Declarations(queues={'a': {'onDeath': 1}})"},
            2,
            "Cannot declare the queue a",
        ),
        ({"processes": 0}, 2, "--processes must be from 1 to 256"),
        ({"processes": 257}, 2, "--processes must be from 1 to 256"),
    ],
)
def test_a_failed_start_is_reported_once(start, options, status, message):
    found, output = end_of(start(**{"processes": 3} | options))
    assert (found, output.count(message)) == (status, 1)


def test_names_a_health_port_that_is_taken(start, port):
    with socket.create_server(("127.0.0.1", port)):
        assert f"Cannot open the health port {port}" in end_of(start(1))[1]


@pytest.mark.parametrize("processes", [1, 2])
@pytest.mark.parametrize(
    ("declare", "problem"), [(None, "internal_error"), ("Declarations()", "starting")]
)
def test_stays_live_while_spool_fails(start, server, health, until, processes, declare, problem):
    server.reply = (500, {}, b'{"code":"internal_error","detail":"Broken."}')
    process = start(processes, declare=declare, SPOOL_URL=server.url)
    assert any("keeps trying" in line for line in process.stderr)
    until(lambda: health("ready") == (503, problem))
    assert health("live") == (200,)
    if processes == 1:
        server.reply = (200, {}, b'{"tasks":[]}')
        until(lambda: health("ready") == (200,))
    process.terminate()
    assert end_of(process)[0] == 0


def test_is_not_live_with_stuck_handlers(start, client, queue, health, until):
    client.put_queue(queue, {"maxRunMs": 1000})
    start(2)
    client.enqueue(queue, NewTask(0, type="hang"))
    until(lambda: health("live") == (503, "handlers_stuck"))


def test_is_not_live_with_a_frozen_child(start, occupy, health, until, tmp_path):
    shorten = "from spool._command import processes; processes._SILENCE_SECONDS = 2"
    (tmp_path / "sitecustomize.py").write_text(shorten)
    process = start(2, PYTHONPATH=str(tmp_path))
    os.kill(occupy()[1], signal.SIGSTOP)
    until(lambda: health("live") == (503, "process_silent"))
    process.terminate()
    assert end_of(process)[0] == 1


@pytest.mark.parametrize("kind", ["def", "async def"])
def test_sentry_gets_each_death_once_with_its_own_user(start, server, client, queue, until, kind):
    guide = (Path(__file__).parents[3] / "docs/guides/python.md").read_text("utf-8")
    shown = [code for code in re.findall(r"```python\n(.*?)```", guide, re.S) if "sentry" in code]
    handler = f"@worker.default_handler\n{kind} fail(task):\n    a = task.payload\n    1 / 0"
    dsn = f"{server.url.replace('//', '//key@')}/1"
    process = start(1, "\n".join([*shown, handler]), SENTRY_DSN=dsn)
    ids = []
    for thread in (queue, None):
        task = NewTask("classified", thread_id=thread, max_attempts=2, backoff=Backoff(0))
        ids.append(client.enqueue(queue, task).id)
        until(lambda: client.get_task(ids[-1]).state == "DEAD")
    process.terminate()
    end_of(process)
    sent = b"\n".join(gzip.decompress(body) for body, *_ in server.requests)
    events = [json.loads(line) for line in sent.splitlines() if b'"stacktrace"' in line]
    assert [(event["extra"]["spool_task_id"], event.get("user")) for event in events] == [
        (ids[0], {"id": queue}),
        (ids[1], None),
    ]
    assert b"classified" not in sent


def test_a_missing_scope_stops_the_start_without_declarations(start, key):
    status, output = end_of(start(1, SPOOL_API_KEY=key("read")))
    assert (status, output.count('"work"')) == (2, 1)


SLOW_SENTRY = """
import sys, sentry_sdk.transport

class Buffered(sentry_sdk.transport.Transport):
    def capture_envelope(self, envelope): ...
    def flush(self, *_, **__): print("flushed", file=sys.stderr)

sentry_sdk.init(os.environ["DSN"], transport=Buffered, default_integrations=False)
worker.handler("stop")(lambda task: worker.stop(0) or time.sleep(600))
"""


def test_sentry_sends_its_events_before_an_exit_with_a_stuck_handler(start, server, client, queue):
    client.enqueue(queue, NewTask(0, type="stop"))
    status, output = end_of(start(1, SLOW_SENTRY, DSN=f"{server.url.replace('//', '//key@')}/1"))
    assert (status, "flushed" in output) == (1, True), output
