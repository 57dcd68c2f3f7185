"""Spool's rules for values, checked early so that a mistake fails in the line that made it."""

import math
import re
from datetime import UTC, datetime, timedelta

from ._types import Duration

PAYLOAD_BYTES = 262_144
RESULT_BYTES = 65_535
PROGRESS_BYTES = 8_192
BATCH_ITEMS = 1_000
DAY = 86_400
MAX_DELAY = 400 * DAY

_NAME = re.compile(r"(?!\.\.?$)[A-Za-z0-9._-]{1,100}")
_NOT_PLAIN = re.compile(r"[\x00-\x1f\x7f-\x9f\ud800-\udfff]")
_EARLIEST = datetime(1970, 1, 1, tzinfo=UTC)
_LATEST = datetime.max.replace(tzinfo=UTC)


def instance[T](name: str, value: object, kind: type[T]) -> T:
    if not isinstance(value, kind) or (kind is int and isinstance(value, bool)):
        raise TypeError(f"{name} must be {kind.__name__}, not {type(value).__name__}.")
    return value


def number(name: str, value: float, least: float, most: float) -> float:
    if isinstance(value, bool) or not isinstance(value, int | float):
        raise TypeError(f"{name} must be a number, not {type(value).__name__}.")
    if not least <= value <= most:
        raise ValueError(f"{name} must be from {least} to {most}, but is {value}.")
    return value


def integer(name: str, value: int, least: int, most: int) -> int:
    number(name, instance(name, value, int), least, most)
    return value


def seconds(name: str, value: Duration, least: float = 0, most: float = math.inf) -> float:
    if isinstance(value, timedelta):
        value = value.total_seconds()
    return number(f"{name} in seconds", value, least, most)


def millis(name: str, value: Duration, least: float = 0, most: float = MAX_DELAY) -> int:
    return round(seconds(name, value, least, most) * 1000)


def time(name: str, value: datetime) -> str:
    if instance(name, value, datetime).utcoffset() is None:
        raise ValueError(f"{name} needs a time zone, as in datetime.now(timezone.utc).")
    if not _EARLIEST <= value <= _LATEST:
        raise ValueError(f"{name} must be in the years from 1970 to 9999, but is {value}.")
    return value.astimezone(UTC).isoformat(timespec="milliseconds")


def choice(name: str, value: str, allowed: tuple[str, ...]) -> str:
    if value not in allowed:
        raise ValueError(f"{name} must be one of {', '.join(allowed)}, but is {value!r}.")
    return value


def task_id(text: str) -> str:
    if not re.fullmatch(r"[1-9][0-9]{0,18}", instance("task_id", text, str)):
        raise ValueError(f"{text!r} is not a task id.")
    return text


def queue(name: str) -> str:
    return _name("queue", name)


def schedule(name: str) -> str:
    return _name("schedule", name)


def _name(kind: str, name: str) -> str:
    match = _NAME.fullmatch(instance(kind, name, str))
    if not match:
        raise ValueError(
            f"{name!r} is not a {kind} name. "
            "Use 1 to 100 of A-Z, a-z, 0-9, dot, underscore and hyphen."
        )
    # A plain str, because a member of a str enum would put its own name into a path.
    return match[0]


def label(name: str, text: str) -> str:
    number(f"The length of {name}", len(_plain(name, text)), 1, 100)
    return text


def key(name: str, text: str, max_bytes: int = 255) -> str:
    number(f"The number of bytes in {name}", len(_plain(name, text).encode()), 1, max_bytes)
    return text


def _plain(name: str, text: str) -> str:
    if _NOT_PLAIN.search(instance(name, text, str)):
        raise ValueError(f"{name} must be well-formed text without control characters.")
    return text
