"""A constraint applies wherever it is written."""

from dataclasses import dataclass
from decimal import Decimal
from typing import Annotated, Generic, Literal, NotRequired, TypeAliasType, TypedDict, TypeVar

import pytest
from annotated_types import Gt, Len
from pydantic import AfterValidator, BaseModel, BeforeValidator, Field, StringConstraints

from spool import InvalidPayloadError, JsonCodec, NewTask, Task, TaskDefinition, Worker
from spool.testing import FakeClient

T = TypeVar("T")
Positive = Annotated[int, Field(gt=0)]


@dataclass
class Line:
    count: "Positive"


@dataclass
class NamedLine(Line):
    name: str


@dataclass
class Box(Generic[T]):
    item: T


@dataclass
class LineBox(Box[Line]):
    pass


class Counts(TypedDict):
    inner: NotRequired[Positive]
    outer: Annotated[NotRequired[int], Gt(0)]


class Cat(BaseModel):
    tag: Literal["cat"] = "cat"


class Dog(BaseModel):
    tag: Literal["dog"] = "dog"


def received(annotation, payload):
    seen = []

    def handler(task):
        seen.append(task.payload)

    handler.__annotations__["task"] = annotation
    FakeClient().run(handler, NewTask(payload))
    return seen[0]


@pytest.mark.parametrize(
    ("annotation", "good", "value", "bad"),
    [
        (Positive, 1, 1, 0),
        (Positive, 1, 1, "one"),
        ("Positive", 1, 1, 0),
        (TypeAliasType("Alias", Positive), 1, 1, 0),
        (Positive | None, None, None, 0),
        (Annotated[int | None, Gt(0)], None, None, 0),
        (Positive | str, "a", "a", 0),
        (list[Positive], [1], [1], [1, 0]),
        (dict[Positive, int], {"1": 0}, {1: 0}, {"0": 1}),
        (Annotated[list[Counts], Len(1)], [{}], [{}], []),
        (Annotated[list[Line], Field(max_length=1)], [Line(1)], [Line(1)], [Line(1)] * 2),
        (Annotated[Decimal, Field(decimal_places=1)], 0.1, Decimal("0.1"), 0.11),
        (Annotated[str, StringConstraints(pattern="^a", to_upper=True)], "ab", "AB", "b"),
        (Annotated[str, AfterValidator(int), {"a": "note"}], "1", 1, "a"),
        (Annotated[int, BeforeValidator(len), Gt(1), {"a": "note"}], "ab", 2, "a"),
        (Annotated[Cat | Dog, Field(discriminator="tag")], Dog(), Dog(), {}),
        (Line, Line(1), Line(1), Line(0)),
        (Annotated[Line, "a note"] | NamedLine, NamedLine(1, "a"), NamedLine(1, "a"), Line(0)),
        (Box[Positive], Box(1), Box(1), Box(0)),
        (LineBox, Box(Line(1)), LineBox(Line(1)), Box(Line(0))),
        (Counts, {}, {}, {"inner": 0}),
        (Counts, {"outer": 1}, {"outer": 1}, {"outer": 0}),
    ],
)
def test_checks_a_payload(annotation, good, value, bad):
    assert received(Task[annotation], good) == value
    with pytest.raises(InvalidPayloadError):
        received(Task[annotation], bad)


@pytest.mark.parametrize(
    "annotation",
    [
        "Task[Positive]",
        Annotated[Task[Positive], "a note"],
        TypeAliasType("Job", Task[T], type_params=(T,))[Positive],
    ],
)
def test_looks_through_the_annotation_of_a_handler(annotation):
    assert received(annotation, 1) == 1
    with pytest.raises(InvalidPayloadError, match="greater than 0"):
        received(annotation, 0)


@pytest.mark.parametrize(("defined", "annotated"), [(Positive, int), (int, Positive)])
def test_checks_the_payload_of_a_definition(defined, annotated):
    definition, worker = TaskDefinition("q", "count", defined), Worker("q")

    @worker.handler_for(definition)
    def count(task: Task[annotated]):
        return task.payload

    assert FakeClient().run(worker, definition.task(1)).result == 1
    with pytest.raises(InvalidPayloadError):
        FakeClient().run(worker, definition.task(0))


def test_checks_any_decoded_value():
    with pytest.raises(ValueError, match=r"\$\[0\]: Input should be greater than 0"):
        JsonCodec().decode("[0]", list[Positive])
