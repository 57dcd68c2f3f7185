"""What surrounds an attempt, and what is left after it."""

import asyncio
import logging
from contextlib import suppress
from contextvars import ContextVar

import pytest

from spool import Backoff, NewTask, NonRetryableError, Task, Worker
from spool.testing import AsyncFakeClient, FakeClient, RealSpool

tenant = ContextVar("tenant", default=None)


def divide(task: Task[int]):
    return f"{tenant.get()} {6 // task.payload}"


async def divide_async(task: Task[int]):
    return divide(task)


def divide_later(task: Task[int]):
    return divide_async(task)


def deaths(caplog):
    return [record for record in caplog.records if record.levelno >= logging.ERROR]


@pytest.mark.parametrize("is_fake", [False, True])
@pytest.mark.parametrize("handler", [divide, divide_async, divide_later])
def test_wraps_each_attempt_in_a_context_of_its_own(
    client, queue, caplog, monkeypatch, handler, is_fake
):
    worker, seen = Worker(queue, concurrency=1), []
    worker.default_handler(handler)
    monkeypatch.setattr(
        caplog.handler, "filters", [lambda record: not setattr(record, "tenant", tenant.get())]
    )

    @worker.middleware
    def outer(task):
        seen.append(tenant.get())
        tenant.set("never reset")
        try:
            yield
        except Exception as error:
            seen.append(type(error).__name__)
            raise

    @worker.middleware
    def inner(task):
        token = tenant.set(task.type)
        try:
            yield
        finally:
            tenant.reset(token)

    spool = FakeClient(worker) if is_fake else client
    with worker.using(spool), worker:
        for payload, kind in ((0, "a"), ("secret", "b")):
            with pytest.raises(Exception, match="DEAD"):
                spool.enqueue_and_wait(
                    queue, NewTask(payload, type=kind, max_attempts=1), timeout=60
                )
        assert spool.enqueue_and_wait(queue, NewTask(2, type="c"), timeout=60) == "c 3"
    assert seen == [None, "ZeroDivisionError", None, "InvalidPayloadError", None]
    assert [(one.tenant, one.spool_type) for one in deaths(caplog)] == [("a", "a"), ("b", "b")]
    assert "secret" not in caplog.text


def test_async_middleware_wraps_only_async_handlers():
    worker = Worker("a", client=FakeClient())
    worker.default_handler(divide_async)

    @worker.middleware
    async def forgive(task):
        tenant.set(await asyncio.sleep(0, "ann"))
        with suppress(ZeroDivisionError):
            yield

    assert FakeClient(worker).run(divide_async, NewTask(1)).result == "ann 6"
    assert asyncio.run(AsyncFakeClient().run(worker, NewTask(0))).result is None
    worker.handler("plain")(divide)
    with pytest.raises(TypeError, match="forgive cannot wrap the plain handler divide"):
        worker.start()
    with pytest.raises(TypeError, match="yield once"):
        worker.middleware(lambda task, call_next: call_next())


@pytest.mark.parametrize(
    ("kind", "attempt", "cause"),
    [
        ("retried", 3, "KeyError"),
        ("final", 1, "NonRetryableError"),
        ("follow", 1, "FOLLOW_UP_REFUSED"),
    ],
)
@pytest.mark.parametrize(
    ("settings", "lose"),
    [
        ({"lookahead": 5, "onDeath": "hold"}, '"outcome":"dead"'),
        ({"deadLetter": {"mode": "discard"}}, None),
    ],
)
def test_logs_a_death_once(lossy, queue, caplog, kind, attempt, cause, settings, lose):
    lossy.put_queue(queue, settings)
    worker = Worker(queue)

    @worker.default_handler
    def fail(task):
        if kind != "follow":
            raise KeyError if kind == "retried" else NonRetryableError
        task.follow_up(NewTask(0), queue="missing")

    with RealSpool(lossy, worker) as spool:
        task = lossy.enqueue(queue, NewTask(0, thread_id=queue, max_attempts=3, backoff=Backoff(0)))
        lossy.lose = lose
        spool.drain()
    [death] = deaths(caplog)
    assert (death.spool_task_id, death.spool_attempt, lossy.lose) == (task.id, attempt, None)
    assert cause in death.getMessage()
    assert bool(death.exc_info) == (kind != "follow")


@pytest.mark.parametrize("has_own", [False, True])
def test_gives_the_loop_its_run_in_executor_back(client, queue, has_own):
    worker = Worker(queue, client=client)
    worker.default_handler(divide_async)

    async def main():
        loop = asyncio.get_running_loop()
        if has_own:
            loop.run_in_executor = loop.run_in_executor
        before = vars(loop).get("run_in_executor")
        async with worker:
            await asyncio.to_thread(client.enqueue_and_wait, queue, NewTask(1), timeout=60)
        assert vars(loop).get("run_in_executor") is before

    asyncio.run(main())


@pytest.mark.parametrize("handler", [divide, divide_async, divide_later])
def test_a_broken_log_does_not_replace_the_error_of_a_task(client, queue, monkeypatch, handler):
    def broken(record):
        if record.exc_info:
            raise OSError("The disk is full.")

    monkeypatch.setattr(logging.getLogger("spool"), "filters", [broken])
    worker = Worker(queue)
    worker.default_handler(handler)
    with RealSpool(client, worker) as spool:
        task = client.enqueue(queue, NewTask(0))
        spool.drain()
        assert client.get_task(task.id).error.type == "ZeroDivisionError"
