"""Follows the calls that an async handler hands to threads, which a cancellation cannot end."""

import asyncio
from collections.abc import Callable
from concurrent.futures import Executor, Future, ThreadPoolExecutor
from contextlib import suppress
from contextvars import ContextVar

from .django_connections import SharedThreads

_current: ContextVar[ThreadCalls | None] = ContextVar("spool_thread_calls", default=None)
_observers: dict[asyncio.AbstractEventLoop, _Observer] = {}


class ThreadCalls:
    """Covers the asyncio task that creates it, and the subtasks of that task."""

    def __init__(self) -> None:
        self._running: dict[Future[None], asyncio.Future[object]] = {}
        self.django = SharedThreads()
        _current.set(self)
        loop = asyncio.get_running_loop()
        self._observer = _observers.get(loop) or _Observer(loop)
        self._observer.users += 1

    def close(self) -> None:
        self.django.ended = True
        self._observer.users -= 1
        if not self._observer.users:
            self._observer.remove()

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


class _Observer:
    """Stands in for the `run_in_executor` of a loop while handlers run on that loop.

    asyncio has no hook for this, and a new default executor would replace the application's.
    """

    def __init__(self, loop: asyncio.AbstractEventLoop) -> None:
        self.users = 0
        self._loop = loop
        self._original = loop.run_in_executor
        # A loop that is written in C may have no attributes of its own.
        self._attributes: dict[str, object] = getattr(loop, "__dict__", {})
        self._was_replaced = "run_in_executor" in self._attributes
        self._attributes["run_in_executor"] = _observers[loop] = self

    def remove(self) -> None:
        del _observers[self._loop]
        # A wrapper that the application has added meanwhile must stay.
        if self._attributes.get("run_in_executor") is not self:
            return
        if self._was_replaced:
            self._attributes["run_in_executor"] = self._original
        else:
            del self._attributes["run_in_executor"]

    def __call__(
        self, executor: Executor | None, func: Callable[[], object], *args: object
    ) -> asyncio.Future[object]:
        calls = _current.get()
        # Other pools, and even a subclass of this one, pickle the function.
        if calls is None or not (executor is None or type(executor) is ThreadPoolExecutor):
            return self._original(executor, func, *args)  # type: ignore[arg-type]
        call: Future[None] = Future()

        def run() -> object:
            if not call.set_running_or_notify_cancel():
                return None
            try:
                calls.django.before_call(executor)
                return func(*args)
            finally:
                calls.django.after_call()
                call.set_result(None)

        awaited = self._original(executor, run)
        calls.add(call, awaited)
        return awaited
