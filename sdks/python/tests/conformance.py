"""The program for sdks/conformance. With the argument `async`, it uses the async API."""

import asyncio
import os
import sys
import time
from collections.abc import Callable, Iterator
from contextlib import contextmanager, suppress
from dataclasses import dataclass
from decimal import Decimal

from spool import (
    AsyncClient,
    Client,
    JsonCodec,
    NewTask,
    NonRetryableError,
    PauseLimitKeyError,
    RetryAfterError,
    SpoolError,
    Task,
    Worker,
)

# ruff: noqa: N815, ASYNC110 - The suite names the fields, and signals through files.

QUEUE = os.environ["SPOOL_QUEUE"]
IS_ASYNC = sys.argv[1:] == ["async"]


@dataclass
class Receipt:
    text: str | None = None
    serial: int | None = None
    amount: Decimal | None = None


@dataclass
class Order(Receipt):
    log: str | None = None
    progress: str | None = None
    sleepMs: int | None = None
    waitFor: str | None = None
    onStop: str | None = None
    ignoreStopUntil: str | None = None
    blockUntil: str | None = None
    crash: bool | None = None
    followUpQueue: str | None = None
    fail: str | None = None
    failUntil: str | None = None
    pauseMs: int | None = None
    retryable: bool | None = None
    retryAfterMs: int | None = None
    returnFunction: bool | None = None
    returnError: bool | None = None


def say(line: str) -> None:
    os.write(1, f"{line}\n".encode())


def is_missing(path: str | None) -> bool:
    return path is not None and not os.path.exists(path)


@contextmanager
def begin(task: Task[Order]) -> Iterator[Order]:
    lease, order = f"{task.id} {task.lease_token}", task.payload
    say(f"start {lease}")
    try:
        task.on_cancel(lambda: say(f"stop {lease}"))
        if order.log is not None:
            task.log(order.log)
        if order.progress is not None:
            task.progress(order.progress)
        yield order
    finally:
        say(f"end {lease}")


def finish(task: Task[Order]) -> Receipt | Callable[[], None] | Exception:
    order = task.payload
    while is_missing(order.blockUntil):
        time.sleep(0.02)
    if order.crash:
        os._exit(1)
    if order.followUpQueue is not None:
        task.follow_up(NewTask(order, type="next"), queue=order.followUpQueue)
    if order.returnError:
        return RuntimeError("Returned.")
    fails = order.fail is not None and (order.failUntil is None or is_missing(order.failUntil))
    if not fails and order.returnFunction:
        return lambda: say(f"called {task.id} {task.lease_token}")
    if not fails:
        return Receipt(order.text, order.serial, order.amount)
    if order.pauseMs is not None:
        raise PauseLimitKeyError(order.fail, order.pauseMs / 1000)
    if order.retryable is False:
        raise NonRetryableError(order.fail)
    if order.retryAfterMs is not None:
        raise RetryAfterError(order.fail, order.retryAfterMs / 1000)
    raise RuntimeError(order.fail)


def obey(task: Task[Order]) -> object:
    with begin(task) as order:
        if order.sleepMs:
            task.sleep(order.sleepMs / 1000)
        try:
            while is_missing(order.waitFor):
                task.sleep(0.02)
        except asyncio.CancelledError:
            if order.onStop is None:
                raise
            if order.onStop == "return":
                return None
        while is_missing(order.ignoreStopUntil):
            time.sleep(0.02)
        return finish(task)


async def obey_async(task: Task[Order]) -> object:
    with begin(task) as order:
        if order.sleepMs:
            await asyncio.sleep(order.sleepMs / 1000)
        try:
            while is_missing(order.waitFor):
                await asyncio.sleep(0.02)
        except asyncio.CancelledError:
            if order.onStop is None:
                raise
            if order.onStop == "return":
                return None
        while is_missing(order.ignoreStopUntil):
            with suppress(asyncio.CancelledError):
                await asyncio.sleep(0.02)
        return finish(task)


def work() -> None:
    worker = Worker(
        QUEUE,
        concurrency=int(os.environ["CONFORMANCE_SLOTS"]),
        stop_timeout=int(os.environ["CONFORMANCE_GRACE_MS"]) / 1000,
    )
    worker.handler("order")(obey_async if IS_ASYNC else obey)
    worker.run()


def produce() -> None:
    client, resolve = (AsyncClient(), asyncio.run) if IS_ASYNC else (Client(), lambda value: value)
    codec = JsonCodec()
    for line in sys.stdin.buffer:
        command, _, rest = line.decode().strip().partition(" ")
        try:
            if command == "wait":
                say(f"result {codec.encode(resolve(client.wait_for(rest, Receipt, timeout=60)))}")
                continue
            task = NewTask(codec.decode(rest, Order), type="order")
            if command == "batch":
                stored = resolve(client.enqueue_batch(QUEUE, [task] * 3))
            else:
                stored = [resolve(client.enqueue(QUEUE, task))]
            say(f"enqueued {' '.join(task.id for task in stored)}")
        except SpoolError as error:
            say(f"error {error.code}")


if __name__ == "__main__":
    {"work": work, "produce": produce}[os.environ["CONFORMANCE_MODE"]]()
