"""A task as the user's code sees it."""

from __future__ import annotations

import asyncio
import inspect
from collections.abc import Callable
from dataclasses import dataclass
from datetime import datetime
from typing import TYPE_CHECKING, Generic, Literal, cast, get_args

from . import _checks
from ._codec import Codec, encode_checked
from ._convert import name_of
from ._errors import InvalidPayloadError
from ._json import Fields
from ._new_task import NewTask, encode_task
from ._runtime.background import logger
from ._types import Duration, P_co

if TYPE_CHECKING:
    from ._runtime.attempt import Attempt

_Level = Literal["debug", "info", "warn", "error"]
_UNREAD = object()


@dataclass(frozen=True, kw_only=True)
class EndedJoin:
    """How the tasks of a join ended. `removed` counts those that were deleted or cancelled."""

    id: str
    name: str | None
    completed: int
    dead: int
    removed: int


class TaskView(Generic[P_co]):
    """The fields of a task. Only the library creates instances."""

    def __init__(self, fields: Fields, codec: Codec, annotation: object) -> None:
        self._fields = fields
        self._codec = codec
        self._annotation = annotation
        self._payload = _UNREAD

    def __repr__(self) -> str:
        return f"<task {self.id} of queue {self.queue}>"

    @property
    def payload(self) -> P_co:
        """The payload. Raises `InvalidPayloadError` if it does not fit its annotation."""
        if self._payload is _UNREAD:
            try:
                self._payload = self._codec.decode(self._fields.text("payload"), self._annotation)
            except ValueError as error:
                raise InvalidPayloadError(
                    f"The payload does not fit {name_of(self._annotation)}: {error}"
                ) from error
        return cast(P_co, self._payload)

    @property
    def id(self) -> str:
        """The id, which is the same in every attempt."""
        return self._fields.get("id", str)

    @property
    def queue(self) -> str:
        """The name of the queue."""
        return self._fields.get("queue", str)

    @property
    def type(self) -> str | None:
        """The kind of work."""
        return self._fields.find("type", str)

    @property
    def thread_id(self) -> str | None:
        """The thread, whose tasks run one at a time."""
        return self._fields.find("threadId", str)

    @property
    def attempt(self) -> int:
        """The number of this attempt, starting at 1."""
        return self._fields.get("attempt", int)

    @property
    def max_attempts(self) -> int:
        """How many attempts the task gets in total."""
        return self._fields.get("maxAttempts", int)

    @property
    def priority(self) -> int:
        """From 0 (most urgent) to 9."""
        return self._fields.get("priority", int, 5)

    @property
    def limit_key(self) -> str | None:
        """The key for the per-key limits of the queue."""
        return self._fields.find("limitKey", str)

    @property
    def tags(self) -> list[str]:
        """The labels of the task."""
        return list(self._fields.find("tags", list) or ())

    @property
    def lease_token(self) -> int:
        """The token for fencing. Each later lease in the same thread has a greater token."""
        return int(self._fields.get("leaseToken", str))

    @property
    def enqueued_at(self) -> datetime:
        """When Spool stored the task."""
        return self._fields.time("enqueuedAt")

    @property
    def scheduled_at(self) -> datetime:
        """When this attempt became due."""
        return self._fields.time("scheduledAt")

    @property
    def expires_at(self) -> datetime | None:
        """The time from which no attempt starts."""
        return self._fields.time("expiresAt") if "expiresAt" in self._fields else None

    @property
    def traceparent(self) -> str | None:
        """The W3C trace context of the producer."""
        return self._fields.find("traceparent", str)

    @property
    def join(self) -> EndedJoin | None:
        """Present if this is the final task of a join."""
        if "join" not in self._fields:
            return None
        join = self._fields.child("join")
        counts = join.child("counts")
        return EndedJoin(
            id=join.get("id", str),
            name=join.find("name", str),
            completed=counts.get("completed", int, 0),
            dead=counts.get("dead", int, 0),
            removed=counts.get("removed", int, 0),
        )


class Task(TaskView[P_co]):
    """A task as a handler gets it. Any thread can call its methods, and none waits for Spool."""

    def __init__(self, fields: Fields, codec: Codec, annotation: object, attempt: Attempt) -> None:
        super().__init__(fields, codec, annotation)
        self._attempt = attempt

    @property
    def cancelled(self) -> bool:
        """Whether the handler must stop.

        The lease is lost or about to end, or a stopping worker has waited long enough. An async
        handler also gets `asyncio.CancelledError`. Leave unfinished work by raising. If the work
        is done all the same, say so by returning a result other than `None`.
        """
        return self._attempt.cancellation.check()

    def raise_if_cancelled(self) -> None:
        """Raises `asyncio.CancelledError` if the handler must stop, also in a plain handler."""
        if self.cancelled:
            raise asyncio.CancelledError(self._attempt.cancellation.reason)

    def sleep(self, duration: Duration) -> None:
        """Blocks a plain handler like `time.sleep`, but raises as soon as the handler must stop."""
        self._attempt.cancellation.wait(_checks.seconds("duration", duration))
        self.raise_if_cancelled()

    def on_cancel(self, callback: Callable[[], object]) -> None:
        """Calls a function such as `connection.cancel` when the handler must stop.

        It runs on another thread, and at once if the handler has already been cancelled.
        """
        if inspect.iscoroutinefunction(callback) or not callable(callback):
            raise TypeError("on_cancel takes a plain function.")
        self._attempt.cancellation.add(callback)

    def progress(self, value: object) -> None:
        """Reports any value of up to 8 KiB. The worker sends the latest about once a second."""
        try:
            self._attempt.progress.append(
                encode_checked(self._codec, "progress", value, _checks.PROGRESS_BYTES)
            )
        except (TypeError, ValueError) as error:
            logger.warning("A progress value of task %s is dropped. %s", self.id, error)

    def log(self, message: str, level: _Level = "info") -> None:
        """Adds a line to the log that Spool keeps with the task."""
        self._attempt.log(str(message), _checks.choice("level", level, get_args(_Level)))

    def follow_up(self, task: NewTask, *, queue: str | None = None) -> None:
        """Adds a task that Spool enqueues in one transaction with the completion of this task."""
        encoded = encode_task(task, self._codec)
        if encoded.pop("dedupMode", "keep") != "keep":
            raise ValueError("A follow-up cannot replace or debounce a task.")
        encoded["queue"] = self.queue if queue is None else _checks.queue(queue)
        self._attempt.add_follow_up(encoded)
