"""A task to enqueue, and its form in the REST API."""

import math
from collections.abc import Callable, Sequence
from dataclasses import KW_ONLY, dataclass, field
from datetime import datetime, timedelta
from functools import partial
from typing import Literal

from . import _checks, _traces
from ._checks import DAY
from ._codec import Codec, JsonCodec, encode_checked
from ._core_schema import per_annotation
from ._dataclasses import refuse_settings
from ._json import present
from ._types import Duration
from ._unions import require_same_classes

_refuse_settings = per_annotation(refuse_settings)


@dataclass(frozen=True)
class Backoff:
    """The delays between the attempts of a task.

    Attributes:
        initial: The delay before the first retry, up to a day.
        factor: Each delay is 1 to 10 times as long as the previous one.
        max: The longest delay. The default is an hour, or `initial` if that is longer.
            `math.inf` and `timedelta.max` mean the longest delay that Spool allows.
        jitter: The share of each delay that is random, from 0 to 1.
    """

    initial: Duration
    _: KW_ONLY
    factor: float = 2
    max: Duration | None = None
    jitter: float = 0

    def __post_init__(self) -> None:
        _backoff("backoff", self)


@dataclass(frozen=True)
class NewTask:
    """A task to enqueue. An option that Spool would refuse raises ValueError or TypeError.

    A duration is a timedelta or a number of seconds. A datetime needs a time zone.

    Attributes:
        payload: The data for the handler, up to 256 KiB as JSON.
        type: The kind of work, by which a worker chooses the handler.
        thread_id: Tasks with the same thread id run one at a time.
        scheduled_at: The earliest time at which the task may run.
        delay: How long after the enqueue the task becomes due.
        max_delay: A debounced task is due at the latest this long after its first enqueue,
            however often you repeat its key.
        expires_at: Spool starts no attempt at or after this time.
        ttl: The task expires this long after it is first due. In an outbox, a task without a
            delay is due when you write it.
        priority: From 0 (most urgent) to 9. The default is 5.
        limit_key: The customer that the task belongs to. Different keys take turns, and tasks
            with the same key share the per-key limits of their queue.
        tags: Up to 8 labels by which you can find the task.
        max_attempts: How many attempts the task gets, including the first.
        backoff: Replaces the backoff of the queue.
        dedup_key: If you repeat the key within the dedup window, Spool returns the first task.
        dedup_match: With `key`, a repeated key may have a different payload, type or thread.
        dedup_mode: What a repeated key does to a task that has not started. `replace` sets the
            new payload, and `debounce` also sets the new time.
        dedup_window: How long Spool remembers the dedup key, up to 30 days. `math.inf` and
            `timedelta.max` mean 30 days.
        traceparent: A W3C trace context. The default is the current span of OpenTelemetry.
        awaited: Lets you wait for the outcome even in a queue that keeps no finished tasks.
    """

    payload: object = field(repr=False)
    _: KW_ONLY
    type: str | None = None
    thread_id: str | None = None
    scheduled_at: datetime | None = None
    delay: Duration | None = None
    max_delay: Duration | None = None
    expires_at: datetime | None = None
    ttl: Duration | None = None
    priority: int | None = None
    limit_key: str | None = None
    tags: Sequence[str] | None = None
    max_attempts: int | None = None
    backoff: Backoff | None = None
    dedup_key: str | None = None
    dedup_match: Literal["task", "key"] | None = None
    dedup_mode: Literal["keep", "replace", "debounce"] | None = None
    dedup_window: Duration | None = None
    traceparent: str | None = None
    awaited: bool = False

    def __post_init__(self) -> None:
        _options(self)
        if self.delay is not None and self.scheduled_at is not None:
            raise ValueError("Give a task either delay or scheduled_at.")
        if self.ttl is not None and self.expires_at is not None:
            raise ValueError("Give a task either ttl or expires_at.")
        if self.dedup_mode is not None and self.dedup_key is None:
            raise ValueError("A dedup_mode needs a dedup_key.")
        if self.dedup_mode == "debounce" and self.delay is None and self.scheduled_at is None:
            raise ValueError("A debounce needs delay or scheduled_at.")
        if self.max_delay is not None and self.dedup_mode != "debounce":
            raise ValueError('A max_delay needs dedup_mode="debounce".')


def encode_task(task: NewTask, codec: Codec) -> dict[str, object]:
    declared = getattr(task, "payload_type", object)
    options = _options(_checks.instance("A task", task, NewTask))
    payload = encode_checked(codec, "payload", task.payload, _checks.PAYLOAD_BYTES, declared)
    if declared is not object and type(codec) is JsonCodec:
        _refuse_settings(declared)
        require_same_classes(task.payload, payload.text, declared)
    return options | present(traceparent=task.traceparent or _traces.current(), payload=payload)


def _options(task: NewTask) -> dict[str, object]:
    def option[T](name: str, check: Callable[[str, T], object]) -> object:
        value = getattr(task, name)
        return None if value is None else check(name, value)

    return present(
        type=option("type", _checks.label),
        threadId=option("thread_id", _checks.key),
        scheduledAt=option("scheduled_at", _checks.time),
        delayMs=option("delay", _checks.millis),
        maxDelayMs=option("max_delay", _checks.millis),
        expiresAt=option("expires_at", _checks.time),
        ttlMs=option("ttl", partial(_checks.millis, least=0.001)),
        priority=option("priority", partial(_checks.integer, least=0, most=9)),
        limitKey=option("limit_key", _checks.key),
        tags=option("tags", _tags),
        maxAttempts=option("max_attempts", partial(_checks.integer, least=1, most=1000)),
        backoff=option("backoff", _backoff),
        dedupKey=option("dedup_key", _checks.label),
        dedupMatch=option("dedup_match", partial(_checks.choice, allowed=("task", "key"))),
        dedupMode=option(
            "dedup_mode", partial(_checks.choice, allowed=("keep", "replace", "debounce"))
        ),
        dedupWindowMs=option("dedup_window", _up_to_30_days),
        traceparent=option("traceparent", _traceparent),
        awaited=True if task.awaited else None,
    )


def _up_to_30_days(name: str, value: Duration, least: float = 0) -> int:
    is_endless = value in (math.inf, timedelta.max)
    return _checks.millis(name, 30 * DAY if is_endless else value, least, 30 * DAY)


def _tags(name: str, tags: Sequence[str]) -> list[str]:
    if isinstance(tags, str):
        raise TypeError(f"{name} must be a list of strings, not one string.")
    _checks.integer(f"The number of {name}", len(tags), 0, 8)
    return [_checks.key("a tag", tag, 100) for tag in tags]


def _backoff(name: str, backoff: Backoff) -> dict[str, object]:
    initial = _checks.seconds("initial", _checks.instance(name, backoff, Backoff).initial, 0, DAY)
    return present(
        initialMs=round(initial * 1000),
        factor=_checks.number("factor", backoff.factor, 1, 10),
        maxMs=None if backoff.max is None else _up_to_30_days("max", backoff.max, initial),
        jitter=_checks.number("jitter", backoff.jitter, 0, 1),
    )


def _traceparent(name: str, text: str) -> str:
    if not _traces.TRACEPARENT.fullmatch(_checks.instance(name, text, str)):
        raise ValueError(f"{text!r} is not a W3C traceparent.")
    return text
