"""A kind of task, which producers and handlers share."""

import builtins
from collections.abc import Sequence
from dataclasses import dataclass, field, is_dataclass
from datetime import datetime
from typing import Generic, Literal, TypedDict, TypeVar, Unpack, get_origin, overload

from . import _checks
from ._core_schema import is_model
from ._new_task import Backoff, NewTask
from ._types import Duration

# Inference would make it contravariant, and so accept a handler that needs a subclass.
P = TypeVar("P")


class TaskOptions(TypedDict, total=False):
    thread_id: str | None
    scheduled_at: datetime | None
    delay: Duration | None
    max_delay: Duration | None
    expires_at: datetime | None
    ttl: Duration | None
    priority: int | None
    limit_key: str | None
    tags: Sequence[str] | None
    max_attempts: int | None
    backoff: Backoff | None
    dedup_key: str | None
    dedup_match: Literal["task", "key"] | None
    dedup_mode: Literal["keep", "replace", "debounce"] | None
    dedup_window: Duration | None
    traceparent: str | None
    awaited: bool


@dataclass(frozen=True, kw_only=True)
class DefinedTask(NewTask):
    """A `NewTask` that knows its queue. `TaskDefinition.task` creates it."""

    queue: str
    payload_type: object = field(repr=False)


class TaskDefinition(Generic[P]):  # noqa: UP046
    """The queue, type and payload class of a kind of task. Without a class, the payload is None."""

    @overload
    def __init__(self: TaskDefinition[None], queue: str, type: str) -> None: ...
    @overload
    def __init__(self, queue: str, type: str, payload_type: builtins.type[P]) -> None: ...
    def __init__(self, queue: str, type: str, payload_type: object = None) -> None:
        self.queue = _checks.queue(queue)
        self.type = _checks.label("type", type)
        self.payload_type: object = payload_type or builtins.type(None)

    def __repr__(self) -> str:
        return f"<definition of {self.type} in queue {self.queue}>"

    def task(self, payload: P, **options: Unpack[TaskOptions]) -> DefinedTask:
        """Returns a task to enqueue. The options are those of `NewTask`.

        With the default codec, the enqueue raises TypeError if a member of a union would arrive as
        another of its classes, or if `JsonCodec` refuses the `metadata` of a dataclass. An enum or
        a NamedTuple may arrive as a plain value of its union, such as a `str`.
        """
        kind = get_origin(self.payload_type) or self.payload_type
        # An instance of a generic model need not have the class with the arguments.
        kind = getattr(kind, "__pydantic_generic_metadata__", {}).get("origin") or kind
        if isinstance(kind, type) and (is_dataclass(kind) or is_model(kind)):
            _checks.instance(f"The payload of {self.type}", payload, kind)
        return DefinedTask(
            payload, type=self.type, queue=self.queue, payload_type=self.payload_type, **options
        )


def queue_of(task: NewTask, given: str | None) -> str | None:
    """A definition and the caller can both name the queue, and must then agree."""
    queue = None if given is None else _checks.queue(given)
    if not isinstance(task, DefinedTask):
        return queue
    if queue not in (None, task.queue):
        raise ValueError(
            f"The type {task.type} is defined for the queue {task.queue}, not {queue}."
        )
    return task.queue


def defined_queue(task: DefinedTask) -> str:
    if not isinstance(task, DefinedTask):
        raise TypeError("Pass definition.task(payload), or call enqueue with a queue.")
    return task.queue


def checked_queue(queue: str, task: NewTask) -> str:
    return queue_of(task, _checks.queue(queue)) or queue
