from __future__ import annotations

import math
import pickle
import re
from collections.abc import Iterable
from dataclasses import dataclass, field
from datetime import UTC, date, datetime, timedelta, timezone
from decimal import Decimal
from enum import Enum
from typing import Generic, Literal, NewType, TypedDict, TypeVar
from uuid import UUID

import pydantic
import pytest

from spool import Backoff, Client, JsonCodec, NewTask, RetryAfterError, SpoolError, TaskFailedError
from spool._new_task import encode_task
from spool._queue_settings import encode_whole

T = TypeVar("T")
codec = JsonCodec()
NOON = datetime(2030, 1, 1, 12, tzinfo=UTC)


class Colour(Enum):
    RED = "red"


@dataclass
class Line:
    id: int


@dataclass
class Priced(Line):
    price: Decimal
    parts: list[Priced] = field(default_factory=list)


@dataclass
class Page(Generic[T]):
    items: list[T]


class Point(TypedDict):
    x: float


class Invoice(pydantic.BaseModel, strict=True):
    total: Decimal = pydantic.Field(alias="grandTotal")
    due: date
    extra: pydantic.JsonValue


@pytest.mark.parametrize(
    ("value", "annotation", "text"),
    [
        (
            Priced(2**70, Decimal("0.10")),
            Line | Priced,
            f'{{"id":{2**70},"price":0.10,"parts":[]}}',
        ),
        (Page([Line(1)]), Page[Line], '{"items":[{"id":1}]}'),
        ({"x": 0.1}, Point, '{"x":0.1}'),
        ({7: (Colour.RED, None)}, dict[int, tuple[Colour, None]], '{"7":["red",null]}'),
        ({2, 1}, set[NewType("Id", int)], "[1,2]"),
        (NOON.replace(tzinfo=None), datetime | None, '"2030-01-01T12:00:00"'),
        (b"abc", bytes, '"abc"'),
        (UUID(int=0), UUID, '"00000000-0000-0000-0000-000000000000"'),
        (Line(1), Line | dict[str, int], '{"id":1}'),
        ({"id": 1}, dict[str, int] | Line, '{"id":1}'),
        ([1], Iterable[int], "[1]"),
        ({None: 1}, dict[int | None, int], '{"null":1}'),
        ("1", Decimal | str, '"1"'),
        (["ü\ud800\0", Decimal("1.50")], object, '["ü\\ud800\\u0000",1.50]'),
        (
            Invoice(grandTotal=Decimal("12345678901234567890.10"), due=NOON.date(), extra=[1.5]),
            Invoice,
            '{"grandTotal":12345678901234567890.10,"due":"2030-01-01","extra":[1.5]}',
        ),
    ],
)
def test_a_value_comes_back_unchanged(value, annotation, text):
    assert codec.encode(value) == text
    assert repr(codec.decode(text, annotation)) == repr(value)


def test_a_time_keeps_its_offset():
    assert codec.encode([NOON]) == '["2030-01-01T12:00:00+00:00"]'
    for value in (NOON, NOON.astimezone(timezone(timedelta(seconds=3208)))):
        assert codec.decode(codec.encode(value), datetime) == value


def test_reads_what_other_languages_write():
    assert codec.decode('{"id":1.0,"price":"2.5","new":0}', Priced) == Priced(1, Decimal("2.5"))
    assert codec.decode('"2030-01-01T12:00:00.000000000Z"', datetime) == NOON


@pytest.mark.parametrize(
    ("text", "annotation", "message"),
    [
        ('{"items":[{}]}', Page[Line], "$.items[0].id: Field required"),
        ('{"id":"private"}', Line, "$.id: Input should be a valid integer"),
        ('{"id":1.5}', Line, "$.id: Input should be a valid integer"),
        ("1e999999999", int, "out of range"),
        ("1e99999999999999999999999", object, "out of range"),
        ("null", Line, "$: Input should be a dictionary"),
        ('"private"', Literal["a"], "Input should be 'a'"),
        ('{"due":"private"}', Invoice, "$.grandTotal: Field required"),
    ],
)
def test_a_mismatch_names_its_path_but_no_value(text, annotation, message):
    with pytest.raises(ValueError, match=re.escape(message)) as caught:
        codec.decode(text, annotation)
    assert "private" not in str(caught.value)


def test_refuses_what_json_would_spoil():
    class Login(pydantic.BaseModel):
        password: pydantic.SecretStr

    cycle = []
    cycle.append(cycle)
    for value in (
        float("nan"),
        Decimal("inf"),
        {1: 0, "1": 0},
        cycle,
        b"\xff",
        Login(password="x"),
    ):
        with pytest.raises((TypeError, ValueError)):
            codec.encode(value)


@pytest.mark.parametrize(
    "options",
    [
        {"thread_id": 42},
        {"thread_id": "ü" * 128},
        {"type": ""},
        {"type": "a\n"},
        {"priority": 10},
        {"tags": "vip"},
        {"tags": ["a"] * 9},
        {"delay": -1},
        {"delay": timedelta(days=401)},
        {"ttl": float("nan")},
        {"scheduled_at": NOON.replace(tzinfo=None)},
        {"delay": 0, "scheduled_at": NOON},
        {"dedup_mode": "replace"},
        {"delay": 1, "max_delay": 1},
        {"delay": 1, "max_delay": -1, "dedup_key": "k", "dedup_mode": "debounce"},
        {"dedup_window": math.nan},
        {"dedup_window": -math.inf},
        {"dedup_window": timedelta(days=31)},
        {"delay": math.inf},
        {"ttl": timedelta.max},
        {"traceparent": "x"},
    ],
)
def test_a_wrong_option_is_named(options):
    with pytest.raises((TypeError, ValueError), match=next(iter(options))):
        NewTask(None, **options)


@pytest.mark.parametrize("endless", [math.inf, timedelta.max])
def test_an_endless_window_or_backoff_is_the_longest(endless):
    task = encode_task(NewTask(0, dedup_window=endless, backoff=Backoff(1, max=endless)), codec)
    assert task["dedupWindowMs"] == task["backoff"]["maxMs"] == 30 * 86_400_000


@pytest.mark.parametrize(
    ("url", "key", "message"),
    [
        ("", "k", "SPOOL_URL"),
        ("spool.invalid", "k", "http://"),
        ("http://spool.invalid:99999", "k", "port"),
        ("http://spool..invalid", "k", "host"),
        ("http://spool.invalid", "", "SPOOL_API_KEY"),
        ("http://spool.invalid", "a b", "API key"),
    ],
)
def test_a_wrong_setting_is_named(url, key, message):
    with pytest.raises(ValueError, match=message):
        Client(url, key)


def test_errors_can_cross_processes():
    for error in (
        SpoolError("a", "No.", status=400),
        TaskFailedError("No.", state="CANCELLED"),
        RetryAfterError("No.", 5),
    ):
        copy = pickle.loads(pickle.dumps(error))
        assert (str(copy), vars(copy)) == ("No.", vars(error))


@pytest.mark.parametrize("number", [math.nan, math.inf])
def test_a_setting_is_never_nan_or_infinite(number):
    with pytest.raises(ValueError, match="not a JSON value"):
        encode_whole({"limits": {"maxInProgress": number}})
    with pytest.raises(ValueError, match="factor"):
        Backoff(1, factor=number)
    with pytest.raises(ValueError, match="ttl"):
        NewTask(1, ttl=number)
