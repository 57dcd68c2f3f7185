"""A handler pauses its limit key. The conformance suite checks the rules of the protocol."""

import asyncio
import json
import logging
import math
import pickle
import threading
import time
from concurrent.futures import Future
from contextlib import suppress
from datetime import timedelta
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer

import pytest

from spool import (
    Client,
    NewTask,
    PauseLimitKeyError,
    RetryAfterError,
    SpoolError,
    TaskFailedError,
    Worker,
)
from spool.testing import FakeClient

HOUR = 3_600


def refuse(task):
    raise PauseLimitKeyError("HTTP 429", HOUR)


async def refuse_async(task):
    refuse(task)


def refuse_in_a_cause(task):
    raise RuntimeError("Wrapped") from PauseLimitKeyError("HTTP 429", HOUR)


def refuse_in_a_repetition(task):
    raise RuntimeError("HTTP 429") from PauseLimitKeyError("HTTP 429", HOUR)


def refuse_in_a_group(task):
    group = RuntimeError("unhandled errors in a TaskGroup")
    group.exceptions = (PauseLimitKeyError("HTTP 429", HOUR),)
    raise group


def refuse_in_a_future(task):
    future = Future()
    future.set_exception(PauseLimitKeyError("HTTP 429", HOUR))
    return [future]


@pytest.fixture
def worker(access, key, queue):
    worker = Worker(queue, client=Client(access["url"], key("work")))
    yield worker
    worker.stop(0)


@pytest.fixture
def paused(client, queue, until):
    """Waits until a task is released, and returns the pause of its key."""

    def wait(task):
        overrides = until(
            lambda: client.request("GET", "/v1/overrides", query={"queue": queue})["items"]
        )
        until(lambda: client.get_task(task.id).state == "ENQUEUED")
        assert client.get_task(task.id).attempt == 0
        return overrides[0]["pause"]

    return wait


@pytest.mark.parametrize(
    ("given", "delay"),
    [(4, 4), (timedelta(minutes=1), 60), (0, 1), (-math.inf, 1), (10**400, HOUR), (math.inf, HOUR)],
)
def test_the_delay_is_from_a_second_to_an_hour(given, delay):
    error = pickle.loads(pickle.dumps(PauseLimitKeyError("No.", given)))
    assert isinstance(error, RetryAfterError)
    assert (str(error), error.delay) == ("No.", delay)


@pytest.mark.parametrize("delay", [math.nan, None, "4", True])
def test_a_delay_that_is_no_number_is_refused(delay):
    with pytest.raises((TypeError, ValueError), match="delay in seconds"):
        PauseLimitKeyError("No.", delay)


@pytest.mark.parametrize(
    "handler",
    [
        refuse,
        refuse_async,
        refuse_in_a_cause,
        refuse_in_a_repetition,
        refuse_in_a_group,
        refuse_in_a_future,
    ],
)
def test_pauses_the_key_without_a_failure(handler, worker, client, queue, paused, caplog):
    caplog.set_level(logging.INFO, "spool")
    worker.handler("call")(handler)
    worker.handler("other")(lambda task: "done")
    task = client.enqueue(queue, NewTask(0, type="call", limit_key="globex"))
    with worker:
        assert paused(task)["reason"] == "HTTP 429"
        other = NewTask(0, type="other", limit_key="acme")
        assert client.enqueue_and_wait(queue, other, timeout=30) == "done"
    assert {record.levelname for record in caplog.records} == {"INFO"}
    assert caplog.text.count("has paused the limit key globex") == 1
    assert ("wraps a pause" in caplog.text) == (handler is refuse_in_a_cause)
    assert ("RuntimeError: Wrapped" in caplog.text) == (handler is refuse_in_a_cause)


@pytest.mark.parametrize(
    ("message", "reason"),
    [("", None), (None, None), ("a\0b\ud800", "a b?"), ("a" + "🧵" * 300, "a" + "🧵" * 249)],
    ids=["empty", "none", "odd", "long"],
)
def test_any_message_gives_a_pause(message, reason, worker, client, queue, paused):
    @worker.default_handler
    def handle(task):
        raise PauseLimitKeyError(message, HOUR)

    with worker:
        assert paused(client.enqueue(queue, NewTask(0, limit_key="k"))).get("reason") == reason


def test_a_cancelled_handler_of_a_stopping_worker_can_pause(worker, client, queue, paused):
    started = threading.Event()

    @worker.default_handler
    async def handle(task):
        started.set()
        with suppress(asyncio.CancelledError):
            await asyncio.Event().wait()
        refuse(task)

    task = client.enqueue(queue, NewTask(0, limit_key="k"))
    worker.start()
    assert started.wait(30)
    assert worker.stop(0)
    assert paused(task)["reason"] == "HTTP 429"


def test_warns_once_of_tasks_without_a_key(worker, client, queue, caplog):
    worker.default_handler(refuse)
    with worker:
        for _ in range(2):
            with pytest.raises(TaskFailedError, match="HTTP 429"):
                client.enqueue_and_wait(queue, NewTask(0), timeout=30)
    assert caplog.text.count("has no limit key") == 1
    assert caplog.text.count(f"in queue {queue} failed") == 2


OK = 200, {"id": "1", "status": "ok", "changed": False}


def problem(status, code):
    return status, {"code": code, "detail": "No."}


@pytest.mark.parametrize(
    ("answers", "endings", "started"),
    [
        ([OK], {"1": "release", "2": "release"}, ["1", "3"]),
        (
            [
                problem(401, "unauthenticated"),
                problem(429, "rate_limited"),
                (200, OK[1] | {"id": "9"}),
                OK,
            ],
            {"1": "release", "2": "release"},
            ["1", "3"],
        ),
        ([problem(409, "lease_lost")], {"1": "release", "2": "complete"}, ["1", "3", "2"]),
        ([problem(409, "conflict")], {"1": "fail", "2": "complete"}, ["1", "3", "2"]),
    ],
)
def test_an_unstarted_task_of_the_key_waits_for_the_answer(answers, endings, started, until):
    tasks = [
        {"id": number, "leaseToken": number, "queue": "q", "limitKey": key}
        for number, key in [("1", "globex"), ("2", "globex"), ("3", "acme")]
    ]
    batches, left, ended, calls = [tasks], list(answers), {}, []

    def respond(action, body):
        if action == "pause-limit-key":
            until(lambda: "3" in ended)
            return left.pop(0)
        if action == "release":
            ended.update({item["id"]: action for item in body["items"]})
        for name in ("complete", "fail"):
            ended.update({item["id"]: name for item in body.get(name, [])})
        lists = {"results": "items", "complete": "complete", "fail": "fail"}
        results = {
            name: [{"status": "ok", "leaseMs": 30_000}] * len(body.get(of, []))
            for name, of in lists.items()
        }
        found = batches.pop() if batches else []
        return 200, results | {
            "tasks": found,
            "leaseMs": 30_000,
            "keepaliveTimeoutMs": 30_000,
            "releasedIds": [],
        }

    class Handler(BaseHTTPRequestHandler):
        def do_POST(self):
            body = json.loads(self.rfile.read(int(self.headers["Content-Length"])))
            status, response = respond(self.path.rpartition("/")[2], body)
            with suppress(ConnectionError):
                self.send_response_only(status)
                self.end_headers()
                self.wfile.write(json.dumps(response).encode())

    with ThreadingHTTPServer(("127.0.0.1", 0), Handler) as server:
        threading.Thread(target=server.serve_forever, args=[0.01]).start()
        worker = Worker("q", client=Client(f"http://127.0.0.1:{server.server_port}", "key"))

        # The three handlers share one event loop, so the first ends before the second starts.
        @worker.default_handler
        async def handle(task):
            calls.append(task.id)
            if task.id == "1":
                refuse(task)

        try:
            with worker:
                until(lambda: len(ended) == 3)
        finally:
            server.shutdown()
    assert (ended, calls, left) == (endings | {"3": "complete"}, started, [])


def test_a_fake_uses_no_attempt_and_lets_only_that_key_wait(caplog):
    worker = Worker("q")
    worker.handler("call")(refuse)
    worker.handler("other")(lambda task: "done")
    fake = FakeClient(worker)
    task = fake.enqueue("q", NewTask(0, type="call", limit_key="globex", max_attempts=1))
    with pytest.raises(PauseLimitKeyError):
        fake.run(worker, fake.enqueued("q")[0])
    shown = fake.get_task(task.id)
    assert (shown.state, shown.attempt, shown.error) == ("ENQUEUED", 0, None)
    assert (
        fake.enqueue_and_wait("q", NewTask(0, type="other", limit_key="acme"), timeout=9) == "done"
    )
    waiting = NewTask(0, type="other", limit_key="globex")
    with pytest.raises(SpoolError, match="timed out"):
        fake.enqueue_and_wait("q", waiting, timeout=0)
    assert not caplog.messages
    fake.clear()
    assert fake.enqueue_and_wait("q", waiting, timeout=9) == "done"
    with pytest.raises(TaskFailedError):
        fake.enqueue_and_wait("q", NewTask(0, type="call"), timeout=9)


def test_a_wait_of_a_fake_runs_the_task_again_after_the_pause():
    worker, starts = Worker("q"), []

    @worker.default_handler
    def handle(task):
        starts.append(time.monotonic())
        if len(starts) == 1:
            raise PauseLimitKeyError("HTTP 429", 1)
        return task.attempt

    assert FakeClient(worker).enqueue_and_wait("q", NewTask(0, limit_key="k"), timeout=30) == 1
    assert starts[1] - starts[0] >= 1
