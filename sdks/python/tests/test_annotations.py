"""Annotations with names that do not exist when a handler is registered."""

import sys
from datetime import date
from types import ModuleType
from typing import Annotated, NotRequired, ReadOnly

import pydantic
import pytest
from typing_extensions import TypedDict

from spool import InvalidPayloadError, JsonCodec, NewTask
from spool.testing import FakeClient

HEAD = """
import functools, os
from dataclasses import dataclass
from datetime import date
from typing import TYPE_CHECKING, Annotated, Generic, TypedDict, TypeVar
import pydantic
from spool import Task, TaskDefinition, Worker

if TYPE_CHECKING:
    from collections.abc import Iterator
    from billing import Receipt

worker = Worker("q")

def decorated(function):
    @functools.wraps(function)
    def call(task):
        return function(task)
    return call
"""

ORDER = """
@dataclass
class Order:
    day: date
"""


@pytest.fixture
def load(monkeypatch):
    def load(code, postponed=False):
        module = ModuleType("annotated_shop")
        monkeypatch.setitem(sys.modules, module.__name__, module)
        exec("from __future__ import annotations\n" * postponed + HEAD + code, vars(module))
        return module

    return load


def result_of(shop, payload, type="a"):
    return FakeClient().run(shop.worker, NewTask(payload, type=type)).result


HANDLERS = {
    "function": """
@worker.handler("a")
def handle(task: Task[Order], receipt: Receipt | None = None) -> Receipt:
    return task.payload.day.year
""",
    "async": """
@worker.handler("a")
async def handle(task: Task[Order]) -> list[Receipt]:
    return task.payload.day.year
""",
    "decorated": """
@worker.handler("a")
@decorated
def handle(task: Task[Order]) -> Receipt:
    return task.payload.day.year
""",
    "partial": """
def handle(receipt: Receipt, task: Task[Order]):
    return task.payload.day.year
worker.handler("a")(functools.partial(handle, None))
""",
    "method": """
class Shop:
    def handle(self, task: Task[Order]) -> Receipt:
        return task.payload.day.year
worker.handler("a")(Shop().handle)
""",
    "object": """
class Shop:
    def __call__(self, task: Task[Order]) -> Receipt:
        return task.payload.day.year
worker.default_handler(Shop())
""",
    "annotation that only a type checker can read": """
@worker.handler("a")
def handle(task: Task[Order], other: os.Missing = None) -> date[int]:
    return task.payload.day.year
""",
    "middleware": """
@worker.middleware
def surround(task: Task[Receipt]) -> Iterator[None]:
    yield
@worker.handler("a")
def handle(task: Task[Order]):
    return task.payload.day.year
""",
}


@pytest.mark.parametrize("postponed", [False, True])
@pytest.mark.parametrize("form", HANDLERS)
def test_only_the_payload_class_must_exist_and_it_can_come_later(load, form, postponed):
    assert result_of(load(HANDLERS[form] + ORDER, postponed), {"day": "2030-01-02"}) == 2030


@pytest.mark.parametrize("annotation", ["Task[Receipt]", "Task[list[Receipt] | None]", "Receipt"])
def test_a_payload_class_that_never_exists_is_named(load, annotation):
    shop = load(f'@worker.handler("a")\ndef handle(task: {annotation}): ...')
    with pytest.raises(TypeError, match=r"handler handle: name 'Receipt' .* outside TYPE_CHECKING"):
        shop.worker.start()


def test_a_definition_stands_in_for_a_class_that_never_exists(load):
    shop = load(f"""{ORDER}
@worker.handler_for(TaskDefinition("q", "a", Order))
def handle(task: Task[Receipt]):
    return task.payload.day.year
""")
    assert result_of(shop, {"day": "2030-01-02"}) == 2030


def test_validators_bounds_and_the_arguments_of_a_model_can_come_later(load):
    shop = load(f"""
T = TypeVar("T")
class Page(pydantic.BaseModel, Generic[T]):
    item: T

@worker.handler("page")
def page(task: Task[Page[Order]]) -> Receipt:
    return task.payload.item.day.year

@worker.handler("a")
def count(task: Task[Annotated[int, pydantic.Field(lt=MOST), pydantic.AfterValidator(double)]]):
    return task.payload

MOST = 5
def double(number): return 2 * number
{ORDER}""")
    assert result_of(shop, {"item": {"day": "2030-01-02"}}, "page") == 2030
    assert result_of(shop, 4) == 8
    with pytest.raises(InvalidPayloadError):
        result_of(shop, 5)


@pytest.mark.parametrize("decorator", ["", "@decorated"])
@pytest.mark.parametrize("scope", ["if True:", "@lambda run: run()\ndef register():"])
@pytest.mark.parametrize("returned", ["str", "Receipt"])
def test_a_name_keeps_the_value_that_it_had_at_the_registration(load, scope, decorator, returned):
    code = f"""
{scope}
    class Local(pydantic.BaseModel):
        id: int
    for kind in (Local, dict):
        @worker.handler(kind.__name__)
        {decorator}
        def handle(task: Task[kind]) -> {returned}:
            return type(task.payload).__name__
"""
    shop = load(code, postponed=False)
    assert [result_of(shop, {"id": 1}, name) for name in ("Local", "dict")] == ["Local", "dict"]


def test_the_constructor_of_a_dataclass_can_name_anything(load, caplog):
    shop = load("""
@dataclass(init=False)
class Order:
    day: date
    def __init__(self, day: date, receipt: Receipt | None = None):
        self.day = day

@worker.handler("a")
def handle(task: Task[Order]):
    return task.payload.day.year
""")
    with pytest.raises(InvalidPayloadError):
        result_of(shop, {"day": "never"})
    assert "cannot read its payload" not in caplog.text


class Marked(TypedDict):
    day: ReadOnly[date]
    count: ReadOnly[NotRequired[Annotated[int, pydantic.Field(gt=0)]]]
    until: NotRequired[ReadOnly[date]]


@pytest.mark.filterwarnings("ignore:.*ReadOnly")
def test_the_fields_of_a_typed_dict_can_be_read_only():
    decode = JsonCodec().decode
    assert decode('{"day":"2030-01-02"}', Marked) == {"day": date(2030, 1, 2)}
    assert decode('{"day":"2030-01-02","until":"2031-01-02"}', Marked)["until"].year == 2031
    for text, message in (
        ("{}", "day: Field required"),
        ('{"day":"2030-01-02","count":0}', "than 0"),
    ):
        with pytest.raises(ValueError, match=message):
            decode(text, Marked)
