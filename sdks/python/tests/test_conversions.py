"""The class of a value follows its annotation, whatever its spelling is."""

from dataclasses import dataclass, make_dataclass
from datetime import date, datetime, timedelta
from decimal import Decimal
from typing import Annotated, Any, NamedTuple

import pytest
from pydantic import AliasPath, BaseModel, BeforeValidator, Field, create_model, model_validator

from spool import JsonCodec

codec = JsonCodec()
ID = "1234567890123456789"
SPELLINGS = pytest.mark.parametrize("text", ["1.15", "2.50", "1e-7", "0.00005"])


def in_dataclass(kind, text):
    return codec.decode(f'{{"n":{text}}}', make_dataclass("Data", [("n", kind)])).n


def in_model(kind, text, **config):
    model = create_model("Model", __config__=config, n=(kind, ...))
    return codec.decode(f'{{"n":{text}}}', model).n


@dataclass
class Exact:
    amount: Decimal


@dataclass
class Rough:
    amount: float


class Pair(NamedTuple):
    exact: Decimal
    rough: float


@SPELLINGS
def test_the_validator_of_a_model_sees_the_class_of_each_field(text):
    seen = []

    class Line(BaseModel, extra="allow"):
        price: Decimal = Field(alias="unitPrice")
        tax: Decimal = Field(validation_alias=AliasPath("taxes", 0))
        weight: float
        note: Any
        parts: list["Line"] = []

        @model_validator(mode="before")
        @classmethod
        def look(cls, data):
            seen.append(repr(data))
            return data

    members = '"unitPrice":N,"taxes":[N],"weight":N,"note":N,"more":N'.replace("N", text)
    codec.decode(f'{{{members},"parts":[{{{members}}}]}}', Line)
    exact, rough = Decimal(text), float(text)
    part = {"unitPrice": exact, "taxes": [exact], "weight": rough, "note": rough, "more": rough}
    assert seen == [repr(part | {"parts": [part]}), repr(part)]


@SPELLINGS
@pytest.mark.parametrize("read", [in_dataclass, in_model])
def test_the_validator_of_a_field_sees_the_class_of_each_item(read, text):
    seen = []
    look = BeforeValidator(lambda value: seen.append(repr(value)) or value)
    for kind in (list[Decimal], tuple[float, ...], tuple[Decimal, float], Pair):
        read(Annotated[kind, look], f"[{text},{text}]")
    exact, rough = Decimal(text), float(text)
    assert seen == [repr([exact] * 2), repr([rough] * 2), *[repr([exact, rough])] * 2]


@SPELLINGS
def test_a_constructor_sees_a_decimal_and_an_extra_field_is_a_float(text):
    class Line(BaseModel):
        price: Decimal

        def __init__(self, price):
            super().__init__(price=price * Decimal(3))

    class Open(BaseModel, extra="allow"):
        pass

    assert codec.decode(f'{{"price":{text}}}', Line).price == Decimal(text) * 3
    assert repr(codec.decode(f'{{"more":{text}}}', Open).more) == repr(float(text))


@pytest.mark.parametrize("read", [in_dataclass, in_model])
@pytest.mark.parametrize(
    ("kind", "text", "expected"),
    [
        (Decimal | float, ID, Decimal(ID)),
        (float | Decimal, ID, Decimal(ID)),
        (Decimal | float, "20", Decimal(20)),
        (float | Decimal, f'"{ID}"', Decimal(ID)),
        (Decimal | float | int, "20", 20),
        (Exact | Rough, '{"amount":19.99}', Exact(Decimal("19.99"))),
        (Rough | Exact, f'{{"amount":{ID}}}', Exact(Decimal(ID))),
        (list[Decimal] | list[float], "[19.99,20]", [Decimal("19.99"), Decimal(20)]),
    ],
)
def test_a_union_prefers_a_decimal_to_a_float(read, kind, text, expected):
    assert repr(read(kind, text)) == repr(expected)


@pytest.mark.parametrize("kind", [datetime, date, timedelta, Decimal])
@pytest.mark.parametrize("text", ["20240105", "10115", "10:00", "2024-01-05"])
def test_a_string_stays_a_string_in_a_union_of_a_dataclass(kind, text):
    assert in_dataclass(kind | str | None, f'"{text}"') == text


def test_a_union_of_a_model_converts_a_string():
    assert in_model(Decimal | str, '"12.5"') == Decimal("12.5")
    assert in_model(date | str, '"2024-01-05"') == date(2024, 1, 5)


@pytest.mark.parametrize(("kind", "text"), [(float, '"5"'), (float, "true"), (datetime, "5")])
def test_a_strict_field_refuses_a_conversion(kind, text):
    with pytest.raises(ValueError, match="Input should be a valid"):
        in_model(kind, text, strict=True)
    with pytest.raises(ValueError, match="Input should be a valid"):
        in_dataclass(Annotated[kind, Field(strict=True)], text)


@pytest.mark.parametrize(
    ("kind", "text"),
    [(datetime, "2024-01-01 10:00:00+00"), (datetime, "20240101T100000"), (date, "20240101")],
)
def test_a_dataclass_reads_every_time_that_python_reads(kind, text):
    assert in_dataclass(kind, f'"{text}"') == kind.fromisoformat(text)
