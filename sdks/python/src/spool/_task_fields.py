"""The fields that a task has in every response."""

from dataclasses import dataclass
from datetime import datetime

from ._codec import Codec
from ._json import Fields


@dataclass(frozen=True, kw_only=True)
class EndedJoin:
    """How the tasks of a join ended. `removed` counts those that were deleted or cancelled."""

    id: str
    name: str | None
    completed: int
    dead: int
    removed: int


@dataclass(frozen=True)
class ScheduledBy:
    """The schedule that enqueued a task. `due_at` is in UTC, and the same in every attempt."""

    name: str
    due_at: datetime


class TaskFields:
    def __init__(self, fields: Fields, codec: Codec) -> None:
        self._fields = fields
        self._codec = codec

    def __repr__(self) -> str:
        return f"<task {self.id} of queue {self.queue}>"

    @property
    def id(self) -> str:
        """The id, which is the same in every attempt. A restart changes it."""
        return self._fields.get("id", str)

    @property
    def idempotency_key(self) -> str:
        """The key that a handler sends to other systems, so that they recognise a repeated request.

        Unlike the id, it stays the same when a dead task is restarted or forwarded. A restart with
        a different payload gets a new key. The key has nothing to do with the `Idempotency-Key`
        header that a producer sends to Spool.
        """
        return self._fields.get("idempotencyKey", str)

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
        """The number of this attempt, starting at 1. It is 0 while a task waits for its first."""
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

    @property
    def join_id(self) -> str | None:
        """The join that waits for this task."""
        return self._fields.find("joinId", str)

    @property
    def schedule(self) -> ScheduledBy | None:
        """Present if a schedule enqueued the task."""
        if "schedule" not in self._fields:
            return None
        schedule = self._fields.child("schedule")
        return ScheduledBy(schedule.get("name", str), schedule.time("dueAt"))

    @property
    def follows_from(self) -> str | None:
        """The id of the task whose follow-up this is."""
        return self._fields.find("followsFrom", str)

    @property
    def possibly_run(self) -> bool:
        """Whether a worker with lookahead may have run the task, without using an attempt."""
        return self._fields.get("possiblyRun", bool, False)
