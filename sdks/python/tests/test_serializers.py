"""A handler gets the value that the client has enqueued, whatever else its annotation is for."""

import json
from dataclasses import dataclass, make_dataclass
from datetime import datetime, timezone
from decimal import Decimal
from enum import Enum
from typing import Annotated, Literal, TypedDict

import pytest
from pydantic import (
    AfterValidator,
    Base64Str,
    BaseModel,
    BeforeValidator,
    Field,
    Json,
    PlainSerializer,
    PlainValidator,
    SkipValidation,
    TypeAdapter,
    WrapSerializer,
    WrapValidator,
    field_serializer,
)
from typing_extensions import TypeAliasType

from spool import InvalidPayloadError, JsonCodec, NewTask, Task, Worker
from spool.testing import FakeClient


def from_cents(value):
    return Decimal(value) / 100


def to_cents(value):
    return int(value * 100)


READ, WRITE = BeforeValidator(from_cents), PlainSerializer(to_cents)
Cents = Annotated[Decimal, READ, WRITE]
Positive = Annotated[Decimal, Field(gt=0)]
TWENTY = Decimal(20)
NOON = datetime(2030, 1, 2, 12, tzinfo=timezone.utc)
Epoch = Annotated[
    datetime,
    BeforeValidator(lambda seconds: datetime.fromtimestamp(seconds, timezone.utc)),
    PlainSerializer(datetime.timestamp),
]


class Kind(Enum):
    REFUND = 1


class Color(str, Enum):
    RED = "red"


@dataclass
class Payment:
    amount: Cents
    kind: Literal["payment"] = "payment"


@dataclass
class Note:
    count: Annotated[int, Field(alias="Count")] = 0
    kind: Literal["note"] = "note"


@dataclass
class Refund:
    kind: Literal[Kind.REFUND]


@dataclass
class Ping:
    kind: Literal["ping"]


@dataclass
class Invoice:
    amount: Annotated[Decimal, READ]

    @field_serializer("amount")
    def in_cents(self, amount):
        return to_cents(amount)


class Row(TypedDict):
    amount: Cents


class Model(BaseModel):
    amount: Cents


def handler_of(annotation):
    def handler(task):
        handler.payload = task.payload

    handler.__annotations__["task"] = Task[annotation]
    return handler


def received(annotation, payload, codec=None):
    handler = handler_of(annotation)
    FakeClient(codec=codec).run(handler, NewTask(payload))
    return handler.payload


def tagged(union):
    return Annotated[union, Field(discriminator="kind")]


@pytest.mark.parametrize(
    "serializer", [WRITE, WrapSerializer(lambda value, inner: to_cents(value))]
)
@pytest.mark.parametrize(
    "validator",
    [
        READ,
        AfterValidator(from_cents),
        PlainValidator(from_cents),
        WrapValidator(lambda value, inner: from_cents(inner(value))),
    ],
)
def test_skips_a_validator_that_has_a_serializer(validator, serializer):
    amount = Annotated[Decimal, validator, serializer, Field(ge=1)]
    order = make_dataclass("Order", [("amount", amount)])
    assert received(order, order(TWENTY)) == order(TWENTY)
    assert received(order, order(2000), JsonCodec(expect_serialized=True)) == order(TWENTY)
    with pytest.raises(InvalidPayloadError, match="greater than or equal to 1"):
        received(order, order(Decimal("0.5")))


@pytest.mark.parametrize(
    ("annotation", "value"),
    [
        (Cents, TWENTY),
        (Cents | None, TWENTY),
        (Cents | str, TWENTY),
        (list[Cents], [TWENTY]),
        (dict[Cents, Cents], {TWENTY: TWENTY}),
        (Row, {"amount": TWENTY}),
        (Invoice, Invoice(TWENTY)),
        (Model, Model(amount=2000)),
        (TypeAliasType("Money", Cents), TWENTY),
        (Annotated[TypeAliasType("Money", Annotated[Decimal, READ]), WRITE], TWENTY),
        (Annotated[Annotated[Decimal, WRITE] | None, READ], TWENTY),
        (Annotated[list[Annotated[Decimal, READ]], PlainSerializer(list)], [TWENTY]),
        (Annotated[list[Cents], BeforeValidator(list), Field(min_length=1)], [TWENTY]),
        (Annotated[Decimal, Field(ge=100), AfterValidator(from_cents), WRITE], TWENTY),
        (tagged(Payment | Note), Payment(TWENTY)),
        (Epoch, NOON),
        (Base64Str, "aGVsbG8="),
        (Json[list[int]], [1]),
        # Pydantic cannot apply the rest to what the client writes.
        (tagged(Note | Ping), Note(3)),
        (SkipValidation[datetime], NOON),
        (tagged(Refund | Ping), Refund(Kind.REFUND)),
        (Annotated[list[str], BeforeValidator(lambda text: text.split(","))], ["a"]),
        (Annotated[str | None, AfterValidator(str.lower)], None),
        (Annotated[int, AfterValidator(lambda value, info: info.data["limit"])], 1),
        (Annotated[int | str, Field(union_mode="left_to_right")], "1"),
        (Annotated[str, Field(pattern="^(?!x)")], "a"),
        (Annotated[Color, Field(pattern="^r")], Color.RED),
    ],
)
def test_keeps_a_payload_and_a_result(annotation, value):
    assert repr(received(annotation, value)) == repr(value)
    assert repr(JsonCodec().decode(JsonCodec().encode(value), annotation)) == repr(value)


@pytest.mark.parametrize(
    ("annotation", "value"),
    [
        (Annotated[Decimal, Field(ge=100), AfterValidator(from_cents), WRITE], Decimal("0.5")),
        (Annotated[list[Cents], BeforeValidator(list), Field(min_length=2)], [TWENTY]),
        (Annotated[int, AfterValidator(lambda value, info: info.data["limit"]), Field(gt=0)], 0),
        (tagged(Refund | Ping), {"kind": "other"}),
        (Cents, "many"),
        (Epoch, "soon"),
    ],
)
def test_still_refuses_a_wrong_payload(annotation, value):
    with pytest.raises(InvalidPayloadError):
        received(annotation, value)


def test_applies_a_validator_without_a_serializer_once():
    assert received(list[Annotated[Decimal, READ] | None], [2000]) == [TWENTY]
    assert received(Annotated[Decimal, AfterValidator(from_cents), Field(gt=0)], 2000) == TWENTY


def test_reads_a_payload_that_can_only_be_the_serialized_form():
    assert received(tuple[Cents, Epoch], [2000, NOON.timestamp()]) == (TWENTY, NOON)
    imaginary = Annotated[complex, PlainValidator(complex), PlainSerializer(str)]
    assert received(imaginary, "1j") == 1j
    assert received(imaginary, "1j", Own(JsonCodec().decode)) == 1j


@pytest.mark.parametrize(("expect", "warnings"), [(None, 1), (True, 0), (False, 0)])
def test_warns_at_the_start_until_the_codec_has_a_choice(expect, warnings, caplog):
    worker = Worker("q", client=FakeClient(codec=JsonCodec(expect_serialized=expect)))
    worker.handler("pay")(handler_of(list[Payment]))
    worker.handler("model")(handler_of(Model))
    with worker:
        assert ["at $[].amount" in line for line in caplog.messages] == [True] * warnings


class Own(JsonCodec):
    def __init__(self, read):
        self.read = read

    def decode(self, text, annotation):
        return self.read(text, annotation)


def test_a_subclass_of_the_codec_can_have_a_further_base():
    @dataclass
    class Cipher:
        key: str

    class Encrypting(JsonCodec, Cipher):
        pass

    assert Encrypting("secret").key == "secret"


def only_decimals(text, annotation):
    if annotation is not Decimal:
        raise ValueError("The class is unknown.")
    return Decimal(text)


@pytest.mark.parametrize("annotation", [Cents, Positive])
@pytest.mark.parametrize(
    "read",
    [
        only_decimals,
        lambda text, annotation: {Decimal: Decimal}[annotation](text),
        lambda text, annotation: Decimal(text) if annotation is Decimal else json.loads(text),
        lambda text, annotation: TypeAdapter(annotation).validate_json(text),
    ],
)
def test_a_custom_codec_need_not_know_annotated(read, annotation):
    assert repr(received(annotation, TWENTY, Own(read))) == repr(TWENTY)


def test_a_custom_codec_need_not_know_annotated_items():
    def read(text, annotation):
        return [Decimal(n) if annotation == list[Decimal] else n for n in json.loads(text)]

    assert repr(received(list[Positive], [TWENTY], Own(read))) == repr([TWENTY])


def test_a_custom_codec_that_knows_annotated_gets_the_constraints():
    codec = Own(lambda text, annotation: TypeAdapter(annotation).validate_json(text))
    with pytest.raises(InvalidPayloadError, match="greater than 0"):
        received(list[Annotated[Cents, Field(gt=0)]] | None, [0], codec)
    codec.expect_serialized = True
    assert received(Cents, 2000, codec) == TWENTY
