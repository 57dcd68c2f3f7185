"""What a worker logs while Spool is away."""

import asyncio
import json
import logging
import threading
from unittest.mock import AsyncMock, Mock

import pytest

from spool import Client, SpoolError, Worker
from spool._runtime import outage_log
from spool._runtime.keepalives import Keepalives

AWAY = SpoolError("unreachable", "Cannot reach\nSpool.")
NO_TASKS = (200, {}, b'{"tasks":[],"releasedIds":[]}')
UNAVAILABLE = (503, {}, b"")


@pytest.fixture
def outages(monkeypatch):
    def log(message, *values, level=logging.WARNING):
        if level >= logging.WARNING:
            outages.lines.append(message % values)

    outages = outage_log.OutageLog("orders")
    outages.lines, outages.now = [], 0
    monkeypatch.setattr(outage_log, "log", log)
    monkeypatch.setattr(outage_log, "monotonic", lambda: outages.now)
    return outages


def test_logs_the_start_a_reminder_each_minute_and_the_end(outages):
    for outages.now in range(100):
        outages.failed("get tasks", AWAY)
        outages.failed("report outcomes", AWAY)
    outages.succeeded("get tasks")
    assert len(outages.lines) == 2
    outages.succeeded("report outcomes")
    assert outages.lines == [
        "The worker of queue orders cannot get tasks, and keeps trying. Cannot reach Spool.",
        "The worker of queue orders still cannot get tasks, and keeps trying. Cannot reach Spool.",
        "The worker of queue orders works again.",
    ]


def test_a_flapping_problem_does_not_flood_and_appears_if_it_stays(outages):
    for outages.now in range(59):
        outages.failed("get tasks", AWAY)
        outages.succeeded("get tasks")
    assert len(outages.lines) == 4
    outages.now = 60
    outages.failed("get tasks", AWAY)
    assert "cannot get tasks" in outages.lines[4]


def test_names_a_refusal_that_follows_an_outage(outages):
    for _ in range(3):
        outages.failed("get tasks", AWAY)
        outages.failed("get tasks", SpoolError("unauthenticated", "The key is unknown."))
    assert ["key" in line for line in outages.lines] == [False, True]


def test_giving_up_is_no_recovery(outages):
    outages.failed("renew its leases", AWAY)
    outages.forget("renew its leases")
    assert len(outages.lines) == 1
    outages.succeeded("get tasks")
    assert "works again" in outages.lines[1]


@pytest.mark.parametrize("is_held", [True, False])
def test_a_failed_keepalive_prolongs_an_outage_only_while_its_lease_is_held(outages, is_held):
    leases = {
        Mock(
            lost=False,
            attempt=None,
            keepalive_at=0,
            timeout=2,
            is_ending=lambda _: False,
            item=dict,
        )
    }
    calls = []
    transport = Mock(send=AsyncMock(side_effect=AWAY))
    Keepalives(transport, Mock(spawn=calls.append), outages).tick(leases)
    outages.failed("get tasks", AWAY)
    if not is_held:
        leases.clear()
    asyncio.run(*calls)
    outages.succeeded("get tasks")
    assert ("works again" in outages.lines[-1]) is not is_held


def test_a_busy_worker_logs_an_outage_once(server, until, caplog):
    task = {"queue": "orders", "attempt": 1, "maxAttempts": 1, "leaseToken": "1"}
    tasks = [task | {"id": str(i), "threadId": f"outage-{i}"} for i in range(1, 9)]
    worker = Worker("orders", client=Client(server.url, "key"), concurrency=8, keepalive_timeout=2)
    started, cancelled = threading.Barrier(8, lambda: setattr(server, "reply", UNAVAILABLE)), []

    @worker.default_handler
    def wait(task):
        started.wait(60)
        task.log("Waiting.")
        until(lambda: task.cancelled)
        cancelled.append(task.id)

    leased = {
        "tasks": tasks,
        "leaseMs": 2000,
        "keepaliveTimeoutMs": 2000,
        "results": [{"status": "ok", "leaseMs": 2000}] * 8,
    }
    server.reply = (200, {}, json.dumps(leased).encode())
    with worker:
        until(lambda: len(cancelled) == 8)
        server.reply = NO_TASKS
        until(lambda: "works again" in caplog.text)
    assert len(caplog.messages) <= 5
    assert all("queue orders" in line for line in caplog.messages)
    assert caplog.messages[-1] == "The worker of queue orders works again."
