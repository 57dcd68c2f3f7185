"""Takes attempts from the lease loop to the threads and the event loop of the handlers."""

import asyncio
import contextvars
import sys
import threading
from collections import deque
from collections.abc import Callable, Coroutine
from functools import partial
from queue import SimpleQueue
from time import monotonic

from . import django_connections
from .attempt import Attempt
from .background import shared_loop
from .ending import Ending
from .key_pauses import KeyPauses
from .lease import Lease

_CLOSE_SECONDS = 1


class _Mailbox:
    """Wakes a loop once for many callbacks. Each wake-up is a system call that gives up the GIL."""

    def __init__(self, loop: asyncio.AbstractEventLoop) -> None:
        self.loop = loop
        self._callbacks: deque[Callable[[], object]] = deque()
        self._woken = False

    def post(self, callback: Callable[[], object]) -> None:
        self._callbacks.append(callback)
        if not self._woken:
            self._woken = True
            self.loop.call_soon_threadsafe(self._drain)

    def _drain(self) -> None:
        self._woken = False
        while self._callbacks:
            self._callbacks.popleft()()


class Handlers:
    """It has no ThreadPoolExecutor, whose threads would let a stuck handler prevent the exit."""

    def __init__(
        self, queue: str, loop: asyncio.AbstractEventLoop | None, pauses: KeyPauses
    ) -> None:
        self._queue = queue
        self._pauses = pauses
        self._to_handlers = _Mailbox(loop or shared_loop("handlers"))
        self._to_leases = _Mailbox(shared_loop("leases"))
        self._work: SimpleQueue[Callable[[], None] | None] = SimpleQueue()
        self._threads = 0
        self._busy = 0
        self._ended_threads = threading.Semaphore(0)
        # An event loop keeps only weak references to its tasks.
        self._tasks: set[asyncio.Task[Ending | None]] = set()

    def start(self, lease: Lease, attempt: Attempt) -> asyncio.Future[Ending | None]:
        """The future ends when the handler has, and with None if the handler was never called."""
        ended: asyncio.Future[Ending | None] = self._to_leases.loop.create_future()
        try:
            if attempt.route.is_async:
                self._to_handlers.post(partial(self._create_task, lease, attempt, ended))
            else:
                self._reserve_thread()
                ended.add_done_callback(self._free_thread)
                context = contextvars.copy_context()
                self._work.put(lambda: context.run(self._run, lease, attempt, ended))
        except RuntimeError as error:
            ended.set_result(Ending.failure(error))
        return ended

    async def close(self) -> None:
        for _ in range(self._threads):
            self._work.put(None)
        if "django.db" in sys.modules:
            # A test database cannot be dropped while a connection to it is open.
            await asyncio.to_thread(self._wait_for_connections, self._threads - self._busy)

    def _wait_for_connections(self, idle_threads: int) -> None:
        deadline = monotonic() + _CLOSE_SECONDS
        django_connections.close_shared(_CLOSE_SECONDS)
        for _ in range(idle_threads):
            self._ended_threads.acquire(timeout=max(0, deadline - monotonic()))

    def _reserve_thread(self) -> None:
        if self._busy == self._threads:
            name = f"spool-{self._queue}-{self._threads}"
            threading.Thread(target=self._serve, name=name, daemon=True).start()
            self._threads += 1
        self._busy += 1

    def _free_thread(self, ended: object) -> None:
        self._busy -= 1

    def _serve(self) -> None:
        while work := self._work.get():
            work()
        django_connections.close()
        self._ended_threads.release()

    def _run(self, lease: Lease, attempt: Attempt, ended: asyncio.Future[Ending | None]) -> None:
        django_connections.refresh()
        ending = None
        try:
            if self._may_start(lease, attempt):
                ending = self._pauses.note(lease, attempt.run(self._on_loop))
        except BaseException as error:
            # A log handler can raise, and the slot must still come back.
            ending = Ending.failure(error)
        if attempt.cancellation.reason:
            attempt.cancellation.wait_for_callbacks()
        django_connections.refresh()
        self._to_leases.post(partial(ended.set_result, ending))

    def _on_loop(self, rest: Coroutine[object, None, Ending]) -> Ending:
        return asyncio.run_coroutine_threadsafe(rest, self._to_handlers.loop).result()

    def _create_task(
        self, lease: Lease, attempt: Attempt, ended: asyncio.Future[Ending | None]
    ) -> None:
        async def run() -> Ending | None:
            if not self._may_start(lease, attempt):
                return None
            return self._pauses.note(lease, await attempt.run_async())

        def finish(task: asyncio.Task[Ending | None]) -> None:
            self._tasks.remove(task)
            try:
                ending = task.result()
            except BaseException as error:
                ending = Ending.failure(error)
            self._to_leases.post(partial(ended.set_result, ending))

        task = asyncio.create_task(run(), name=f"spool-task-{lease.id}")
        self._tasks.add(task)
        task.add_done_callback(finish)

    def _may_start(self, lease: Lease, attempt: Attempt) -> bool:
        """Checked at the last moment, because a blocked event loop can delay a start for long."""
        now = monotonic()
        if attempt.cancellation.reason or now >= lease.expires_at or lease.is_ending(now):
            return False
        lease.is_held_back = self._pauses.holds_back(lease)
        return not lease.is_held_back
