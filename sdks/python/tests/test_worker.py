"""What is particular to Python. The conformance suite checks the rules of the protocol."""

import asyncio
import json
import logging
import os
import subprocess
import sys
import threading
import time
from concurrent.futures import ThreadPoolExecutor
from contextvars import ContextVar

import httpx
import pytest
from opentelemetry.sdk.trace import TracerProvider
from opentelemetry.trace import get_current_span

from spool import Client, EndedJoin, JsonCodec, NewTask, Task, TaskFailedError, Worker
from spool._json import Fields
from spool._runtime.lease import Lease


def until(condition):
    deadline = time.monotonic() + 30
    while not condition():
        assert time.monotonic() < deadline
        time.sleep(0.01)


@pytest.fixture
def worker(client, queue):
    worker = Worker(queue, client=client)
    yield worker
    worker.stop(0)


@pytest.fixture
def result_of(client, queue):
    return lambda payload=None, **options: client.enqueue_and_wait(
        queue, NewTask(payload, **options), timeout=30
    )


@pytest.fixture(params=["plain", "async", "wrapped"])
def handle(request, worker):
    def register(function):
        async def as_async(task):
            await asyncio.sleep(0)
            return function(task)

        kinds = {"plain": function, "async": as_async, "wrapped": lambda task: as_async(task)}
        worker.default_handler(kinds[request.param])
        worker.start()

    return register


def test_async_handlers_share_the_loop_of_each_lifespan(worker, result_of):
    @worker.handler(None)
    async def loop_id(task):
        return id(asyncio.get_running_loop())

    async def lifespan():
        async with worker:
            assert await asyncio.to_thread(result_of) == id(asyncio.get_running_loop())

    asyncio.run(lifespan())
    asyncio.run(lifespan())


def test_any_exception_fails_only_its_task(handle, result_of):
    errors = [SystemExit(1), asyncio.CancelledError(), KeyboardInterrupt(), OSError("\udc80\0")]

    @handle
    def fail(task):
        raise errors[task.payload]

    for index, error in enumerate(errors):
        with pytest.raises(TaskFailedError) as caught:
            result_of(index)
        assert caught.value.error_type == type(error).__name__


def test_a_trace_reaches_its_handler_and_no_other(handle, result_of):
    tracer = TracerProvider().get_tracer("test")
    handle(lambda task: tracer.start_span("handle").get_span_context().trace_id)
    with tracer.start_as_current_span("enqueue") as span:
        assert result_of() == span.get_span_context().trace_id
    assert result_of() != span.get_span_context().trace_id


def test_a_handler_can_stop_its_worker(handle, worker, result_of):
    handle(lambda task: worker.stop(60))
    assert result_of() is False
    assert worker.stop()


def test_a_join_counts_a_payload_that_does_not_fit(worker, client, queue, rest):
    joins = []

    @worker.default_handler
    def record(task: Task[int]):
        joins.append(task.join)

    join = client.enqueue_join(
        queue, [NewTask(1), NewTask("x", max_attempts=5)], NewTask(2), name="n", wait_for_dead=False
    )
    worker.start()
    until(lambda: len(joins) == 2)
    assert joins == [None, EndedJoin(id=join.id, name="n", completed=1, dead=1, removed=0)]
    dead = rest.get(f"tasks/{join.tasks[1].id}").json()
    assert (dead["attempt"], dead["error"]["type"]) == (1, "INVALID_PAYLOAD")


def test_a_codec_covers_payload_and_result(access, queue, rest):
    class Reversed(JsonCodec):
        def encode(self, value):
            return json.dumps(super().encode(value)[::-1])

        def decode(self, text, annotation):
            return super().decode(json.loads(text)[::-1], annotation)

    client = Client(**access, codec=Reversed())
    worker = Worker(queue, client=client)
    worker.default_handler(lambda task: task.payload + 1)
    task = client.enqueue(queue, NewTask(12))
    with worker:
        assert client.wait_for(task.id, int, timeout=30) == 13
    assert rest.get(f"tasks/{task.id}").json()["result"] == "31"


def test_a_task_that_expires_behind_a_blocked_loop_does_not_start(worker, client, queue):
    started = []

    @worker.default_handler
    async def block(task):
        started.append(task.payload)
        late = client.enqueue(queue, NewTask("late", ttl=0.3))
        time.sleep(0.4)  # noqa: ASYNC251
        return late.id

    worker.start()
    late = client.enqueue_and_wait(queue, NewTask("first"), str, timeout=30)
    with pytest.raises(TaskFailedError, match="xpired"):
        client.wait_for(late, timeout=30)
    assert started == ["first"]


@pytest.mark.parametrize("cause", ["lost lease", "stop"])
def test_a_cancelled_handler_lasts_as_long_as_its_threads(client, queue, rest, cause):
    worker = Worker(queue, client=client, keepalive_timeout=1)
    events, gate, pool = [], threading.Event(), ThreadPoolExecutor(1)

    def block():
        events.append("began")
        gate.wait(30)
        events.append("ended")

    @worker.default_handler
    async def hand_over(task):
        if events:
            return events.append("next")
        try:
            if cause == "stop":
                # The second call never gets a thread.
                loop = asyncio.get_running_loop()
                await asyncio.gather(*(loop.run_in_executor(pool, block) for _ in range(2)))
            else:
                await asyncio.wait_for(asyncio.to_thread(block), 60)
        finally:
            events.append("cancelled")
            threading.Timer(0.3, gate.set).start()

    first, _ = (client.enqueue(queue, NewTask(n, thread_id=queue)) for n in range(2))
    with pool, worker:
        until(lambda: events)
        if cause == "stop":
            assert worker.stop(0)
            events.append("next")
        else:
            rest.post("tasks/delete", json={"ids": [first.id]}).raise_for_status()
        until(lambda: "next" in events)
    assert events == ["began", "cancelled", "ended", "next"]


def test_a_stop_completes_only_what_is_finished(client, queue, worker, rest):
    started, cancelled = threading.Semaphore(0), threading.Event()
    pool = ThreadPoolExecutor()

    @worker.handler("polls")
    def polls(task):
        started.release()
        until(lambda: task.cancelled)
        return task.payload

    @worker.handler("swallows")
    async def swallows(task):
        started.release()
        try:
            await asyncio.sleep(90)
        except asyncio.CancelledError:
            return task.payload

    @worker.handler("calls back")
    def calls_back(task):
        task.on_cancel(cancelled.set)
        started.release()
        cancelled.wait(30)

    @worker.handler("never looks")
    def never_looks(task):
        started.release()
        cancelled.wait(30)

    @worker.handler("returns a future")
    async def returns_a_future(task):
        started.release()
        return pool.submit(cancelled.wait, 30)

    ends = {
        ("returns a future", None): ("COMPLETED", 1),
        ("polls", None): ("ENQUEUED", 0),
        ("polls", False): ("ENQUEUED", 0),
        ("swallows", None): ("ENQUEUED", 0),
        ("swallows", "12 of 100"): ("ENQUEUED", 0),
        ("calls back", None): ("ENQUEUED", 0),
        ("never looks", None): ("COMPLETED", 1),
    }
    ids = [client.enqueue(queue, NewTask(result, type=kind)).id for kind, result in ends]
    worker.start()
    assert all(started.acquire(timeout=30) for _ in ends)
    assert worker.stop(0)
    tasks = [rest.get(f"tasks/{task_id}").json() for task_id in ids]
    assert [(task["state"], task["attempt"]) for task in tasks] == list(ends.values())


def test_a_missing_queue_is_named_and_a_stuck_log_holds_up_nothing(client, queue, caplog):
    gate = threading.Event()
    worker = Worker(f"{queue}-later", client=client)
    worker.default_handler(lambda task: 1)

    def stuck(record):
        return gate.wait()

    logging.getLogger("spool").addFilter(stuck)
    with worker:
        try:
            until(lambda: worker.problem)
            assert worker.problem.code == "queue_not_found"
            client.put_queue(f"{queue}-later")
            assert client.enqueue_and_wait(f"{queue}-later", NewTask(0), timeout=30) == 1
            assert worker.problem is None
        finally:
            gate.set()
            logging.getLogger("spool").removeFilter(stuck)
    assert "queue_not_found" in caplog.text


SHOP = """
import multiprocessing, os, time, spool

worker = spool.Worker(os.environ["QUEUE"], stop_timeout=600)
worker.handler("sleep")(lambda task: print("started", flush=True) or task.sleep(600))

@worker.handler("fork")
def fork(task):
    context = multiprocessing.get_context("fork")
    ready = context.Event()
    child = context.Process(target=lambda: [ready.set() or time.sleep(0.01) for _ in range(999)])
    child.start()
    ready.wait()
    child.terminate()
    child.join()
    return child.exitcode
"""


def test_the_command(tmp_path, access, client, queue, rest, result_of):
    (tmp_path / "shop.py").write_text(SHOP)
    variables = {"SPOOL_URL": access["url"], "SPOOL_API_KEY": access["api_key"], "QUEUE": queue}

    def start(target, **changes):
        return subprocess.Popen(
            [sys.executable, "-m", "spool", target],
            cwd=tmp_path,
            env=os.environ | variables | changes,
            stdout=subprocess.PIPE,
            stderr=subprocess.STDOUT,
            text=True,
        )

    for target, message in (
        ("shp:worker", "no module shp"),
        ("shop:fork", "no Worker named fork"),
        ("shop:worker", "Set SPOOL_API_KEY"),
    ):
        assert message in start(target, SPOOL_API_KEY="").communicate()[0]
    with start("shop:worker") as process:
        try:
            assert result_of(type="fork") == -15
            task = client.enqueue(queue, NewTask(0, type="sleep"))
            for awaited in ("started\n", "is stopping"):
                assert any(awaited in line for line in process.stdout)
                process.terminate()
            assert process.wait(30) == 0
        finally:
            process.kill()
    assert rest.get(f"tasks/{task.id}").json()["attempt"] == 0


def test_handlers_that_all_hang_are_a_problem_until_one_returns(client, queue):
    client.put_queue(queue, {"maxAttempts": 1, "maxRunMs": 1000})
    worker = Worker(queue, client=client, concurrency=2)
    may_end = threading.Semaphore(0)
    worker.default_handler(lambda task: may_end.acquire(timeout=60))
    client.enqueue_batch(queue, [NewTask(1), NewTask(2)])
    with worker:
        until(lambda: worker.problem)
        assert worker.problem.code == "handlers_stuck"
        may_end.release()
        until(lambda: worker.problem is None)
        may_end.release()


def test_workers_share_the_id_of_their_process_except_on_one_queue(client, queue, rest):
    other = f"{queue}-other"
    client.put_queue(other, {})

    def start(name, type):
        worker = Worker(name, client=client)
        worker.handler(type)(lambda task: rest.get(f"tasks/{task.id}").json()["lease"]["workerId"])
        return worker

    def id_of(name, type):
        return client.enqueue_and_wait(name, NewTask(None, type=type), timeout=30)

    with start(queue, "a"), start(queue, "b"), start(other, "a"):
        first = id_of(queue, "a")
        assert (id_of(queue, "b"), id_of(other, "a")) == (f"{first}-2", first)
    with start(queue, "c"):
        assert id_of(queue, "c") == first


def test_a_forked_process_has_its_own_worker_id():
    program = """
import os
from spool._runtime.worker_ids import take
print(take("a"), flush=True)
print(take("b")) if os.fork() == 0 else os.wait()
"""
    printed = subprocess.check_output([sys.executable, "-c", program], text=True)
    assert len(set(printed.split())) == 2


@pytest.mark.parametrize(("limit", "stop"), [(600, 597), (5, 4)])
def test_a_handler_stops_at_most_three_seconds_before_max_run(limit, stop):
    now = time.monotonic()
    terms = {"leaseMs": limit * 1000, "maxLeaseMs": limit * 1000, "keepaliveTimeoutMs": 3_600_000}
    lease = Lease(Fields({"id": "1", "leaseToken": "1"}), Fields(terms), now)
    assert (lease.is_ending(now + stop - 0.1), lease.is_ending(now + stop + 0.5)) == (False, True)


def test_a_worker_leaves_the_span_in_which_it_starts(worker, result_of, monkeypatch):
    tenant, in_span = ContextVar("tenant"), []
    send = httpx.AsyncHTTPTransport.handle_async_request

    def observed(transport, request):
        in_span.append(get_current_span().get_span_context().is_valid)
        return send(transport, request)

    @worker.default_handler
    def look(task):
        return [tenant.get(), get_current_span().get_span_context().is_valid]

    monkeypatch.setattr(httpx.AsyncHTTPTransport, "handle_async_request", observed)
    tenant.set("ann")
    with TracerProvider().get_tracer("test").start_as_current_span("start") as span:
        worker.start()
        assert get_current_span() is span
    assert result_of() == ["ann", False]
    assert set(in_span) == {False}
