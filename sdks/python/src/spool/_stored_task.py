"""A task as an application reads it from Spool."""

from dataclasses import dataclass
from datetime import datetime
from typing import cast

from ._annotations import name_of
from ._codec import Codec, JsonCodec, decode_member
from ._errors import SpoolError
from ._json import Fields, with_floats
from ._task_fields import TaskFields


@dataclass(frozen=True)
class TaskError:
    """Why an attempt failed. The type is usually the class of the exception."""

    type: str | None
    message: str


class TaskSummary(TaskFields):
    """A task without its payload and result. Only the library creates instances."""

    @property
    def state(self) -> str:
        """Such as `ENQUEUED`, `IN_PROGRESS`, `COMPLETED`, `DEAD` or `CANCELLED`."""
        return self._fields.get("state", str)

    @property
    def phase(self) -> str | None:
        """Why an ENQUEUED task waits, such as `scheduled` or `backoff`, or else `ready`."""
        return self._fields.find("phase", str)

    @property
    def progress(self) -> object:
        """The latest value of `Task.progress` while the task runs, and otherwise None."""
        lease = self._fields.child("lease")
        return read_progress(self._codec, lease.text("progress")) if "progress" in lease else None

    @property
    def error(self) -> TaskError | None:
        """What the task died of. Before the task ends, why its latest attempt failed."""
        if "error" not in self._fields:
            return None
        error = self._fields.child("error")
        return TaskError(error.find("type", str), error.find("message", str) or "")

    @property
    def result_error(self) -> str | None:
        """Why a completed task lacks its result, such as that the result was too large."""
        return self._fields.find("resultError", str)

    @property
    def finished_at(self) -> datetime | None:
        """When the task was completed, cancelled, restarted or forwarded."""
        return self._fields.time("finishedAt") if "finishedAt" in self._fields else None

    @property
    def restarted_as(self) -> str | None:
        """The id of the task that the restart of this task has created."""
        return self._fields.find("restartedAs", str)

    @property
    def superseded_by(self) -> str | None:
        """The id of the newer task with the same dedup key, which has taken this one's place."""
        return self._fields.find("supersededBy", str)


class TaskDetail[P_co = object](TaskSummary):
    """A whole task. The type argument is the class of its result."""

    def __init__(self, fields: Fields, codec: Codec, annotation: object) -> None:
        super().__init__(fields, codec)
        self._annotation = annotation

    @property
    def payload(self) -> object:
        """The payload, read without a class."""
        return decode_member(self._codec, self._fields, "payload", object)

    @property
    def result(self) -> P_co | None:
        """None until the task completes. Raises `invalid_result` if it does not fit its class."""
        if "result" not in self._fields:
            return None
        return cast(P_co, read_result(self._codec, self.id, self._fields, self._annotation))


def read_progress(codec: Codec, text: str) -> object:
    """Progress is usually passed on as JSON, and `json.dumps` refuses a Decimal."""
    return with_floats(codec.decode(text, object))


def read_result(codec: Codec, task_id: str, task: Fields, annotation: object) -> object:
    try:
        # No codec has written a missing result.
        reader = codec if "result" in task else JsonCodec()
        return decode_member(reader, task, "result", annotation)
    except Exception as cause:
        raise SpoolError(
            "invalid_result",
            f"Task {task_id} has completed, "
            f"but its result does not fit {name_of(annotation)}: {cause}",
            task_id=task_id,
        ) from cause
