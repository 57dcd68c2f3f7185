"""Tells a handler to stop, from any thread."""

import asyncio
import threading
from collections.abc import Callable, Iterator
from contextlib import contextmanager, suppress

from .background import log, logger


class Cancellation:
    def __init__(self) -> None:
        self.reason: str | None = None
        self.closed = False
        self.noticed = False
        """Whether the handler knows of the cancellation, and may have returned because of it."""
        self.is_handler_open = False
        """At other times, a look at the cancellation is only that of a middleware."""
        self._is_shielded = False
        self._changed = threading.Condition()
        self._callbacks: list[Callable[[], object]] = []
        self._running_callbacks = 0
        self._task: asyncio.Task[object] | None = None

    def cancel(self, reason: str) -> None:
        with self._changed:
            if self.closed or self.reason is not None:
                return
            self.reason = reason
            for callback in self._callbacks:
                self._start(callback)
            self._interrupt()
            self._changed.notify_all()

    def check(self) -> bool:
        cancelled = self.reason is not None
        if cancelled and self.is_handler_open:
            self.noticed = True
        return cancelled

    def raise_if_noticed(self) -> None:
        if self.noticed:
            raise asyncio.CancelledError(self.reason)

    @contextmanager
    def shielded(self) -> Iterator[None]:
        """Marks a wait of the worker, whose CancelledError does not reach the handler's work."""
        self._is_shielded = True
        try:
            yield
        finally:
            self._is_shielded = False

    def add(self, callback: Callable[[], object]) -> None:
        with self._changed:
            if self.reason is None:
                self._callbacks.append(callback)
            elif not self.closed:
                self._start(callback)

    def bind_current_task(self) -> None:
        with self._changed:
            self._task = asyncio.current_task()
            self._interrupt()

    def wait(self, seconds: float) -> None:
        with self._changed:
            self._changed.wait_for(lambda: self.reason, min(seconds, threading.TIMEOUT_MAX))

    def close(self) -> None:
        """The handler has ended, so a later cancellation does not spoil its outcome."""
        with self._changed:
            self.closed = True
            self._callbacks.clear()
            self._task = None

    def wait_for_callbacks(self) -> None:
        """Keeps a late `connection.cancel` away from the next handler on the same thread."""
        with self._changed:
            self._changed.wait_for(lambda: not self._running_callbacks, 1)

    def _interrupt(self) -> None:
        if self._task and self.reason:
            # The application may have closed its loop.
            with suppress(RuntimeError):
                self._task.get_loop().call_soon_threadsafe(self._cancel_task, self._task)

    def _cancel_task(self, task: asyncio.Task[object]) -> None:
        if not self._is_shielded:
            self.noticed = True
        task.cancel(self.reason)

    def _start(self, callback: Callable[[], object]) -> None:
        self.noticed = True
        try:
            threading.Thread(target=self._call, args=[callback], daemon=True).start()
            self._running_callbacks += 1
        except RuntimeError as error:
            log("A callback of on_cancel cannot run: %s", error)

    def _call(self, callback: Callable[[], object]) -> None:
        try:
            callback()
        except Exception:
            logger.exception("A callback of on_cancel failed.")
        finally:
            with self._changed:
                self._running_callbacks -= 1
                self._changed.notify_all()
