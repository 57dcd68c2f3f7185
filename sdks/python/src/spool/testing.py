"""Clients for tests without a server.

A fake records enqueues, and runs a handler when you ask for it. Tasks pass the same checks and
codec as with a real client. A fake does not order, delay, retry or deduplicate tasks.
"""

import asyncio
import itertools
from collections.abc import Callable, Sequence
from datetime import datetime, timedelta, timezone

from ._client import AsyncClient, BaseClient, Client
from ._codec import Codec, JsonCodec
from ._endpoint import Call
from ._errors import SpoolError
from ._json import Fields, parse, write
from ._new_task import NewTask, encode_task
from ._producer import Producer
from ._runtime.attempt import Attempt
from ._runtime.ending import Ending
from ._runtime.routes import Route
from ._task import Task, TaskView
from ._transport import run_blocking
from ._types import T
from ._worker import Worker

__all__ = ["AsyncFakeClient", "FakeClient", "Run"]


class Run:
    """What one call of a handler did. Only the library creates instances.

    Attributes:
        result: What the handler returned, or None if a worker would drop that value.
        logs: The lines that the handler added to the log of the task.
    """

    def __init__(
        self, result: object, logs: list[str], follow_ups: list[Fields], codec: Codec
    ) -> None:
        self.result = result
        self.logs = logs
        self._follow_ups = follow_ups
        self._codec = codec

    def follow_ups(self, payload_type: type[T] | None = None) -> list[TaskView[T]]:
        """The follow-ups that Spool would enqueue."""
        return [TaskView(task, self._codec, payload_type or object) for task in self._follow_ups]


class _Memory:
    """A transport that answers the calls of a producer itself."""

    def __init__(self, workers: Sequence[Worker], codec: Codec, blocking: bool) -> None:
        self.tasks: dict[str, Fields] = {}
        self._workers = workers
        self._codec = codec
        self._blocking = blocking
        self._ids = itertools.count(1)

    async def send(self, call: Call[T], timeout: float) -> T:
        response: object
        match call.path.partition("?")[0].split("/"):
            case ["queues", queue]:
                response = {"name": queue}
            case ["queues", queue, "tasks"]:
                response = self._store(queue, call.body)
            case ["queues", queue, "tasks", "batch"]:
                body = Fields(call.body)
                tasks = [self._store(queue, task) for task in body.get("tasks", list)]
                final = body.child("join").find("task", dict)
                response = {"tasks": tasks, "join": final and self._store(queue, final)}
            case ["tasks", task_id] if task_id in self.tasks:
                response = await self._ended(self.tasks[task_id])
            case _:
                raise SpoolError("task_not_found", "The fake has no such task.", status=404)
        return call.read(Fields(response))

    async def sleep(self, seconds: float) -> None:
        """No call is repeated."""

    async def close(self) -> None:
        """There are no connections."""

    async def run(self, handler: Worker | Callable[[Task[T]], object], task: NewTask) -> Run:
        queue = handler._settings.queue if isinstance(handler, Worker) else "test"
        fields = self._as_dequeued(queue, encode_task(task, self._codec))
        route = _route_of(fields, [handler]) if isinstance(handler, Worker) else Route(handler)
        attempt = Attempt(fields, route, self._codec)
        ending = await self._call(attempt)
        if ending.raised is not None:
            raise ending.raised
        follow_ups = Fields(ending.item).find("followUps", list) or []
        return Run(
            ending.returned,
            [line["message"] for line in attempt.lines],
            [self._as_dequeued(queue, follow_up) for follow_up in follow_ups],
            self._codec,
        )

    async def _call(self, attempt: Attempt) -> Ending:
        # A plain handler stays on the thread of a plain test, and so in the test's transaction.
        if self._blocking:
            return attempt.run(asyncio.run)
        if attempt.route.is_async:
            return await attempt.run_async()
        loop = asyncio.get_running_loop()
        return await asyncio.to_thread(
            attempt.run, lambda rest: asyncio.run_coroutine_threadsafe(rest, loop).result()
        )

    async def _ended(self, task: Fields) -> dict[str, object]:
        if "state" not in task:
            ending = await self._call(Attempt(task, _route_of(task, self._workers), self._codec))
            task.members.update(ending.item, state="DEAD" if ending.failed else "COMPLETED")
        return task.members

    def _store(self, queue: str, given: object) -> dict[str, object]:
        task = self._as_dequeued(queue, given)
        self.tasks[task.get("id", str)] = task
        return task.members

    def _as_dequeued(self, queue: str, given: object) -> Fields:
        task = Fields(parse(write(given)))
        task_id = str(next(self._ids))
        now = datetime.now(timezone.utc)
        due = now + timedelta(seconds=task.seconds("delayMs", 0))
        task.members = {
            "id": task_id,
            "leaseToken": task_id,
            "queue": queue,
            "attempt": 1,
            "maxAttempts": 5,
            "enqueuedAt": now.isoformat(),
            "scheduledAt": due.isoformat(),
            **task.members,
        }
        if ttl := timedelta(seconds=task.seconds("ttlMs", 0)):
            task.members["expiresAt"] = (task.time("scheduledAt") + ttl).isoformat()
        return task


def _route_of(task: Fields, workers: Sequence[Worker]) -> Route:
    queue, kind = task.get("queue", str), task.find("type", str)
    for worker in workers:
        if worker._settings.queue == queue and (route := worker._settings.routes.find(kind)):
            return route
    raise LookupError(f"The fake has no worker with a handler for the type {kind!r} in {queue}.")


class _Fake(BaseClient):
    def __init__(self, *workers: Worker, codec: Codec | None = None) -> None:
        """Waiting for a task runs it once, with the handler that one of the workers has for it."""
        codec = codec or JsonCodec()
        self._endpoint = None
        self._memory = _Memory(workers, codec, blocking=isinstance(self, Client))
        self._producer = Producer(self._memory, codec)

    def enqueued(self, queue: str, payload_type: type[T] | None = None) -> list[TaskView[T]]:
        """The tasks of a queue, in order. The final task of a join follows its batch."""
        return [
            TaskView(task, self._producer.codec, payload_type or object)
            for task in list(self._memory.tasks.values())
            if task.get("queue", str) == queue
        ]

    def clear(self) -> None:
        """Forgets the enqueued tasks."""
        self._memory.tasks.clear()


class FakeClient(_Fake, Client):
    """Stands in for a `Client`."""

    def run(self, handler: Worker | Callable[[Task[T]], object], task: NewTask) -> Run:
        """Calls a plain or async handler, or the one that a worker has for the task's type.

        Raises what the handler raises.
        """
        return run_blocking(self._memory.run(handler, task))


class AsyncFakeClient(_Fake, AsyncClient):
    """Stands in for an `AsyncClient`."""

    async def run(self, handler: Worker | Callable[[Task[T]], object], task: NewTask) -> Run:
        """Like `FakeClient.run`. An async handler runs on the current event loop."""
        return await self._memory.run(handler, task)
