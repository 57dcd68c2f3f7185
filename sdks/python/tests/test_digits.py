"""No digit is lost, although pydantic's own JSON parser rounds."""

from dataclasses import make_dataclass
from decimal import Decimal
from typing import Annotated, Any, TypedDict

import pytest
from pydantic import BaseModel, BeforeValidator, ConfigDict, create_model

from spool import JsonCodec, NewTask, Task, _json
from spool.testing import FakeClient

codec = JsonCodec()
LONG, ID = "1234567890123456.123456789", "9223372036854775807"
CLASSES = pytest.mark.parametrize(
    "holder",
    [
        lambda kind: make_dataclass("Data", [("n", kind)]),
        lambda kind: TypedDict("Typed", {"n": kind}),
        lambda kind: create_model("Lax", n=(kind, ...)),
        lambda kind: create_model("Strict", __config__=ConfigDict(strict=True), n=(kind, ...)),
    ],
)


def round_trip(holder, kind, digits):
    text = f'{{"n":{digits}}}'
    value = codec.decode(text, holder(kind))
    return value["n"] if isinstance(value, dict) else value.n, codec.encode(value)[5:-1]


@CLASSES
@pytest.mark.parametrize("digits", ["19.90", "19.9", "10.0", LONG, ID, "1" * 25])
@pytest.mark.parametrize(
    "kind", [Decimal, Decimal | None, Annotated[Decimal, BeforeValidator(lambda n: Decimal(n))]]
)
def test_a_decimal_keeps_every_digit(holder, kind, digits):
    value, written = round_trip(holder, kind, digits)
    assert (repr(value), written) == (repr(Decimal(digits)), digits)


@CLASSES
@pytest.mark.parametrize(
    ("kind", "digits", "expected"),
    [
        (int, ID, int(ID)),
        (int, "1" * 25, int("1" * 25)),
        (float, "19.90", 19.9),
        (float | Decimal, LONG, Decimal(LONG)),
        (Annotated[float, BeforeValidator(lambda n: n * 1.0)], "19.90", 19.9),
        (Any, ID, int(ID)),
        (Any, LONG, Decimal(LONG)),
        (Any, "19.90", 19.9),
    ],
)
def test_any_other_number_keeps_its_value(holder, kind, digits, expected):
    value, written = round_trip(holder, kind, digits)
    assert (repr(value), written) == (repr(expected), str(expected))


def test_a_typed_dict_can_inherit():
    class Priced(TypedDict):
        price: Decimal

    class Line(Priced, total=False):
        note: str

    assert repr(codec.decode('{"price":19.90}', Line)) == repr({"price": Decimal("19.90")})


def test_a_strict_model_stays_strict():
    class Order(BaseModel, strict=True):
        id: int
        total: Decimal

    with pytest.raises(ValueError, match="valid integer"):
        codec.decode('{"id":"7","total":19.90}', Order)


def test_a_handler_gets_its_payload_without_a_second_parse(monkeypatch):
    def handle(task: Task[list[Decimal]]):
        assert repr(task.payload) == repr([Decimal("19.90")])

    parsed, parse = [], _json.parse
    monkeypatch.setattr(_json, "parse", lambda text: parsed.append(text) or parse(text))
    FakeClient().run(handle, NewTask([Decimal("19.90")]))
    assert "[19.90]" not in parsed


@pytest.mark.parametrize("digits", ["19.90", "1E+2", "0.0000001", "1e999999999", "9" * 5_000])
def test_a_parsed_number_is_written_with_its_characters(digits):
    text = f'{{"n":[{digits},1.50]}}'
    assert _json.write_parsed(_json.parse(text)) == text


def test_bytes_are_written_only_as_a_parsed_number():
    with pytest.raises(ValueError, match="not a JSON value"):
        _json.write([b"1.5"])
