"""The public worker: its handlers, its start and its stop."""

from __future__ import annotations

import asyncio
import os
import signal
from collections.abc import Callable, Sequence
from concurrent.futures import Future
from contextlib import ExitStack, suppress
from queue import Empty, SimpleQueue
from typing import TYPE_CHECKING, TypeVar

from . import _checks
from ._client import AsyncClient, Client
from ._codec import JsonCodec
from ._errors import SpoolError
from ._runtime.routes import Route, Routes
from ._runtime.session import Session, current_session
from ._runtime.settings import Settings
from ._task import Task
from ._types import Duration

if TYPE_CHECKING:
    from typing_extensions import Self

P = TypeVar("P")
R = TypeVar("R")


class Worker:
    """Runs the tasks of one queue.

    Start it with `spool-worker module:name`, `run()`, `with` or `async with`. Plain handlers run on
    threads. Async handlers run on the event loop of `async with`, or else on one that the workers
    of the process share. Keepalives come from a thread that runs no handler.

    Args:
        queue: The name of the queue.
        client: Gives the address, the key and the codec. Without it, the worker reads SPOOL_URL
            and SPOOL_API_KEY when it starts. With a fake, starting does nothing.
        concurrency: How many handlers may run at once, up to 10,000.
        worker_id: The name that the console shows. By default, that of the process.
        keepalive_timeout: How long a lease lasts without a keepalive. The default is the queue's.
        stop_timeout: How long handlers may go on when the worker stops.
    """

    def __init__(
        self,
        queue: str,
        *,
        client: Client | AsyncClient | None = None,
        concurrency: int = 10,
        worker_id: str | None = None,
        keepalive_timeout: Duration | None = None,
        stop_timeout: Duration = 25,
    ) -> None:
        self._settings = Settings(
            queue=_checks.queue(queue),
            concurrency=_checks.integer("concurrency", concurrency, 1, 10_000),
            worker_id=None if worker_id is None else _checks.label("worker_id", worker_id),
            keepalive_timeout=None
            if keepalive_timeout is None
            else _checks.seconds("keepalive_timeout", keepalive_timeout, 1, _checks.DAY),
            routes=Routes(),
        )
        self._client = client
        self._stop_timeout = _checks.seconds("stop_timeout", stop_timeout)
        self._session: Session | None = None

    def handler(
        self, type: str | None
    ) -> Callable[[Callable[[Task[P]], R]], Callable[[Task[P]], R]]:
        """Decorates the handler of a type, or with None that of the tasks without a type.

        The handler takes a `Task[YourPayload]`, and what it returns becomes the result. Tasks that
        have no handler stay in the queue.
        """
        if callable(type):
            raise TypeError('Name the type of the tasks, as in @worker.handler("send-invoice").')
        if type is not None:
            _checks.label("type", type)

        def register(function: Callable[[Task[P]], R]) -> Callable[[Task[P]], R]:
            self._check_not_running()
            self._settings.routes.add(type, Route(function))
            return function

        return register

    def default_handler(self, function: Callable[[Task[P]], R]) -> Callable[[Task[P]], R]:
        """Decorates the handler of every task that has no other handler."""
        self._check_not_running()
        self._settings.routes.add_default(Route(function))
        return function

    @property
    def problem(self) -> SpoolError | None:
        """Why the worker cannot start tasks, for a health check.

        The code is `handlers_stuck` if all handlers go on although they were cancelled. Otherwise
        the latest request for tasks has failed, and the worker keeps trying.
        """
        return self._session.problem if self._session else None

    def run(self) -> bool:
        """Works until SIGTERM, SIGINT or `stop`, and returns what `stop` does.

        Call it on the main thread. A second signal cancels the handlers at once.
        """
        return run_until_signal([self])

    def start(self) -> None:
        """Starts the worker in the background. Call `stop` before your process exits.

        If Spool is away or refuses the worker, the worker logs the cause and keeps trying.
        """
        self._start(None)

    def stop(self, timeout: Duration | None = None) -> bool:
        """Takes no more tasks, and lets the handlers finish. You can start the worker again.

        After the timeout, it cancels the remaining handlers and waits up to 3 more seconds. The
        task of a handler that then raises is released. The lease of a handler that does not end is
        left to expire. In one of the worker's own handlers, the call returns False at once.

        Returns:
            Whether all handlers have ended and no outcome is still waiting to be reported.
        """
        return self._begin_stop(timeout).result()

    async def stop_async(self, timeout: Duration | None = None) -> bool:
        """Like `stop`, but does not block the event loop. Cancelling it cancels the handlers."""
        try:
            return await asyncio.shield(asyncio.wrap_future(self._begin_stop(timeout)))
        except asyncio.CancelledError:
            self._begin_stop(0)
            raise

    def __enter__(self) -> Self:
        self.start()
        return self

    def __exit__(self, *exception: object) -> None:
        self.stop()

    async def __aenter__(self) -> Self:
        self._start(asyncio.get_running_loop())
        return self

    async def __aexit__(self, *exception: object) -> None:
        await self.stop_async()

    def _check_not_running(self) -> None:
        if self._session and self._session.is_running():
            raise RuntimeError(f"The worker of queue {self._settings.queue} is already running.")

    def _start(self, loop: asyncio.AbstractEventLoop | None) -> None:
        self._check_not_running()
        self._settings.routes.check(self._client._producer.codec if self._client else JsonCodec())
        client = self._client or Client()
        if client._endpoint:
            self._session = Session(self._settings, client._endpoint, client._producer.codec, loop)
            self._session.start()

    def _begin_stop(self, timeout: Duration | None) -> Future[bool]:
        seconds = self._stop_timeout if timeout is None else _checks.seconds("timeout", timeout)
        session = self._session
        at_once: Future[bool] = Future()
        if session is None or session.pid != os.getpid():
            at_once.set_result(True)
            return at_once
        session.stop(seconds)
        # A handler would wait for itself.
        at_once.set_result(False)
        return at_once if current_session.get() is session else session.stopped


def run_until_signal(workers: Sequence[Worker]) -> bool:
    """Runs workers until a signal arrives or one of them stops."""
    # Unlike an Event, this queue is safe in a signal handler.
    events: SimpleQueue[object] = SimpleQueue()
    pid = os.getpid()

    def on_signal(number: int, frame: object) -> None:
        if os.getpid() == pid:
            events.put(number)
        else:
            # A process that a handler has forked must still end when it is terminated.
            signal.signal(number, signal.SIG_DFL)
            signal.raise_signal(number)

    with ExitStack() as stack:
        for number in (signal.SIGTERM, signal.SIGINT):
            stack.callback(signal.signal, number, signal.signal(number, on_signal))
        for worker in workers:
            stack.enter_context(worker)
        ends = [worker._session.stopped for worker in workers if worker._session]
        for end in ends:
            end.add_done_callback(events.put)
        signals = 0
        while not all(end.done() for end in ends):
            # A signal that reaches another thread does not end the wait.
            with suppress(Empty):
                signals += isinstance(events.get(timeout=0.2), int)
                for worker in workers:
                    worker._begin_stop(0 if signals > 1 else None)
        return all(end.result() for end in ends)
