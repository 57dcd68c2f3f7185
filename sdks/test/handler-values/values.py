"""The handlers of table.ts for Python."""

# The rows return `map` objects on purpose.
# ruff: noqa: C417

import asyncio
import functools
import logging
import os
from collections import Counter
from collections.abc import AsyncIterator, Callable, Generator, Iterator
from concurrent.futures import Future, ThreadPoolExecutor
from typing import NoReturn, TypeVar

import httpx

from spool import NonRetryableError, Task, Worker

T = TypeVar("T")
Handler = Callable[[Task[object]], object]

logging.basicConfig(level=logging.WARNING, format="WARNING %(message)s")
counts: Counter[str | None] = Counter()
pool = ThreadPoolExecutor()
partner = httpx.Client(base_url=os.environ["PARTNER_URL"], timeout=None)


def show(line: str) -> None:
    """One write on the log's stream keeps the lines of several threads apart."""
    os.write(2, f"{line}\n".encode())


def work(task: Task[object], value: T) -> T:
    counts[task.type] += 1
    show(f"WORK {task.type} {counts[task.type]}")
    return value


def fail(task: Task[object], kind: type[Exception] = ValueError) -> NoReturn:
    raise work(task, kind("Declined."))


def started(task: Task[object]) -> Future[object]:
    return pool.submit(work, task, 7)


def failed(task: Task[object]) -> Future[object]:
    return pool.submit(fail, task)


async def call(task: Task[object]) -> int:
    return work(task, 7)


async def failing_call(task: Task[object]) -> int:
    fail(task)


async def asyncio_task(task: Task[object]) -> object:
    return asyncio.create_task(call(task))


def steps(task: Task[object]) -> Iterator[int]:
    yield work(task, 1)
    yield work(task, 2)


async def async_steps(task: Task[object]) -> AsyncIterator[int]:
    yield work(task, 1)


def decorated(handler: Handler) -> Handler:
    """Hides a generator function, whose registration would raise."""
    return functools.wraps(handler)(lambda task: handler(task))


def download(task: Task[object], rows: int) -> Iterator[int]:
    request = partner.build_request("GET", f"/{task.type}/{task.attempt}/{rows}")
    response = work(task, partner.send(request, stream=True))
    return map(lambda line: work(task, int(line)), response.iter_lines())


def closed_file(task: Task[object]) -> object:
    with open(__file__) as file:
        return map(lambda line: work(task, line), file)


def cycle(task: Task[object]) -> object:
    items: list[object] = []
    items.append(items)
    return work(task, items)


class Pages:
    def __init__(self, task: Task[object]) -> None:
        self.task = task

    def __iter__(self) -> "Pages":
        return self

    def __next__(self) -> int:
        raise work(self.task, StopIteration())


class Query:
    def __init__(self, task: Task[object]) -> None:
        self.task = task

    def __await__(self) -> Generator[object, None, int]:
        return call(self.task).__await__()


rows: dict[str, Handler] = {
    "nothing": lambda task: work(task, None),
    "data": lambda task: work(task, {"id": 7, "tags": ["a"]}),
    "false": lambda task: work(task, False),
    "set": lambda task: work(task, {7}),
    "error-as-value": lambda task: work(task, ValueError("Declined.")),
    "response-not-ok": lambda task: work(task, httpx.Response(503)),
    "response-ok": lambda task: work(task, httpx.Response(200)),
    "not-a-number": lambda task: work(task, {"rate": float("nan")}),
    "thrown-error": lambda task: fail(task),
    "non-retryable-error": lambda task: fail(task, NonRetryableError),
    "cycle": cycle,
    "too-large": lambda task: work(task, "x" * 2_000_000),
    "function": lambda task: lambda: work(task, 7),
    "functions-in-list": lambda task: [lambda: work(task, 7)],
    "lazy-stream": lambda task: map(lambda item: work(task, item), [1, 2]),
    "failing-stream": lambda task: map(lambda _: fail(task), [1, 2]),
    "iterator": lambda task: work(task, iter([1, 2])),
    "named-iterator": lambda task: Pages(task),
    "generator": lambda task: steps(task),
    "async-generator": lambda task: async_steps(task),
    "generator-handler": decorated(steps),
    "async-generator-handler": decorated(async_steps),
    "closed-reader": closed_file,
    "stream-cut-half-way": lambda task: download(task, 5),
    "stream-cut-at-start": lambda task: download(task, 0),
    "future": lambda task: pool.submit(work, task, 7),
    "failed-future": lambda task: pool.submit(fail, task),
    "nested-future": lambda task: pool.submit(started, task),
    "asyncio-task": asyncio_task,
    "coroutine": lambda task: call(task),
    "failing-coroutine": lambda task: failing_call(task),
    "awaitable": lambda task: Query(task),
    "awaitables-in-list": lambda task: [Query(task)],
    "futures-in-list": lambda task: [started(task), started(task)],
    "failed-future-in-list": lambda task: [started(task), failed(task)],
    "failed-future-in-list-with-data": lambda task: [7, failed(task)],
    "failed-future-in-map": lambda task: {"mail": failed(task)},
    "failed-future-beside-data": lambda task: {"id": 7, "mail": failed(task)},
}

worker = Worker(os.environ["QUEUE"])
for name, handler in rows.items():
    worker.handler(f"row:{name}")(handler)
show("TYPES " + " ".join(f"row:{name}" for name in rows))
worker.run()
