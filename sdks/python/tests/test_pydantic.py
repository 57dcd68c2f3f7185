"""A model arrives as pydantic's own round trip delivers it, but with exact numbers."""

import dataclasses
import json
import os
import random
from collections import deque
from collections.abc import Sequence
from datetime import UTC, date, datetime, timedelta
from decimal import Decimal
from enum import Enum
from pathlib import PurePosixPath
from typing import Annotated, Any, Literal, NamedTuple
from uuid import UUID

import pydantic
import pytest
from django.utils.functional import lazy
from pydantic import AliasChoices, AliasPath, BaseModel, ConfigDict, Field, TypeAdapter
from pydantic.alias_generators import to_camel
from typing_extensions import TypedDict

from spool import JsonCodec, NewTask, Task
from spool.testing import FakeClient

SEED = int(os.environ.get("SPOOL_TEST_SEED") or 1)
codec = JsonCodec()


class Rate(Enum):
    LOW = 0.1
    HIGH = 2.5


class Pair(NamedTuple):
    price: Decimal
    note: Any


FLOATS = [59.91, 0.1, 1.0, -0.0, 1e22, 5e-324, 1.7976931348623157e308]
DECIMALS = [Decimal(t) for t in ("19.90", "10", "1E+3", "0.1", "12345678901234567890.123456789")]
ANYTHING = [*FLOATS, 2**70, "1.5", None, True, [0.5, {"a": 59.91}]]
NOON = datetime(2030, 1, 1, 12, 0, 0, 5, UTC)
LEAVES = [
    (int, [0, -1, 2**70]),
    (float, FLOATS),
    (Decimal, DECIMALS),
    (Annotated[Decimal, pydantic.AfterValidator(lambda value: value)], DECIMALS),
    (str, ["", "ü🧵", "1.5"]),
    (bool, [True, False]),
    (bytes, [b"abc"]),
    (Any, ANYTHING),
    (pydantic.JsonValue, ANYTHING),
    (dict, [{"a": 59.91}]),
    (datetime, [NOON]),
    (timedelta, [timedelta(0), timedelta(days=-400, microseconds=1)]),
    (Rate, list(Rate)),
    (Literal["a", 1], ["a", 1]),
    (PurePosixPath, [PurePosixPath("/a")]),
    (int | float, [1, 1.0, 59.91]),
    (float | str, [59.91, "59.91"]),
    (UUID | str, [UUID(int=1), "a"]),
    (date | str, [NOON.date(), "a"]),
    (set[float], [{59.91}]),
    (Pair, [Pair(Decimal("19.90"), 59.91)]),
]
ALIASES = [
    lambda name: {},
    lambda name: {"alias": f"{name}A"},
    lambda name: {"serialization_alias": f"{name}S"},
    lambda name: {"validation_alias": f"{name}V"},
    lambda name: {
        "validation_alias": AliasChoices(f"{name}V", "v"),
        "serialization_alias": name * 2,
    },
    lambda name: {"validation_alias": AliasPath("deep", name, 1)},
]
CONFIGS = [{}, {"extra": "forbid"}, {"strict": True}, {"alias_generator": to_camel}]


def draw_type(draw, depth):
    """An annotation, and a function that draws its values."""
    if depth == 0 or draw.random() < 0.4:
        annotation, values = draw.choice(LEAVES)
        return annotation, lambda: draw.choice(values)
    if draw.random() < 0.3:
        return draw_model(draw, depth - 1)
    if draw.random() < 0.2:
        (cat, a), (dog, b) = (draw_model(draw, depth - 1, tag) for tag in ("cat", "dog"))
        tagged = Annotated[cat | dog, Field(discriminator="tag")]
        return tagged, lambda: draw.choice([a, b])()
    item, value = draw_type(draw, depth - 1)
    return draw.choice(
        [
            (list[item], lambda: [value(), value()]),
            (Sequence[item], lambda: [value()]),
            (tuple[item, ...], lambda: (value(), value())),
            (tuple[str, item], lambda: ("a", value())),
            (dict[int, item], lambda: {7: value()}),
            (list[item] | None, lambda: draw.choice([None, [value()]])),
        ]
    )


def draw_model(draw, depth, tag=None):
    fields = {f"field_{n}": draw_type(draw, depth) for n in range(draw.randint(1, 4))}
    model = pydantic.create_model(
        "Drawn",
        __config__=ConfigDict(**draw.choice(CONFIGS)),
        **{n: (kind, Field(**draw.choice(ALIASES)(n))) for n, (kind, _) in fields.items()},
        **({"tag": (Literal[tag], tag)} if tag else {}),
    )
    return model, lambda: model.model_construct(**{n: make() for n, (_, make) in fields.items()})


def test_drawn_models_arrive_as_in_the_round_trip_of_pydantic():
    draw = random.Random(SEED)
    for _ in range(int(os.environ.get("SPOOL_TEST_SEEDS") or 1) * 150):
        model, make = draw_model(draw, 2)
        for sent in (make(), make()):
            own = sent.model_dump_json(round_trip=True)
            expected = model.model_validate_json(own, by_alias=False, by_name=True)
            text = codec.encode(sent)
            assert repr(codec.decode(text, model)) == repr(expected), f"Seed {SEED}: {text}"


class Job(BaseModel):
    dry_run: bool = Field(False, serialization_alias="dryRun")
    data: dict[str, Any] = {}


class Other(BaseModel):
    data: dict[str, Any] = {}


class Swapped(BaseModel):
    a: int = Field(serialization_alias="b")
    b: int = Field(serialization_alias="a")


class Ends(BaseModel):
    first: Decimal = Field(validation_alias=AliasPath("all", 0))
    last: Decimal = Field(validation_alias=AliasPath("all", -1))


class Checked(BaseModel, extra="allow"):
    total: Annotated[Decimal, pydantic.BeforeValidator(lambda value: value + 0)]
    plain: Annotated[Decimal, pydantic.PlainValidator(Decimal)]
    either: str | Decimal
    job: Other | Job
    anything: Any

    @pydantic.model_validator(mode="before")
    @classmethod
    def look(cls, data):
        return data


class Wrapped(BaseModel):
    total: Decimal
    skipped: pydantic.SkipValidation[Decimal]
    data: dict[str, Any]

    @pydantic.model_validator(mode="before")
    @classmethod
    def unwrap(cls, data):
        return data.pop("body", {}) | data


class Loose(BaseModel):
    job: Job | dict[str, Any]


class Queued(BaseModel):
    prices: deque[Decimal]


class Tree(BaseModel):
    next_one: "Tree | Job | None" = Field(serialization_alias="next")


@dataclasses.dataclass
class Plain:
    job: Job
    data: dict[str, Any]
    bare: list | None
    total: Decimal | None
    wait: timedelta
    url: pydantic.HttpUrl


class Keyed(TypedDict):
    jobs: list[Other | Job]
    extra: Any


@pydantic.dataclasses.dataclass
class Validated:
    total: Decimal = Field(serialization_alias="sum")


JOB = Job(dry_run=True, data={"price": 59.91})
PRICE = Decimal("19.90")
URL = pydantic.HttpUrl("https://example.com/")
TREE = None
for _ in range(60):
    TREE = Tree(next_one=TREE)


@pytest.mark.parametrize(
    ("value", "annotation"),
    [
        (JOB, Job),
        (JOB, Other | Job),
        (deque([JOB]), deque[Job]),
        (Queued(prices=[PRICE]), Queued),
        (Other(), Other | dict[str, Any]),
        (JOB, int | Other | Job),
        (Swapped(a=1, b=2), Swapped),
        (Ends(all=[PRICE, 0, Decimal("1.10")]), Ends),
        (
            Checked(total=PRICE, plain=PRICE, either=PRICE, job=JOB, anything=[0.1], more=0.1),
            Checked,
        ),
        (Job(data={"long": DECIMALS[-1], "short": 0.1, "id": 2**70}, dry_run=True), Job),
        (TREE, Tree),
        (Loose(job=JOB), Loose),
        (Plain(JOB, {"a": 59.91, "b": DECIMALS[-1]}, [0.1], PRICE, timedelta(1.5), URL), Plain),
        ({"jobs": [JOB], "extra": 59.91}, Keyed),
        (Validated(PRICE), Validated),
    ],
)
# Pydantic warns whenever it writes a Decimal that has a PlainValidator.
@pytest.mark.filterwarnings("ignore:Pydantic serializer warnings")
def test_a_value_comes_back_unchanged(value, annotation):
    assert repr(codec.decode(codec.encode(value), annotation)) == repr(value)


def test_writes_the_aliases_and_reads_both_names():
    assert codec.encode(JOB) == '{"dryRun":true,"data":{"price":59.91}}'
    assert codec.decode('{"dry_run":true,"data":{"price":59.910}}', Job) == JOB
    assert str(codec.decode('{"all":[1.10,2.20]}', Ends).last) == "2.20"


def test_a_validator_can_move_numbers():
    text = '{"skipped":0.1,"body":{"total":19.90,"data":{"price":59.91}}}'
    expected = Wrapped(total=PRICE, skipped=Decimal("0.1"), data=JOB.data)
    assert repr(codec.decode(text, Wrapped)) == repr(expected)


def test_a_number_outside_any_field_stays_a_decimal():
    for annotation in (object, Any, dict, dict[str, Any]):
        assert repr(codec.decode('{"a":19.90}', annotation)) == repr({"a": PRICE})


def test_a_timedelta_is_written_and_read_as_pydantic_does():
    draw, adapter = random.Random(SEED), TypeAdapter(timedelta)
    drawn = [timedelta(seconds=draw.uniform(-1, 1) * 10 ** draw.randint(0, 9)) for _ in range(200)]
    for value in (*drawn, timedelta(0), timedelta(365), timedelta(seconds=10), timedelta.max):
        assert codec.encode(value) == adapter.dump_json(value).decode()
        assert codec.decode(codec.encode(value), timedelta) == value
    for text in ('"PT-1H-30M"', "-5400.0"):
        assert codec.decode(text, timedelta) == timedelta(minutes=-90)
    for text in ('"P"', '"1"', "1e999999", "1e15"):
        with pytest.raises(ValueError, match=r"valid timedelta|out of range"):
            codec.decode(text, timedelta)


def test_a_lazy_string_is_written_as_its_text():
    text = lazy(lambda: "Hallo", str)()

    class Mail(BaseModel):
        subject: str = text
        data: Any

    assert json.loads(codec.encode([{text: text}, Mail(data=[text])])) == [
        {"Hallo": "Hallo"},
        {"subject": "Hallo", "data": ["Hallo"]},
    ]
    with pytest.raises(TypeError, match="Cannot write"):
        codec.encode(lazy(list, list)())
    with pytest.raises(TypeError, match="Cannot write"):
        codec.encode(Mail(data=object()))


def test_the_fake_delivers_payloads_and_follow_ups_alike():
    def handle(task: Task[Job]):
        task.follow_up(NewTask(task.payload))
        return json.dumps(task.payload.data)

    run = FakeClient().run(handle, NewTask(JOB))
    assert (run.result, run.follow_ups(Job)[0].payload) == ('{"price": 59.91}', JOB)
