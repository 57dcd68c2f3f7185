"""Asks Spool for tasks, and gives back those that the worker will not run or never received."""

import asyncio
import itertools
from collections.abc import Callable, Mapping
from functools import partial
from time import monotonic
from uuid import uuid4

from .._checks import BATCH_ITEMS
from .._endpoint import Call, may_have_taken_effect, pause_after
from .._errors import SpoolError
from .._json import Fields, present
from .._transport import Transport
from . import worker_ids
from .background import Jobs
from .lease import Lease
from .outage_log import OutageLog
from .settings import Settings

MAX_TASKS = 500
CALL_SECONDS = 10
# After an outage, Spool still takes a call for an expired lease.
MAX_OUTAGE_SECONDS = 300
_MAX_PATIENT_CALLS = 8
# Short enough that a dequeue whose response hangs is cancelled before a default lease ends.
_WAIT_SECONDS = 15


class Claims:
    def __init__(
        self,
        transport: Transport,
        settings: Settings,
        jobs: Jobs,
        outages: OutageLog,
        on_lease: Callable[[Lease], None],
    ) -> None:
        self.problem: SpoolError | None = None
        self.stopping = False
        self._transport = transport
        self._settings = settings
        self._jobs = jobs
        self._outages = outages
        self._on_lease = on_lease
        self._requested_timeout = self._latest_timeout = settings.keepalive_timeout or 30
        self.worker_id = settings.worker_id or worker_ids.take(settings.queue)
        self._options = present(
            workerId=self.worker_id,
            keepaliveTimeoutMs=round(self._requested_timeout * 1000),
            types=settings.routes.types(),
        )
        self._occupied: set[Lease] = set()
        self._asked = 0
        self._pauses = 0
        self._freed = asyncio.Event()
        self._unwanted: list[Lease] = []
        self._giving_back: set[asyncio.Task[None]] = set()

    @property
    def is_idle(self) -> bool:
        return not (self._asked or self._unwanted or self._giving_back)

    def occupy_slot(self, lease: Lease) -> None:
        self._occupied.add(lease)

    def free_slot(self, lease: Lease) -> None:
        self._occupied.discard(lease)
        self._freed.set()

    def pause(self, seconds: float) -> None:
        """Asks for no tasks, so that another process gets a task that this one has released."""

        def resume() -> None:
            self._pauses -= 1
            self._freed.set()

        self._pauses += 1
        asyncio.get_running_loop().call_later(seconds, resume)

    async def poll(self) -> None:
        """Keeps one dequeue open for the idle slots."""
        failures = 0
        while not self.stopping:
            if not (count := self._wanted()):
                self._freed.clear()
                await self._freed.wait()
                continue
            # After a failure, a call that does not wait shows at once that Spool is back.
            wait = 0 if self.problem else _WAIT_SECONDS
            body = self._options | {"max": count, "waitMs": wait * 1000}
            try:
                found = await self._send(
                    "dequeue",
                    body,
                    count,
                    wait + CALL_SECONDS,
                    lambda r: bool(r.get("tasks", list)),
                )
                failures = 0
                # A stopping replica responds without waiting.
                pause = 0 if found else 0.1
            except SpoolError as failure:
                self._outages.failed("get tasks", failure)
                self.problem = failure
                failures += 1
                pause = pause_after(failures, failure)
            await asyncio.sleep(pause)

    async def exchange[T](
        self,
        body: Mapping[str, object],
        timeout: float,
        read: Callable[[Fields], T],
        *,
        refill: bool = False,
    ) -> T:
        count = self._wanted() if refill else 0
        if count:
            body = {**body, "dequeue": self._options | {"max": count}}
        return await self._send("exchange", body, count, timeout, read)

    def release(self, lease: Lease) -> None:
        if not self._unwanted:
            asyncio.get_running_loop().call_soon(self._release_unwanted)
        self._unwanted.append(lease)

    def _release_unwanted(self) -> None:
        while batch := self._unwanted[:BATCH_ITEMS]:
            del self._unwanted[:BATCH_ITEMS]
            body = {"items": [lease.item() for lease in batch]}
            read = partial(Fields.children, name="results", count=len(batch))
            self._give_back(Call("tasks/release", body, read))

    def _cancel(self, dequeue_id: str) -> None:
        path = f"queues/{self._settings.queue}/cancel-dequeues"
        body = {"dequeueIds": [dequeue_id]}
        self._give_back(Call(path, body, lambda r: r.get("releasedIds", list)))

    def _wanted(self) -> int:
        free = self._settings.concurrency - len(self._occupied) - self._asked
        return 0 if self.stopping or self._pauses else max(0, min(free, MAX_TASKS))

    async def _send[T](
        self, action: str, body: object, count: int, timeout: float, read: Callable[[Fields], T]
    ) -> T:
        queue, dequeue_id, sent_at = self._settings.queue, str(uuid4()), monotonic()
        headers = {"Spool-Dequeue-Id": dequeue_id}
        if self._settings.keepalive_timeout is None:
            headers["Spool-Keepalive-Timeout"] = "queue"

        def read_all(response: Fields) -> tuple[T, list[Lease]]:
            return read(response), [
                Lease(task, response, sent_at) for task in response.children("tasks")
            ]

        self._asked += count
        try:
            value, leases = await self._transport.send(
                Call(f"queues/{queue}/{action}", body, read_all, headers=headers), timeout
            )
        except (SpoolError, asyncio.CancelledError) as failure:
            if count and (not isinstance(failure, SpoolError) or may_have_taken_effect(failure)):
                self._cancel(dequeue_id)
            raise
        finally:
            self._asked -= count
            self._freed.set()
        if count:
            self.problem = None
            self._outages.succeeded("get tasks")
        for lease in leases:
            self._latest_timeout = lease.timeout
            self.occupy_slot(lease)
            self._on_lease(lease)
        return value

    def _give_back[T](self, call: Call[T]) -> None:
        """Repeats a release or a cancel until the response is Spool's, and not a gateway's."""
        lease_seconds = max(self._requested_timeout, self._latest_timeout)
        # Only the first calls of an outage can have leased tasks, and the others must not pile up.
        is_patient = len(self._giving_back) < _MAX_PATIENT_CALLS
        seconds = lease_seconds + MAX_OUTAGE_SECONDS if is_patient else min(lease_seconds, 120)
        job = self._jobs.spawn(self._repeat(call, seconds))
        self._giving_back.add(job)
        job.add_done_callback(self._giving_back.remove)

    async def _repeat[T](self, call: Call[T], seconds: float) -> None:
        deadline = monotonic() + seconds
        for tries in itertools.count(1):
            try:
                await self._transport.send(call, CALL_SECONDS)
                return
            except SpoolError as failure:
                if not failure.transient or monotonic() >= deadline:
                    return
                await asyncio.sleep(pause_after(tries, failure))
