"""A schedule, and its form in the REST API."""

from collections.abc import Sequence
from dataclasses import KW_ONLY, dataclass, fields
from datetime import UTC, datetime
from typing import Literal

from . import _checks
from ._codec import Codec
from ._definition import queue_of
from ._json import present
from ._new_task import NewTask, encode_task
from ._types import Duration

_TASK_OPTIONS = {
    "payload",
    "type",
    "thread_id",
    "priority",
    "limit_key",
    "tags",
    "max_attempts",
    "backoff",
    "ttl",
}
_EPOCH = datetime(1970, 1, 1, tzinfo=UTC)


@dataclass(frozen=True)
class Schedule:
    """Enqueues a task again and again. It needs `cron` or `every`.

    Attributes:
        task: It cannot have a time, a delay or dedup options.
        queue: The default is the queue of the task's definition.
        cron: One or more cron expressions.
        time_zone: The IANA name of the zone of `cron`.
        every: A fixed interval, counted from `anchor`.
        start_at: The schedule is not due before this time.
        end_at: The schedule is not due at or after this time.
        jitter: Spool delays each task by up to this long.
        overlap: What Spool does if the previous task has not finished.
        catch_up: Which missed times Spool makes up for after an outage.
        catch_up_window: How old a missed time may be.
        catch_up_beyond_window: Whether the latest missed time runs however late. That is the
            default, unless `catch_up` or `catch_up_window` is set.
    """

    name: str
    task: NewTask
    _: KW_ONLY
    queue: str | None = None
    cron: str | Sequence[str] = ()
    time_zone: str = "UTC"
    every: Duration | None = None
    anchor: datetime = _EPOCH
    start_at: datetime | None = None
    end_at: datetime | None = None
    jitter: Duration | None = None
    overlap: Literal["skip", "bufferOne", "queue", "allow"] | None = None
    catch_up: Literal["all", "latest", "none"] | None = None
    catch_up_window: Duration | None = None
    catch_up_beyond_window: bool | None = None

    def __post_init__(self) -> None:
        _checks.schedule(self.name)
        _checks.instance("A task", self.task, NewTask)
        for option in fields(NewTask):
            is_set = getattr(self.task, option.name) is not option.default
            if is_set and option.name not in _TASK_OPTIONS:
                raise ValueError(f"The task of the schedule {self.name} cannot have {option.name}.")
        if not self.cron and self.every is None:
            raise ValueError(f"The schedule {self.name} needs cron or every.")
        if not self.cron and self.time_zone != "UTC":
            raise ValueError(f"The time_zone of the schedule {self.name} applies only to cron.")
        if "queue" not in _settings(self):
            raise ValueError(
                f"The schedule {self.name} needs a queue, or the task of a definition."
            )


def encode_schedule(schedule: Schedule, codec: Codec) -> dict[str, object]:
    task = encode_task(_checks.instance("A schedule", schedule, Schedule).task, codec)
    task.pop("traceparent", None)
    return _settings(schedule) | {"task": task}


def _settings(schedule: Schedule) -> dict[str, object]:
    def time(name: str) -> str | None:
        value = getattr(schedule, name)
        return None if value is None else _checks.time(name, value)

    def millis(name: str) -> int | None:
        value = getattr(schedule, name)
        return None if value is None else _checks.millis(name, value)

    crons = [schedule.cron] if isinstance(schedule.cron, str) else schedule.cron
    specs = [present(cron=cron, timeZone=str(schedule.time_zone)) for cron in crons]
    if schedule.every is not None:
        specs.append(present(everyMs=millis("every"), anchor=time("anchor")))
    return present(
        queue=queue_of(schedule.task, schedule.queue),
        specs=specs,
        startAt=time("start_at"),
        endAt=time("end_at"),
        jitterMs=millis("jitter"),
        overlap=schedule.overlap,
        catchUp=schedule.catch_up,
        catchUpWindowMs=millis("catch_up_window"),
        catchUpBeyondWindow=schedule.catch_up_beyond_window,
    )
