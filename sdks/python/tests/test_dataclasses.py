"""A dataclass that was not written for pydantic arrives as it was sent, or is refused."""

import json
import sys
from dataclasses import asdict, dataclass, field, make_dataclass
from datetime import date, datetime
from types import ModuleType
from typing import Annotated, NamedTuple, NewType, NotRequired, TypedDict

import pydantic
import pytest

from spool import JsonCodec, Task, TaskDefinition, Worker
from spool.testing import FakeClient

codec = JsonCodec()
IMPORTS = """
from dataclasses import dataclass, field
from datetime import date
from typing import NamedTuple, Optional, TypedDict
DAY = date(2024, 1, 2)
"""
VISIT = "@dataclass\nclass Visit:\n date: date | None = None\n"


@pytest.mark.parametrize("future", ["", "from __future__ import annotations"])
@pytest.mark.parametrize(
    ("source", "value"),
    [
        ("@dataclass\nclass A:\n date: date | None = None", "A(DAY)"),
        ("@dataclass\nclass A:\n date: Optional[date] = None", "A(DAY)"),
        ("@dataclass\nclass A:\n date: 'date | None' = None", "A(DAY)"),
        ("@dataclass\nclass A:\n date: date = DAY", "A(DAY)"),
        ("@dataclass\nclass A:\n date: date = field(default_factory=date.today)", "A(DAY)"),
        ("@dataclass(slots=True)\nclass A:\n date: str\n end: date", "A('today', DAY)"),
        ("@dataclass\nclass A:\n days: list[date]\n def list(self): ...", "A([DAY])"),
        ("@dataclass\nclass A:\n kids: list[A]\n date: date | None = None", "A([A([], DAY)])"),
        (VISIT + "@dataclass\nclass A(Visit):\n n: int = 1", "A(DAY)"),
        (VISIT + "@dataclass\nclass A[T: Visit]:\n item: T", "A(Visit(DAY))"),
        (VISIT + "class A(TypedDict):\n visits: list[Visit]", "{'visits': [Visit(DAY)]}"),
        (VISIT + "class A(NamedTuple):\n visit: Visit", "A(Visit(DAY))"),
        (VISIT + "type A = list[A] | Visit", "[[Visit(DAY)]]"),
    ],
)
def test_a_member_can_have_the_name_of_a_type(future, source, value, monkeypatch):
    module = ModuleType("visits")
    monkeypatch.setitem(sys.modules, "visits", module)
    exec(f"{future}{IMPORTS}{source}\nvalue = {value}", vars(module))
    assert codec.decode(codec.encode(module.value), module.A) == module.value


def test_a_generated_class_keeps_its_types():
    kind = make_dataclass("Log", [("datetime", datetime), ("days", list[date])])
    log = kind(datetime.fromisoformat("2024-01-02T03:04:05Z"), [date(2024, 1, 2)])
    assert codec.decode(codec.encode(log), kind) == log


def row_with(metadata, kind=str):
    return make_dataclass("Row", [("code", kind, field(metadata=metadata))])


@pytest.mark.parametrize(
    "metadata",
    [
        {"help": "The code", "choices": ["a"], "required": True, "validate": len},
        {"title": "Code", "description": "A code", "examples": ["a"], "deprecated": True},
        {"serialize": None, "deserialize": None, "alias": None},
        {"dataclasses_json": {"exclude": bool}, "sa": object()},
        {"exclude": False, "strict": False, "frozen": True},
    ],
)
def test_metadata_that_changes_no_value_is_ignored(metadata):
    kind = row_with(metadata)
    assert codec.encode(kind("abcd")) == '{"code":"abcd"}'
    assert codec.decode('{"code":"abcd"}', kind) == kind("abcd")


@pytest.mark.parametrize(
    ("key", "value"),
    [("alias", "Code"), ("exclude", True), ("max_length", 3), ("gt", 0), ("default", None)],
)
def test_a_setting_in_metadata_is_refused_before_a_task_is_stored_or_run(key, value):
    kind, fake = row_with({key: value}), FakeClient()
    message = rf"'{key}' in the metadata of Row\.code .* Field\({key}=\.\.\.\)"
    with pytest.raises(TypeError, match=message):
        fake.enqueue_defined(TaskDefinition("q", "row", kind).task(kind("abcd")))
    worker = Worker("q", client=fake)

    @worker.default_handler
    def handle(task: Task[kind]): ...

    with pytest.raises(TypeError, match=message), worker:
        pass


Aliased = row_with({"alias": "Code"})


@dataclass
class Page[T]:
    items: list[T]


@dataclass
class Rows(Page[Aliased]):
    pass


@dataclass
class Order:
    @dataclass
    class Line:
        code: str = field(metadata={"alias": "Code"})

    line: "Line"


class Named(TypedDict):
    row: NotRequired[Aliased]


class Pair(NamedTuple):
    row: Aliased


@pytest.mark.parametrize(
    "annotation",
    [dict[str, Aliased | None], Page[Aliased], Rows, Order, Named, Pair, NewType("New", Aliased)],
)
def test_a_setting_is_found_at_any_depth(annotation):
    with pytest.raises(TypeError, match="'alias' in the metadata"):
        codec.decode("{}", annotation)


def test_a_plain_task_is_refused_only_if_it_would_be_written_wrongly():
    assert codec.encode(Aliased("a")) == '{"code":"a"}'
    upper = Annotated[str, pydantic.PlainSerializer(str.upper)]
    for kind in (
        row_with({"exclude": True}),
        row_with({"alias": "Code"}, upper),
        row_with({"pattern": "(?=a)"}, upper),
    ):
        with pytest.raises(TypeError, match="in the metadata of Row"):
            codec.encode(kind("a"))


def test_the_settings_apply_in_a_class_of_pydantic():
    class Model(pydantic.BaseModel):
        row: Aliased

    @pydantic.with_config({})
    @dataclass
    class Configured:
        row: Aliased

    for kind in (Model, Configured):
        assert codec.decode('{"row":{"Code":"a"}}', kind).row == Aliased("a")


def test_a_subclass_can_replace_the_field():
    @dataclass
    class Plain(Aliased):
        code: str

    assert codec.decode('{"code":"a"}', Plain) == Plain("a")


def test_another_codec_may_use_the_metadata():
    class OwnCodec:
        def encode(self, value):
            return json.dumps(asdict(value))

        def decode(self, text, annotation):
            return annotation(**json.loads(text))

    definition, fake = TaskDefinition("q", "row", Aliased), FakeClient(codec=OwnCodec())
    worker = Worker("q", client=fake)
    got = []
    worker.handler_for(definition)(lambda task: got.append(task.payload))
    with worker:
        fake.run(worker, definition.task(Aliased("a")))
    assert got == [Aliased("a")]
