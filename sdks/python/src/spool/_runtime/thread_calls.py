"""Follows the calls that an async handler hands to threads, which a cancellation cannot end."""

import asyncio
from collections.abc import Callable
from concurrent.futures import Executor, Future, ThreadPoolExecutor
from contextlib import suppress
from contextvars import ContextVar
from weakref import WeakSet

from .django_connections import SharedThreads

_current: ContextVar["ThreadCalls | None"] = ContextVar("spool_thread_calls", default=None)
_observed: WeakSet[asyncio.AbstractEventLoop] = WeakSet()


class ThreadCalls:
    """Covers the asyncio task that creates it, and the subtasks of that task."""

    def __init__(self) -> None:
        self._running: dict[Future[None], asyncio.Future[object]] = {}
        self.django = SharedThreads()
        _current.set(self)
        if (loop := asyncio.get_running_loop()) not in _observed:
            _observed.add(loop)
            _observe(loop)

    def add(self, call: Future[None], awaited: asyncio.Future[object]) -> None:
        self._running[call] = awaited
        call.add_done_callback(self._running.pop)
        # This ends only a call that has not got a thread yet.
        awaited.add_done_callback(lambda _: call.cancel())

    async def wait_for_abandoned(self) -> None:
        """A call that is still awaited belongs to a background task, which may never end."""
        for call, awaited in self._running.copy().items():
            while awaited.cancelled() and not call.done():
                with suppress(asyncio.CancelledError):
                    await asyncio.wrap_future(call)


def _observe(loop: asyncio.AbstractEventLoop) -> None:
    """asyncio has no hook for this, and a new default executor would replace the application's."""
    original = loop.run_in_executor

    def run_in_executor(
        executor: Executor | None, func: Callable[[], object], *args: object
    ) -> asyncio.Future[object]:
        calls = _current.get()
        # Other pools, and even a subclass of this one, pickle the function.
        if calls is None or not (executor is None or type(executor) is ThreadPoolExecutor):
            return original(executor, func, *args)  # type: ignore[arg-type]
        call: Future[None] = Future()

        def run() -> object:
            if not call.set_running_or_notify_cancel():
                return None
            try:
                calls.django.before_call()
                return func(*args)
            finally:
                call.set_result(None)

        awaited = original(executor, run)
        calls.add(call, awaited)
        return awaited

    # A loop that is written in C may have no attributes of its own.
    with suppress(AttributeError):
        loop.__dict__["run_in_executor"] = run_in_executor
