"""A task as the user's code sees it."""

import asyncio
import inspect
from collections.abc import Callable
from datetime import datetime, timedelta
from typing import Literal, cast, get_args

from . import _checks
from ._annotations import name_of
from ._codec import Codec, decode_member, encode_checked
from ._definition import queue_of
from ._errors import InvalidPayloadError
from ._json import Fields
from ._new_task import NewTask, encode_task
from ._runtime.attempt_state import AttemptState
from ._runtime.background import logger
from ._task_fields import TaskFields
from ._types import Duration

_Level = Literal["debug", "info", "warn", "error"]
_UNREAD = object()


class TaskView[P_co = object](TaskFields):
    """The fields of a task. Only the library creates instances."""

    def __init__(self, fields: Fields, codec: Codec, annotation: object) -> None:
        super().__init__(fields, codec)
        self._annotation = annotation
        self._payload = _UNREAD

    @property
    def payload(self) -> P_co:
        """The payload. Raises `InvalidPayloadError` if it does not fit its annotation."""
        if self._payload is _UNREAD:
            try:
                self._payload = decode_member(
                    self._codec, self._fields, "payload", self._annotation
                )
            except ValueError as error:
                raise InvalidPayloadError(
                    f"The payload does not fit {name_of(self._annotation)}: {error}"
                ) from error
        return cast(P_co, self._payload)

    @property
    def lease_token(self) -> int:
        """The token for fencing. Each later lease in the same thread has a greater token."""
        return int(self._fields.get("leaseToken", str))

    @property
    def traceparent(self) -> str | None:
        """The W3C trace context of the producer."""
        return self._fields.find("traceparent", str)

    @property
    def lease_expires_at(self) -> datetime:
        """When the lease would have ended without a keepalive, by the clock of the database."""
        return self._fields.time("leaseExpiresAt")

    @property
    def keepalive_timeout(self) -> timedelta | None:
        """How long the lease lasts without a keepalive, if the queue has decided that."""
        return timedelta(seconds=self._fields.seconds("keepaliveTimeoutMs", 0)) or None


class Task[P_co = object](TaskView[P_co]):
    """A task as a handler gets it. Any thread can call its methods, and none waits for Spool."""

    def __init__(
        self, fields: Fields, codec: Codec, annotation: object, attempt: AttemptState
    ) -> None:
        super().__init__(fields, codec, annotation)
        self._attempt = attempt

    @property
    def cancelled(self) -> bool:
        """Whether the handler must stop.

        The lease is lost or about to end, or a stopping worker has waited long enough. An async
        handler also gets `asyncio.CancelledError`. A handler that has learnt of the cancellation
        does not complete its task, whatever it returns.

        A cancelled handler counts as running until its functions in `asyncio.to_thread` have
        returned. The worker does not wait for calls in process pools, in AnyIO's threads or in
        FastAPI's `run_in_threadpool`, or for a call that your own timeout has abandoned.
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
        """Reports any value of up to 8 KiB. The worker sends the latest about once a second.

        A larger value is dropped, with one warning for the attempt.
        """
        try:
            self._attempt.report_progress(
                encode_checked(self._codec, "progress", value, _checks.PROGRESS_BYTES)
            )
        except (TypeError, ValueError) as error:
            if self._attempt.is_first_dropped_progress():
                logger.warning("A progress value of task %s is dropped. %s", self.id, error)

    def log(self, message: str, level: _Level = "info") -> None:
        """Adds a line to the log that Spool keeps with the task."""
        self._attempt.log(str(message), _checks.choice("level", level, get_args(_Level)))

    def follow_up(self, task: NewTask, *, queue: str | None = None) -> None:
        """Adds a task that Spool enqueues in one transaction with the completion of this task.

        In the same queue, it has the limit key of this task unless it names another.
        """
        encoded = encode_task(task, self._codec)
        if encoded.pop("dedupMode", "keep") != "keep":
            raise ValueError("A follow-up cannot replace or debounce a task.")
        encoded["queue"] = queue_of(task, queue) or self.queue
        self._attempt.add_follow_up(encoded)
