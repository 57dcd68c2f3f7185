"""The codec works with what a later release of pydantic may add or move."""

from dataclasses import dataclass
from pathlib import Path
from typing import Annotated, NamedTuple

import pytest
from pydantic import Field, GetPydanticSchema, PlainSerializer
from pydantic_core import core_schema

from spool import JsonCodec
from spool._numbers import Position
from spool._reading import _adapt, _Context, _with_extras
from spool._writing import _has_serializer, _revealing


class Bounds(NamedTuple):
    low: int
    high: int


# Today's pydantic refuses these kinds, so the tests call the steps that precede it.
@pytest.mark.parametrize(
    "members",
    [
        {},
        {"items_schema": {"type": "int"}},
        {"fields": [{"type": "later-field", "schema": {"type": "int"}}]},
        {"fields": ["x", "y"]},
        {"keys_schema": {"type": "int"}, "values_schema": {"type": "int"}},
        {"bounds": Bounds(1, 2)},
    ],
)
def test_passes_on_an_unknown_kind_of_schema(members):
    schema = {"type": "later", **members}
    adapted = _adapt(_with_extras(schema), _Context({}, has_union=False))
    # The key of a JSON object is a string, whatever holds it.
    adapted.get("keys_schema", {}).pop("strict", None)
    assert adapted == schema
    assert _revealing(schema, keeps_subclasses=True) == schema
    assert not _has_serializer(schema)
    position = Position([schema], {})
    assert position.for_validator({"x": [1]}) == position.for_union({"x": [1]}) == {"x": [1]}


def test_reads_a_kind_of_schema_that_the_codec_does_not_name():
    parameter = core_schema.arguments_parameter("low", core_schema.int_schema())
    call = core_schema.call_schema(core_schema.arguments_schema([parameter]), lambda low: low + 1)
    annotation = Annotated[int, GetPydanticSchema(lambda *_: call)]
    assert JsonCodec().decode('{"low": 1}', annotation) == 2


@pytest.mark.parametrize(
    ("module", "text"),
    [("pydantic.moved", '{"path":"a"}'), ("pydantic_extra_types.paths", '{"Path":"a"}')],
)
def test_knows_the_serializers_of_pydantic_in_any_of_its_modules(module, text):
    def write(value):
        return str(value)

    write.__module__ = module

    # A dataclass is written with its aliases only if it has a serializer of the user.
    @dataclass
    class File:
        path: Annotated[Path, PlainSerializer(write), Field(alias="Path")]

    assert JsonCodec().encode(File(Path("a"))) == text
