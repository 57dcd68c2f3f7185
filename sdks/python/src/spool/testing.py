"""Clients for tests without a server, and a fixture for tests with one.

A fake records enqueues, and runs a handler when you ask for it. Tasks pass the same checks and
codec as with a real client. A fake does not order, delay, retry or deduplicate tasks. But after
a `PauseLimitKeyError`, a wait runs a task of that limit key only when the pause has ended.

A fake supports every method of the client except `request`. It does not check the settings of
queues and schedules.
"""

from collections.abc import Callable
from typing import Unpack

from ._client import AsyncClient, BaseClient, Client
from ._codec import Codec, JsonCodec
from ._new_task import NewTask
from ._producer import Producer
from ._schedule import Schedule
from ._task import Task, TaskView
from ._testing.memory import Memory
from ._testing.real import RealSpool
from ._testing.runner import Run, Runner, RunOptions
from ._transport import run_blocking
from ._worker import Worker
from .outbox import OutboxRows

__all__ = ["AsyncFakeClient", "FakeClient", "RealSpool", "Run"]


class _Fake(BaseClient):
    def __init__(
        self, *workers: Worker, codec: Codec | None = None, outbox: OutboxRows | None = None
    ) -> None:
        """Waiting for a task runs it once, with the handler that one of the workers has for it."""
        codec = codec or JsonCodec()
        self._endpoint = None
        self._memory = Memory()
        self._outbox = outbox
        self._runner = Runner(self._memory, workers, codec, blocking=isinstance(self, Client))
        self._producer = Producer(self._runner, codec)

    def enqueued[T = object](
        self, queue: str, payload_type: type[T] | None = None
    ) -> list[TaskView[T]]:
        """The tasks of a queue, in order. The final task of a join follows its batch."""
        return [
            TaskView(entry.task, self._producer.codec, payload_type or object)
            for entry in list(self._memory.entries.values())
            if entry.task.get("queue", str) == queue
        ]

    def clear(self) -> None:
        """Forgets the enqueued tasks, and the pauses of their limit keys."""
        self._memory.entries.clear()
        self._memory.pauses.clear()

    def outbox_rows[T = object](self, payload_type: type[T] | None = None) -> list[TaskView[T]]:
        """The tasks that wait in the outbox, in order."""
        return [
            TaskView(
                self._memory.as_dequeued(queue, task), self._producer.codec, payload_type or object
            )
            for _, queue, task in self._rows()._read()
        ]

    def relay(self) -> None:
        """Moves the rows of the outbox into the fake's queues."""
        self._rows()._relay(self._memory.store)

    def _rows(self) -> OutboxRows:
        if self._outbox is None:
            raise RuntimeError("The fake has no outbox. Create it with outbox=writer.rows(...).")
        return self._outbox


class FakeClient(_Fake, Client):
    """Stands in for a `Client`."""

    def run[T](
        self,
        handler: Worker | Callable[[Task[T]], object],
        task: NewTask | Schedule | TaskView[object],
        **options: Unpack[RunOptions],
    ) -> Run:
        """Calls a plain or async handler, or the one that a worker has for the task's type.

        The task can also be a schedule, or come from `enqueued`, `outbox_rows` or `follow_ups`.
        Raises what the handler raises, except the `CancelledError` of a cancellation.

        With a worker, the run includes its middleware. If the task comes from `enqueued`,
        `get_task` then shows the outcome. The call runs a task at once, even if its limit key is
        paused.

        Args:
            attempt: The number of the attempt. The default is 1.
            due_at: When the schedule was due. The default is now.
            cancel_after: Cancels the handler after this duration, or with 0 as it begins.
            cancel_at_progress: Cancels the handler when it has reported progress this often.
        """
        return run_blocking(self._runner.run(handler, task, options))


class AsyncFakeClient(_Fake, AsyncClient):
    """Stands in for an `AsyncClient`."""

    async def run[T](
        self,
        handler: Worker | Callable[[Task[T]], object],
        task: NewTask | Schedule | TaskView[object],
        **options: Unpack[RunOptions],
    ) -> Run:
        """Like `FakeClient.run`. An async handler runs on the current event loop."""
        return await self._runner.run(handler, task, options)
