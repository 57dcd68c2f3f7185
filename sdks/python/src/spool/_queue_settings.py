"""The settings of a queue, under the names of the REST API."""

from collections.abc import Mapping, Sequence
from datetime import timedelta
from typing import Literal, TypeAlias, TypedDict

from ._json import Raw, write

_Millis: TypeAlias = int | timedelta


class _Backoff(TypedDict, total=False):
    type: Literal["fixed", "exponential"]
    initialMs: _Millis
    factor: float
    maxMs: _Millis
    jitter: float


class _DeadLetter(TypedDict, total=False):
    mode: Literal["retain", "forward", "discard"]
    queue: str


class _Retention(TypedDict, total=False):
    completedMs: _Millis
    deadMs: _Millis
    keepDead: bool
    cancelledMs: _Millis


class _Rate(TypedDict, total=False):
    tasks: int
    perMs: _Millis
    burst: int


class _KeyLimits(TypedDict, total=False):
    maxInProgress: int | None
    rate: _Rate | None


class _Limits(_KeyLimits, total=False):
    maxLive: int | None
    perKey: _KeyLimits | None


class _Breaker(TypedDict, total=False):
    minAttempts: int
    failureRatio: float
    windowMs: _Millis
    probeEveryMs: _Millis
    rampMs: _Millis
    refundAttempts: bool
    errorTypes: Sequence[str]


class _Push(TypedDict, total=False):
    url: str
    timeoutMs: _Millis
    graceMs: _Millis
    concurrency: int
    headers: Mapping[str, str]
    secret: str


class QueueSettings(TypedDict, total=False):
    """A dict that type checkers know. A timedelta can stand for milliseconds."""

    maxAttempts: int
    backoff: _Backoff
    keepaliveTimeoutMs: _Millis
    maxRunMs: _Millis
    deadLetter: _DeadLetter
    retention: _Retention
    dedupWindowMs: _Millis
    ordering: Literal["scheduled", "fair"]
    retryOrder: Literal["compete", "block"]
    onDeath: Literal["advance", "hold"]
    ttlMs: _Millis | None
    onExpiry: Literal["die", "cancel"]
    limits: _Limits
    breaker: _Breaker | None
    inheritPriority: bool
    lookahead: int
    push: _Push | None
    threadScope: Literal["installation", "queue"]
    description: str


def encode_patch(settings: Mapping[str, object]) -> Raw:
    return Raw(write(settings, _millis))


def encode_whole(settings: Mapping[str, object]) -> Raw:
    """Spool takes null for "no limit" only in a patch."""
    return encode_patch(
        {
            name: _set_limits(value) if name == "limits" else value
            for name, value in settings.items()
        }
    )


def _set_limits(limits: object) -> object:
    if not isinstance(limits, Mapping):
        return limits
    return {
        name: _set_limits(value)
        for name, value in limits.items()
        if value is not None or name not in _Limits.__optional_keys__
    }


def _millis(value: object) -> int:
    if not isinstance(value, timedelta):
        raise TypeError(f"A setting must be JSON or a timedelta, not {type(value).__name__}.")
    return round(value.total_seconds() * 1000)
