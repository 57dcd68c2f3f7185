"""The exceptions. Each passes its required arguments to its base, so that it can be pickled."""

import math

from . import _checks
from ._types import Duration


class SpoolError(Exception):
    """A call to Spool failed.

    The library adds these codes to Spool's:

    - `unreachable` or `timeout`: Spool did not respond.
    - `unexpected_answer`: Something other than Spool responded, such as a gateway.
    - `wait_timeout`: The task that you waited for has not ended in time.
    - `task_failed`: The task that you waited for died or was cancelled.
    - `invalid_result`: The task or request succeeded, but its result is missing or does not fit
      your class.
    - `invalid_signature`: See `verify_push`.
    - `handlers_stuck`: See `Worker.problem`.

    Attributes:
        code: Spool's error code, such as `queue_not_found`, or one of the library.
        status: The HTTP status of the failure.
        task_id: The task that you waited for, or the earlier task of a `dedup_conflict`.
        retry_after: The pause in seconds that the response asked for.
    """

    def __init__(
        self, code: str, message: str, *, status: int | None = None, task_id: str | None = None
    ) -> None:
        super().__init__(code, message)
        self.code = code
        self.status = status
        self.task_id = task_id
        self.retry_after: float | None = None
        self._has_no_effect = False

    def __str__(self) -> str:
        return str(self.args[-1])

    @property
    def transient(self) -> bool:
        """Whether a later try can succeed. Such a call may have taken effect."""
        if self.status is None:
            return self.code in ("unreachable", "timeout")
        return not 300 <= self.status < 500 or self.status in (408, 429)


class TaskFailedError(SpoolError):
    """The task that you waited for died or was cancelled.

    Attributes:
        state: The state of the task, such as `DEAD` or `CANCELLED`.
        error_type: The type of the last error, such as the class of an exception.
    """

    def __init__(self, message: str, *, state: str = "DEAD", error_type: str | None = None) -> None:
        super().__init__("task_failed", message)
        self.args = (message,)
        self.state = state
        self.error_type = error_type


class NonRetryableError(Exception):
    """Raise this in a handler if a retry cannot help. The task dies at once."""


class InvalidPayloadError(NonRetryableError):
    """A payload does not fit its annotation. A worker calls no handler for such a task."""


class RetryAfterError(Exception):
    """Raise this in a handler to choose the delay of the retry. The failed attempt still counts.

    Attributes:
        delay: The delay in seconds, brought into the range from 0 to 400 days.
    """

    def __init__(self, message: str, delay: Duration) -> None:
        super().__init__(message, delay)
        self.delay = min(max(_checks.seconds("delay", delay, -math.inf), 0), _checks.MAX_DELAY)

    def __str__(self) -> str:
        return str(self.args[0])


class PauseLimitKeyError(RetryAfterError):
    """Raise this in a handler to pause all tasks of the queue with the task's `limit_key`.

    Use it when a partner refuses one customer, as with HTTP 429. The message is the reason of the
    pause. The task uses up no attempt, and keeps its place in its thread. So a task whose handler
    always raises this never dies, unless it has an expiry. The scope `work` is enough.

    If the task has no limit key, or Spool refuses the pause, the attempt fails as with
    `RetryAfterError`, and the worker logs one warning.

    Attributes:
        delay: The length of the pause in seconds, brought into the range from 1 second to 1 hour.
    """

    def __init__(self, message: str, delay: Duration) -> None:
        super().__init__(message, delay)
        self.delay = min(max(self.delay, 1), 3_600)
