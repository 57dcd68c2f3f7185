"""Runs handlers for a fake."""

import asyncio
import threading
import time
from collections.abc import Callable, Coroutine, Sequence
from contextvars import copy_context
from datetime import UTC, datetime
from typing import TypedDict

from .. import _checks
from .._codec import Codec
from .._definition import DefinedTask, queue_of
from .._endpoint import Call
from .._json import Fields, Raw
from .._new_task import NewTask, encode_task
from .._runtime.attempt import Attempt
from .._runtime.background import logger
from .._runtime.ending import Ending
from .._runtime.failure_log import log_death, log_failure
from .._runtime.routes import Route
from .._schedule import Schedule
from .._stored_task import read_progress
from .._task import Task, TaskView
from .._types import Duration
from .._worker import Worker
from .memory import Entry, Memory


class RunOptions(TypedDict, total=False):
    attempt: int
    due_at: datetime
    cancel_after: Duration
    cancel_at_progress: int


class _Attempt(Attempt):
    def __init__(self, fields: Fields, route: Route, codec: Codec, options: RunOptions) -> None:
        super().__init__(fields, route, codec)
        self.reported: list[Raw] = []
        self.timer: threading.Timer | None = None
        self._cancel_at_progress = options.get("cancel_at_progress")
        if self._cancel_at_progress is not None:
            _checks.integer("cancel_at_progress", self._cancel_at_progress, 1, 2**31)
        if (after := options.get("cancel_after")) is not None:
            seconds = _checks.seconds("cancel_after", after, 0, _checks.DAY)
            self.timer = threading.Timer(seconds, self._cancel)

    def report_progress(self, value: Raw) -> None:
        super().report_progress(value)
        self.reported.append(value)
        if len(self.reported) == self._cancel_at_progress:
            self._cancel()

    def _call(self, task: Task[object]) -> object:
        """Calls even a cancelled handler, because the test wants to see what it does."""
        _ = task.payload
        if self.timer and self.timer.interval:
            self.timer.start()
        elif self.timer:
            self._cancel()
        return self.route.handler(task)

    def _cancel(self) -> None:
        self.cancellation.cancel("The test has cancelled the handler.")


class Run:
    """What one call of a handler did. Only the library creates instances.

    Attributes:
        result: What the handler returned, or None if a worker would drop that value.
        logs: The lines that the handler added to the log of the task.
        cancelled: Whether the handler gave up after a cancellation.
    """

    def __init__(
        self, attempt: _Attempt, ending: Ending, follow_ups: list[Fields], codec: Codec
    ) -> None:
        result, logs = ending.returned, [line["message"] for line in attempt.lines]
        self.result = result
        self.logs = logs
        self.cancelled = ending.failed
        self._progress = attempt.reported
        self._follow_ups = follow_ups
        self._codec = codec

    @property
    def progress(self) -> list[object]:
        """Every value that the handler reported, as `get_task` would show it."""
        return [read_progress(self._codec, value.text) for value in self._progress]

    def follow_ups[T = object](self, payload_type: type[T] | None = None) -> list[TaskView[T]]:
        """The follow-ups that Spool would enqueue."""
        return [TaskView(task, self._codec, payload_type or object) for task in self._follow_ups]


class Runner:
    """Also the transport of a fake, because a wait for a task runs that task."""

    def __init__(
        self, memory: Memory, workers: Sequence[Worker], codec: Codec, blocking: bool
    ) -> None:
        self._memory = memory
        self._workers = workers
        self._codec = codec
        self._blocking = blocking
        self.run_coroutine: Callable[[Coroutine[object, None, Ending]], Ending] = asyncio.run
        for worker in workers:
            self._adopt_settings(worker)

    def for_async(self) -> Runner:
        return Runner(self._memory, self._workers, self._codec, blocking=False)

    async def send[T](self, call: Call[T], timeout: float) -> T:
        path, is_wait, _ = call.path.partition("?waitMs=")
        if is_wait and path.startswith("tasks/"):
            entry = self._memory.entry(path.removeprefix("tasks/"))
            if entry.status["state"] == "ENQUEUED" and not self._memory.is_paused(entry.task):
                _, ending = await self._attempt(entry, _route_of(entry.task, self._workers), {})
                if ending.failed and not (ending.pause and "limitKey" in entry.task):
                    entry.status["state"] = "DEAD"
        return call.read(Fields(self._memory.answer(call.method, call.path, call.body)))

    async def sleep(self, seconds: float) -> None:
        """No call is repeated, but a wait must let a running handler go on."""
        if self._blocking:
            time.sleep(seconds)  # noqa: ASYNC251
        else:
            await asyncio.sleep(seconds)

    async def close(self) -> None:
        """There are no connections."""

    async def run[T](
        self,
        handler: Worker | Callable[[Task[T]], object],
        task: NewTask | Schedule | TaskView[object],
        options: RunOptions,
    ) -> Run:
        for name in options:
            _checks.choice("An option of run", name, tuple(RunOptions.__annotations__))
        if isinstance(handler, Worker):
            self._adopt_settings(handler)
            entry = self._entry_of(task, handler._settings.queue, options.get("due_at"))
            route = _route_of(entry.task, [handler])
        else:
            entry = self._entry_of(task, None, options.get("due_at"))
            kind, new = (
                entry.task.find("type", str),
                task.task if isinstance(task, Schedule) else task,
            )
            known = (worker._settings.routes.of_handler(handler, kind) for worker in self._workers)
            route = next(filter(None, known), None) or Route(
                handler, new.payload_type if isinstance(new, DefinedTask) else None
            )
        attempt, ending = await self._attempt(entry, route, options)
        gave_up = attempt.cancellation.reason and isinstance(ending.raised, asyncio.CancelledError)
        if ending.raised is not None and not gave_up:
            raise ending.raised
        follow_ups = Fields(ending.item).find("followUps", list) or []
        return Run(
            attempt,
            ending,
            [self._memory.as_follow_up(entry.task, one) for one in follow_ups],
            self._codec,
        )

    def _adopt_settings(self, worker: Worker) -> None:
        for queue, settings in (
            worker._declarations.queues if worker._declarations else {}
        ).items():
            if "maxAttempts" in settings:
                self._memory.max_attempts[queue] = settings["maxAttempts"]

    def _entry_of(
        self,
        task: NewTask | Schedule | TaskView[object],
        queue: str | None,
        due_at: datetime | None,
    ) -> Entry:
        extra: dict[str, object] = {}
        if isinstance(task, Schedule):
            due = _checks.time("due_at", due_at or datetime.now(UTC))
            extra = {"schedule": {"name": task.name, "dueAt": due}, "scheduledAt": due}
            queue = task.queue or queue
            task = task.task
        elif due_at is not None:
            raise TypeError("With due_at, pass the Schedule in place of its task.")
        if isinstance(task, TaskView):
            stored = self._memory.entries.get(task.id)
            return stored if stored and stored.task is task._fields else Entry(task._fields)
        encoded = encode_task(task, self._codec) | extra
        return Entry(self._memory.as_dequeued(queue_of(task, queue) or "test", encoded))

    async def _attempt(
        self, entry: Entry, route: Route, options: RunOptions
    ) -> tuple[_Attempt, Ending]:
        route.check_middleware()
        number = _checks.integer("attempt", options.get("attempt", 1), 1, 1000)
        most = max(number, entry.task.get("maxAttempts", int))
        task = Fields(entry.task.members | {"attempt": number, "maxAttempts": most})
        attempt = entry.attempt = _Attempt(task, route, self._codec, options)
        before, entry.status = entry.status, {"state": "IN_PROGRESS", "attempt": number}
        try:
            ending = await self._call(attempt)
        finally:
            entry.attempt = None
            entry.status["state"] = "ENQUEUED"
            if attempt.timer:
                attempt.timer.cancel()
        attempt.cancellation.wait_for_callbacks()
        if not ending.failed:
            now = datetime.now(UTC).isoformat()
            entry.status.update(ending.item, state="COMPLETED", finishedAt=now)
        elif ending.pause and "limitKey" in task:
            self._memory.pause(task, ending.pause.seconds)
            entry.status = before | {"state": "ENQUEUED", "attempt": number - 1}
        elif not attempt.cancellation.reason:
            if ending.pause:
                message = "Task %s has no limit key to pause, so its attempt fails."
                logger.warning(message, task.get("id", str))
                log_failure(task, ending)
            entry.status.update(ending.item)
            if number == most or ending.item.get("retryable") is False:
                entry.status["state"] = "DEAD"
                log_death(task, ending)
        return attempt, ending

    async def _call(self, attempt: Attempt) -> Ending:
        if attempt.route.is_async:
            if self._blocking:
                return self.run_coroutine(attempt.run_async())
            return await asyncio.create_task(attempt.run_async())
        # A plain handler stays on the thread of a plain test, and so in the test's transaction.
        if self._blocking:
            return copy_context().run(attempt.run, self.run_coroutine)
        loop = asyncio.get_running_loop()
        return await asyncio.to_thread(
            attempt.run, lambda rest: asyncio.run_coroutine_threadsafe(rest, loop).result()
        )


def _route_of(task: Fields, workers: Sequence[Worker]) -> Route:
    queue, kind = task.get("queue", str), task.find("type", str)
    for worker in workers:
        if worker._settings.queue == queue and (route := worker._settings.routes.find(kind)):
            return route
    raise LookupError(f"The fake has no worker with a handler for the type {kind!r} in {queue}.")
