"""Every validator and every serializer of a payload or a result applies."""

import json
from dataclasses import dataclass, make_dataclass
from datetime import UTC, datetime
from decimal import Decimal
from enum import Enum
from typing import Annotated, Any, Generic, Literal, NamedTuple, TypeAliasType, TypedDict, TypeVar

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
    SecretStr,
    TypeAdapter,
    WrapSerializer,
    WrapValidator,
    field_serializer,
)
from standardwebhooks.webhooks import Webhook

from spool import InvalidPayloadError, JsonCodec, NewTask, Task, TaskDefinition, Worker, verify_push
from spool._new_task import encode_task
from spool.testing import FakeClient


def from_cents(value):
    return Decimal(value) / 100


def to_cents(value):
    return int(value * 100)


READ, WRITE = BeforeValidator(from_cents), PlainSerializer(to_cents)
Cents = Annotated[Decimal, READ, WRITE]
Positive = Annotated[Decimal, Field(gt=0)]
TWENTY = Decimal(20)
NOON = datetime(2030, 1, 2, 12, tzinfo=UTC)
Epoch = Annotated[
    datetime,
    BeforeValidator(lambda seconds: datetime.fromtimestamp(seconds, UTC)),
    PlainSerializer(datetime.timestamp),
]


class Kind(Enum):
    REFUND = 1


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


def sent(annotation, payload, codec=None):
    """The text that a client writes for a definition."""
    task = TaskDefinition("q", "t", annotation).task(payload)
    return encode_task(task, codec or JsonCodec())["payload"].text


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
def test_applies_a_validator_beside_its_serializer(validator, serializer):
    order = make_dataclass("Order", [("amount", Annotated[Decimal, validator, serializer])])
    assert JsonCodec().encode(order(TWENTY)) == '{"amount":2000}'
    assert received(order, order(TWENTY)) == order(TWENTY)


T = TypeVar("T")
PRICE = Decimal("19.90")
Text = Annotated[Decimal, PlainSerializer(str, when_used="json")]


class Line(NamedTuple):
    amount: Cents
    price: Decimal = PRICE


@dataclass
class Box(Generic[T]):
    item: T


@dataclass
class CentsBox(Box[Cents]):
    pass


@dataclass
class Tip(Payment):
    waiter: str = "Ann"


@dataclass
class Bill:
    total: Cents
    paid: Payment


class Quoted(BaseModel):
    text: Text
    number: Decimal


class Holder(BaseModel):
    anything: Any


@pytest.mark.parametrize(
    ("annotation", "value", "text"),
    [
        (Cents, TWENTY, "2000"),
        (Cents | None, TWENTY, "2000"),
        (Cents | None, None, "null"),
        (list[Cents], [TWENTY], "[2000]"),
        (dict[str, Cents], {"a": TWENTY}, '{"a":2000}'),
        (Row, {"amount": TWENTY}, '{"amount":2000}'),
        (Invoice, Invoice(TWENTY), '{"amount":2000}'),
        (Model, Model(amount=2000), '{"amount":2000}'),
        (Line, Line(TWENTY), "[2000,19.90]"),
        (Box[Cents], Box(TWENTY), '{"item":2000}'),
        (CentsBox, CentsBox(TWENTY), '{"item":2000}'),
        (TypeAliasType("Money", Cents), TWENTY, "2000"),
        (tagged(Payment | Note), Payment(TWENTY), '{"amount":2000,"kind":"payment"}'),
        (tagged(Note | Ping), Note(3), '{"count":3,"kind":"note"}'),
        (tagged(Refund | Ping), Refund(Kind.REFUND), '{"kind":1}'),
        (Epoch, NOON, "1893585600.0"),
        (Base64Str, "hello", '"aGVsbG8="'),
        (Json[list[int]], [1], '"[1]"'),
        (Text, PRICE, '"19.90"'),
        (Quoted, Quoted(text=PRICE, number=PRICE), '{"text":"19.90","number":19.90}'),
        (tuple[Cents, set[Decimal]], (TWENTY, {TWENTY, PRICE}), "[2000,[19.90,20]]"),
    ],
)
def test_writes_the_serialized_form_and_reads_it_back(annotation, value, text):
    assert sent(annotation, value) == text
    assert JsonCodec().decode(text, annotation) == value


def test_the_class_of_a_value_has_its_serializers_wherever_it_stands():
    values = [Invoice(TWENTY), Line(TWENTY), Quoted(text=PRICE, number=PRICE)]
    text = '[{"amount":2000},[2000,19.90],{"text":"19.90","number":19.90}]'
    assert JsonCodec().encode(values) == text
    assert JsonCodec().encode(Holder(anything=values)) == f'{{"anything":{text}}}'


def test_a_subclass_keeps_its_fields():
    paid = json.loads(JsonCodec().encode(Bill(TWENTY, Tip(TWENTY))))["paid"]
    assert paid == {"amount": 2000, "kind": "payment", "waiter": "Ann"}


def test_a_result_has_the_serializers_of_the_return_annotation():
    worker = Worker("q")

    @worker.default_handler
    def price(task) -> Row:
        return {"amount": TWENTY}

    wait = FakeClient(worker).enqueue_and_wait
    assert wait("q", NewTask(0), timeout=9) == {"amount": 2000}
    assert wait("q", NewTask(0), Row, timeout=9) == {"amount": TWENTY}


def test_a_subclass_of_the_codec_keeps_the_serializers_of_a_definition():
    class Wrapping(JsonCodec):
        def encode(self, value):
            return f"[{super().encode(value)}]"

    assert sent(Cents, TWENTY, Wrapping()) == "[2000]"


def test_a_validator_that_raises_type_error_fails_the_attempt():
    with pytest.raises(TypeError):
        received(Annotated[int, AfterValidator(len)], 1)


def test_a_secret_needs_a_serializer():
    revealed = Annotated[SecretStr, PlainSerializer(SecretStr.get_secret_value, when_used="json")]
    assert sent(revealed, SecretStr("key")) == '"key"'
    for annotation in (tuple[int, SecretStr], tuple[Cents, SecretStr], tuple[Cents, Any]):
        with pytest.raises(TypeError, match="asterisks"):
            sent(annotation, (1, SecretStr("key")))


@pytest.mark.parametrize("annotation", [float, Decimal, Any])
@pytest.mark.parametrize("number", [float("nan"), float("inf"), Decimal("NaN")])
def test_refuses_what_is_not_a_number_beside_a_serializer(annotation, number):
    with pytest.raises(ValueError, match="not a JSON value"):
        sent(tuple[Cents, annotation], (TWENTY, number))


class Own(JsonCodec):
    def __init__(self, read):
        self.read = read

    def decode(self, text, annotation):
        return self.read(text, annotation)


def only_decimals(text, annotation):
    if annotation is not Decimal:
        raise ValueError("The class is unknown.")
    return Decimal(text)


@pytest.mark.parametrize("annotation", [Positive, Text])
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
    assert received(Cents, 2000, codec) == TWENTY


def pushed(annotation, payload, codec):
    secret, now = "whsec_c2VjcmV0", datetime.now(UTC)
    body = json.dumps({"id": "1", "payload": payload})
    headers = {
        "webhook-id": "1",
        "webhook-timestamp": str(int(now.timestamp())),
        "webhook-signature": Webhook(secret).sign("1", now, body),
    }
    return verify_push(body.encode(), headers, secret, annotation, codec=codec).payload


def awaited(annotation, result, codec):
    worker = Worker("q")
    worker.default_handler(lambda task: result)
    return FakeClient(worker, codec=codec).enqueue_and_wait("q", NewTask(0), annotation, timeout=9)


def listed(annotation, payload, codec):
    fake = FakeClient(codec=codec)
    fake.enqueue("q", NewTask(payload))
    return fake.enqueued("q", annotation)[0].payload


@pytest.mark.parametrize("reader", [pushed, awaited, listed, received])
def test_every_reader_applies_the_validators(reader):
    assert reader(Payment, {"amount": 2000}, None) == Payment(TWENTY)
