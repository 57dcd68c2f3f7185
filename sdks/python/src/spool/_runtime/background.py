"""The threads that all workers of a process share. A forked child gets its own."""

import asyncio
import logging
import os
import threading
import traceback
from collections.abc import Callable, Coroutine
from concurrent.futures import Future, ThreadPoolExecutor
from contextlib import suppress
from functools import partial
from queue import SimpleQueue
from typing import Literal

from . import django_connections

logger = logging.getLogger("spool")


_loops: dict[tuple[int, str], asyncio.AbstractEventLoop] = {}
_log_queues: dict[int, SimpleQueue[Callable[[], object]]] = {}


class _LastingExecutor(ThreadPoolExecutor):
    """Python closes all pools when the main thread ends, which is before `atexit`.

    A worker then still has to resolve the host name of Spool, and its handlers have to finish.
    """

    def submit[**P, T](self, fn: Callable[P, T], /, *args: P.args, **kwargs: P.kwargs) -> Future[T]:
        try:
            return super().submit(fn, *args, **kwargs)
        except RuntimeError as error:
            # After another error the call is in the pool's queue, and would run twice.
            if "cannot schedule" not in str(error):
                raise
        future: Future[T] = Future()

        def call() -> None:
            if future.set_running_or_notify_cancel():
                try:
                    future.set_result(fn(*args, **kwargs))
                except BaseException as error:
                    future.set_exception(error)

        try:
            threading.Thread(target=call, daemon=True).start()
        except RuntimeError:
            # Python starts no thread late in its exit.
            call()
        return future


def shared_loop(name: Literal["leases", "handlers"]) -> asyncio.AbstractEventLoop:
    key = os.getpid(), name
    if key not in _loops:
        loop = asyncio.new_event_loop()
        loop.set_default_executor(_LastingExecutor(thread_name_prefix=f"spool-{name}"))
        # A lock could be held during a fork, and would then never be released in the child.
        if _loops.setdefault(key, loop) is loop:
            threading.Thread(target=_serve, args=[loop], name=f"spool-{name}", daemon=True).start()
        else:
            loop.close()
    return _loops[key]


def _serve(loop: asyncio.AbstractEventLoop) -> None:
    while True:
        # These leave the loop if a subtask of a handler raises them.
        with suppress(SystemExit, KeyboardInterrupt):
            loop.run_forever()


def on_log_thread(write: Callable[[], object]) -> None:
    """The thread has no event loop, on which Django would refuse the queries of a log handler."""
    new: SimpleQueue[Callable[[], object]] = SimpleQueue()
    writes = _log_queues.setdefault(os.getpid(), new)
    if writes is new:
        threading.Thread(target=_write_log, args=[writes], name="spool-log", daemon=True).start()
    writes.put(write)


def _write_log(writes: SimpleQueue[Callable[[], object]]) -> None:
    while True:
        try:
            writes.get()()
        except BaseException:
            with suppress(OSError, ValueError):
                traceback.print_exc()
        django_connections.close()


def log(message: str, *values: object, level: int = logging.WARNING) -> None:
    """Logs from the lease loop, which a full pipe or a slow log handler must not hold up."""
    on_log_thread(partial(logger.log, level, message, *values))


async def flush_log() -> None:
    written: Future[None] = Future()
    on_log_thread(partial(written.set_result, None))
    await asyncio.wait([asyncio.wrap_future(written)], timeout=1)


class Jobs:
    """The asyncio tasks of a worker.

    A TaskGroup would cancel all of them if one crashes, but the others must still report the
    tasks that the worker holds.
    """

    def __init__(self, on_crash: Callable[[BaseException], None]) -> None:
        self._on_crash = on_crash
        self._tasks: set[asyncio.Task[object]] = set()

    def spawn[T](self, coroutine: Coroutine[object, None, T]) -> asyncio.Task[T]:
        task = asyncio.create_task(coroutine)
        self._tasks.add(task)
        task.add_done_callback(self._forget)
        return task

    async def cancel(self) -> None:
        # A cancelled job can spawn another, and `wait_for` can swallow a cancellation.
        while self._tasks:
            for task in self._tasks:
                task.cancel()
            await asyncio.wait(self._tasks, timeout=0.1)

    def _forget(self, task: asyncio.Task[object]) -> None:
        self._tasks.remove(task)
        if not task.cancelled() and (error := task.exception()):
            self._on_crash(error)
