from __future__ import annotations

import asyncio
import functools
from dataclasses import dataclass
from datetime import timedelta

import pytest

from spool import (
    Declarations,
    InvalidPayloadError,
    JsonCodec,
    NewTask,
    SpoolError,
    Task,
    TaskFailedError,
    Worker,
)
from spool.testing import AsyncFakeClient, FakeClient

worker = Worker("orders", client=FakeClient())


@worker.handler("plain")
def charge(task: Task[Order], factor=2):
    task.log("Charged.")
    task.follow_up(NewTask(task.payload), queue="mail")
    return task.payload.id * factor


@worker.default_handler
async def charge_async(task: Task[Order]):
    await asyncio.sleep(0)
    return charge(task)


@functools.wraps(charge_async)
def decorated(*arguments):
    return charge_async(*arguments)


class Charger:
    async def __call__(self, task: Task[Order]):
        return charge(task)


@dataclass
class Order:
    id: int


@pytest.mark.parametrize(
    "handler",
    [
        worker,
        charge,
        charge_async,
        decorated,
        Charger(),
        Charger().__call__,
        functools.partial(charge, factor=2),
    ],
)
def test_runs_every_kind_of_handler(handler):
    task = NewTask({"id": 4})
    for run in (FakeClient().run(handler, task), asyncio.run(AsyncFakeClient().run(handler, task))):
        assert (run.result, run.logs) == (8, ["Charged."])
        assert [(t.queue, t.payload) for t in run.follow_ups(Order)] == [("mail", Order(4))]
    with pytest.raises(InvalidPayloadError, match="id: Field required"):
        FakeClient().run(handler, NewTask({}))


def test_records_enqueues_and_answers_waits():
    with FakeClient(worker) as fake, worker:
        fake.put_queue("orders")
        fake.enqueue_join("a", [NewTask(1), NewTask(2)], NewTask(3), final_queue="b")
        assert [[task.payload for task in fake.enqueued(name)] for name in "ab"] == [[1, 2], [3]]
        fake.clear()
        assert fake.enqueued("a") == []
        assert fake.enqueue_and_wait("orders", NewTask(Order(1), type="plain"), timeout=1) == 2
        with pytest.raises(TaskFailedError, match="does not fit Order"):
            fake.enqueue_and_wait("orders", NewTask(1), timeout=1)
        with pytest.raises(SpoolError, match="result does not fit str"):
            fake.enqueue_and_wait("orders", NewTask(Order(1)), str, timeout=1)


def test_checks_the_output_of_a_codec():
    class Broken(JsonCodec):
        def encode(self, value):
            return "not json"

    with pytest.raises(ValueError, match="codec wrote no valid JSON"):
        FakeClient(codec=Broken()).enqueue("a", NewTask(1))


def test_a_mistake_in_a_handler_shows_before_the_first_task():
    class Local: ...

    def bare(order: Order): ...

    def hidden(task: Task[Local]): ...

    def start(handler):
        other = Worker("a", client=FakeClient())
        other.default_handler(handler)
        other.start()

    for handler, message in (
        (bare, "YourPayload"),
        (hidden, "Local"),
        (lambda: 1, "one argument"),
        (lambda task: (yield), "generator"),
    ):
        with pytest.raises(TypeError, match=message):
            start(handler)
    with pytest.raises(TypeError, match="Name the type"):
        worker.handler(charge)
    with pytest.raises(ValueError, match="already has a handler"):
        worker.handler("plain")(charge)


def count(task: Task[int]):
    for done in range(task.payload):
        task.progress(done / 2)
        task.raise_if_cancelled()
    return task.attempt


async def count_async(task: Task[int]):
    for done in range(task.payload):
        task.progress(done / 2)
        await asyncio.sleep(0)
    return task.attempt


@pytest.mark.parametrize("handler", [count, count_async])
@pytest.mark.parametrize(
    ("options", "expected"),
    [
        ({"attempt": 7}, (7, False, [0, 0.5, 1])),
        ({"cancel_at_progress": 2}, (None, True, [0, 0.5])),
        ({"cancel_after": 0}, (None, True, [0])),
    ],
)
def test_sets_the_attempt_cancels_and_shows_progress(handler, options, expected):
    for run in (
        FakeClient().run(handler, NewTask(3), **options),
        asyncio.run(AsyncFakeClient().run(handler, NewTask(3), **options)),
    ):
        assert (run.result, run.cancelled, run.progress) == expected


def test_cancels_a_handler_that_waits():
    assert FakeClient().run(lambda task: task.sleep(600), NewTask(0), cancel_after=0.01).cancelled


def test_refuses_what_it_cannot_do():
    with pytest.raises(NotImplementedError, match="GET /v1/queues"):
        FakeClient().request("GET", "/v1/queues")
    with pytest.raises(RuntimeError, match="no outbox"):
        FakeClient().outbox_rows()
    with pytest.raises(ValueError, match="attempts"):
        FakeClient().run(count, NewTask(0), attempts=2)


def test_caps_the_delay_of_a_debounced_task():
    fake = FakeClient()
    for delay in (3600, 1):
        fake.enqueue(
            "q", NewTask(1, dedup_key="k", dedup_mode="debounce", delay=delay, max_delay=60)
        )
    delays = [task.scheduled_at - task.enqueued_at for task in fake.enqueued("q")]
    assert [round(delay / timedelta(seconds=1)) for delay in delays] == [60, 1]


def test_accepts_settings_that_have_no_effect_in_it():
    settings = {
        "maxAttempts": 3,
        "breaker": {"errorTypes": ["ConnectError"]},
        "limits": {"maxLive": 1},
        "lookahead": 2,
    }
    declarations = Declarations(queues={"q": settings})
    declaring = Worker("q", client=FakeClient(), declare=declarations)
    declaring.default_handler(lambda task: task.max_attempts)
    fake = FakeClient(declaring)
    fake.declare(declarations)
    fake.put_queue("q", settings)
    assert fake.enqueue_and_wait("q", NewTask(1), int, timeout=1) == 3


def test_a_follow_up_in_the_same_queue_has_the_limit_key_of_its_origin():
    def split(task):
        task.follow_up(NewTask(1))
        task.follow_up(NewTask(2, limit_key="bob"))
        task.follow_up(NewTask(3), queue="other")

    run = FakeClient().run(split, NewTask(0, limit_key="ann"))
    assert [task.limit_key for task in run.follow_ups()] == ["ann", "bob", None]


def test_warns_once_for_each_task_whose_progress_is_dropped(caplog):
    def report(task: Task[int]):
        for size in range(9_000, 9_100):
            task.progress("x" * size)
        task.progress(object())
        task.progress(100)

    for number in range(2):
        assert FakeClient().run(report, NewTask(number)).progress == [100]
    assert sum("progress value" in line for line in caplog.messages) == 2


@pytest.mark.parametrize(("queue", "error"), [(None, TypeError), ("", ValueError)])
def test_refuses_a_worker_without_a_queue(queue, error):
    with pytest.raises(error, match="queue"):
        Worker(queue)
