"""A handler gets the value that the client has enqueued, whatever else its annotation is for."""

import json
from collections import Counter, OrderedDict, deque
from dataclasses import dataclass, make_dataclass
from datetime import datetime, timezone
from decimal import Decimal
from enum import Enum
from typing import Annotated, Generic, Literal, NamedTuple, TypedDict, TypeVar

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
from standardwebhooks.webhooks import Webhook
from typing_extensions import TypeAliasType

from spool import InvalidPayloadError, JsonCodec, NewTask, Task, Worker, _codec, verify_push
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


@pytest.fixture(autouse=True)
def _forget_warnings(monkeypatch):
    monkeypatch.setattr(_codec, "_warnings", {}, raising=False)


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


T = TypeVar("T")
SAME = BeforeValidator(lambda value: value)
CHOICES = pytest.mark.parametrize("expect", [None, False])


class Point(NamedTuple):
    x: int
    y: int


class Line(NamedTuple):
    amount: Cents
    count: int = 1


@dataclass
class Priced(Generic[T]):
    amount: Cents
    other: T
    kind: Literal["priced"] = "priced"


Place = Annotated[Point, BeforeValidator(lambda pair: Point(*pair)), PlainSerializer(list)]
POINT = Point(1, 2)


@dataclass
class Tree:
    amount: Cents
    place: Place
    children: "list[Tree]"


class Stop(TypedDict):
    amount: Cents
    place: Place


def read(annotation, value, expect=None):
    codec = JsonCodec(expect_serialized=expect)
    return codec.decode(codec.encode(value), annotation)


@CHOICES
@pytest.mark.parametrize(
    ("annotation", "value"),
    [
        (Priced[Place], Priced(TWENTY, POINT)),
        (Priced[Place | None], Priced(TWENTY, POINT)),
        (Priced[list[Place]], Priced(TWENTY, [POINT])),
        (Priced[Annotated[list[Point], SAME, PlainSerializer(list)]], Priced(TWENTY, [POINT])),
        (Priced[Annotated[Point | None, SAME, PlainSerializer(list)]], Priced(TWENTY, POINT)),
        (tuple[Place, dict[str, Cents]], (POINT, {"a": TWENTY})),
        (Stop, {"amount": TWENTY, "place": POINT}),
        (Tree, Tree(TWENTY, POINT, [Tree(TWENTY, POINT, [])])),
        *[
            (tuple[Cents, Annotated[Point, validator, PlainSerializer(list)]], (TWENTY, POINT))
            for validator in [
                PlainValidator(lambda pair: Point(*pair)),
                WrapValidator(lambda pair, inner: inner(pair)),
                BeforeValidator(lambda text: text.split(",")),
            ]
        ],
        # Around these, a discriminator or a validator lets pydantic build the class.
        (tagged(Priced[Point] | Ping), Priced(TWENTY, POINT)),
        (tagged(Priced[Place] | Ping), Priced(TWENTY, POINT)),
        (tagged(Priced[Line] | Ping), Priced(TWENTY, Line(TWENTY))),
        (tagged(Priced[Counter[str]] | Ping), Priced(TWENTY, Counter("aab"))),
        (Annotated[Priced[Point], SAME], Priced(TWENTY, POINT)),
        (Annotated[Priced[Point], SAME, PlainSerializer(vars)], Priced(TWENTY, POINT)),
        (Annotated[Line, SAME], Line(TWENTY)),
        (Annotated[Line, SAME, PlainSerializer(list)], Line(TWENTY)),
        (Annotated[OrderedDict[str, Cents], SAME], OrderedDict(a=TWENTY)),
        (Annotated[list[Cents], BeforeValidator(tuple)], [TWENTY]),
    ],
)
def test_an_unsupported_class_switches_no_other_field(annotation, value, expect):
    assert repr(received(annotation, value, JsonCodec(expect_serialized=expect))) == repr(value)
    assert repr(read(annotation, value, expect)) == repr(value)


@CHOICES
def test_a_class_that_the_client_cannot_write_switches_no_other_field(expect):
    imaginary = Annotated[complex, PlainValidator(complex), PlainSerializer(str)]
    assert read(tuple[Cents, imaginary], [20, "1j"], expect) == (TWENTY, 1j)
    assert read(Annotated[deque[Cents], SAME], [20], expect) == deque([TWENTY])


@CHOICES
def test_an_unsupported_class_does_not_get_around_a_constraint(expect):
    with pytest.raises(ValueError, match="less than or equal to 10"):
        read(Annotated[tuple[Point, Annotated[Cents, Field(le=10)]], SAME], [POINT, 20], expect)


@pytest.mark.parametrize(
    ("other", "written", "value"),
    [
        (Epoch, NOON.timestamp(), NOON),
        (Epoch | None, NOON.timestamp(), NOON),
        (list[Epoch], [NOON.timestamp()], [NOON]),
        (Annotated[Point, SAME, PlainSerializer(list)] | Epoch, NOON.timestamp(), NOON),
        (Annotated[tuple[Point, Epoch], SAME], [POINT, NOON.timestamp()], (POINT, NOON)),
        (Json[list[int]], "[1]", [1]),
    ],
)
def test_the_serialized_form_switches_other_fields_only_without_a_choice(
    other, written, value, caplog
):
    assert read(Priced[other], Priced(20, written), False) == Priced(TWENTY, value)
    assert read(Priced[other], Priced(2000, written), True) == Priced(TWENTY, value)
    assert not caplog.messages
    for _ in range(2):
        assert read(Priced[other], Priced(2000, written)) == Priced(TWENTY, value)
    assert ["all its validators apply" in line for line in caplog.messages] == [True]


def test_a_serialized_field_changes_no_other_union_or_coercion():
    assert read(tuple[Epoch, Epoch | float], [NOON.timestamp(), 0.5], False) == (NOON, 0.5)
    assert read(tagged(Priced[int] | Ping), Priced(20, "1"), False) == Priced(TWENTY, 1)


def pushed(annotation, payload, codec):
    secret, now = "whsec_c2VjcmV0", datetime.now(timezone.utc)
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
@pytest.mark.parametrize(
    ("expect", "amount", "warnings"), [(None, 2000, 1), (True, 20, 0), (False, 2000, 0)]
)
def test_warns_once_wherever_a_validator_is_skipped(reader, expect, amount, warnings, caplog):
    for _ in range(2):
        codec = None if expect is None else JsonCodec(expect_serialized=expect)
        assert reader(Payment, {"amount": 2000}, codec) == Payment(amount)
        assert reader(Model, {"amount": 2000}, codec).amount == TWENTY
    assert ["validators at $.amount" in line for line in caplog.messages] == [True] * warnings


def test_warns_once_for_an_annotation_without_a_hash(caplog):
    for _ in range(2):
        read(Annotated[Cents, {"a": "note"}], 20)
    assert len(caplog.messages) == 1


def test_the_warning_of_a_worker_is_not_repeated_for_a_task(client, queue, caplog):
    worker = Worker(queue, client=client)
    worker.default_handler(handler_of(Payment))
    with worker:
        client.enqueue_and_wait(queue, NewTask(Payment(TWENTY)), timeout=30)
    assert len(caplog.messages) == 1


def test_a_missing_result_skips_nothing(caplog):
    assert awaited(Cents | None, None, JsonCodec(expect_serialized=True)) is None
    assert not caplog.messages


def positive(value):
    if value <= 0:
        raise ValueError("not positive")
    return value


def unwrap(text):
    if not text.startswith("x:"):
        raise ValueError("no prefix")
    return text[2:]


def wrap(text):
    return f"x:{text}"


POSITIVE, UNWRAP = AfterValidator(positive), AfterValidator(unwrap)
Amount = Annotated[Decimal, POSITIVE, PlainSerializer(float)]


@dataclass
class Credit:
    amount: Annotated[Decimal, POSITIVE]
    code: Annotated[str, UNWRAP] = "a"

    @field_serializer("amount")
    def as_float(self, amount):
        return float(amount)

    @field_serializer("code")
    def wrapped(self, code):
        return wrap(code)


class Share(NamedTuple):
    amount: Amount


@CHOICES
@pytest.mark.parametrize(
    ("annotation", "make"),
    [
        (Amount, Decimal),
        (Amount | None, Decimal),
        (Annotated[Cents, POSITIVE], Decimal),
        (Annotated[Decimal, AfterValidator(from_cents), POSITIVE, WRITE], Decimal),
        (Annotated[Annotated[Decimal, POSITIVE] | None, PlainSerializer(float)], Decimal),
        (Annotated[Annotated[Decimal, WRITE] | None, POSITIVE], Decimal),
        (dict[Amount, int], lambda n: {Decimal(n): 1}),
        (Priced[list[Amount]], lambda n: Priced(TWENTY, [Decimal(n)])),
        (tagged(Priced[Amount] | Ping), lambda n: Priced(TWENTY, Decimal(n))),
        (Annotated[list[Annotated[int, POSITIVE]], SAME, PlainSerializer(list)], lambda n: [n]),
        (Annotated[Share, SAME], lambda n: Share(Decimal(n))),
        (Credit, lambda n: Credit(Decimal(n))),
    ],
)
def test_a_skipped_after_validator_can_refuse(annotation, make, expect):
    codec = JsonCodec(expect_serialized=expect)
    assert repr(received(annotation, make(50), codec)) == repr(make(50))
    with pytest.raises(InvalidPayloadError, match="not positive"):
        received(annotation, make(-50), codec)


def test_a_check_gets_the_value_and_the_output_of_the_validator_before_it():
    at_most_100 = AfterValidator(lambda value: positive(101 - value) and value)
    with pytest.raises(ValueError, match="not positive"):
        read(Annotated[Decimal, AfterValidator(from_cents), at_most_100, WRITE], 500)
    with pytest.raises(ValueError, match="not positive"):
        read(Annotated[float, AfterValidator(round), POSITIVE, PlainSerializer(float)], 0.25)


def test_another_error_of_a_check_keeps_its_class():
    known = Annotated[str, AfterValidator({"a": "a"}.__getitem__), PlainSerializer(str)]
    with pytest.raises(KeyError):
        read(known, "b")


@pytest.mark.parametrize(
    ("annotation", "value"),
    [
        (Annotated[str, UNWRAP, PlainSerializer(wrap)], "a"),
        (Annotated[Annotated[str, UNWRAP] | None, PlainSerializer(wrap)], "a"),
        (
            Annotated[list[Annotated[str, UNWRAP]], PlainSerializer(lambda a: [*map(wrap, a)])],
            ["a"],
        ),
        (
            Annotated[str, AfterValidator(lambda k: {"1": "a"}[k]), PlainSerializer(lambda _: "1")],
            "a",
        ),
        (
            Annotated[list[int], AfterValidator(lambda a: a.sort() or a), PlainSerializer(list)],
            [2, 1],
        ),
        (Annotated[str | None, AfterValidator(str.lower), PlainSerializer(str)], None),
        (
            Annotated[
                int, AfterValidator(lambda _, info: info.data["limit"]), PlainSerializer(int)
            ],
            1,
        ),
    ],
)
def test_a_skipped_after_validator_neither_converts_nor_refuses_a_right_value(annotation, value):
    assert received(annotation, value) == value
    assert received(annotation, value, Own(JsonCodec().decode)) == value


@pytest.mark.parametrize(
    "decode", [JsonCodec().decode, lambda text, kind: TypeAdapter(kind).validate_json(text)]
)
def test_a_custom_codec_gets_the_check_and_one_warning(decode, caplog):
    amount = Annotated[Decimal, POSITIVE, AfterValidator(from_cents), WRITE]
    for _ in range(2):
        assert received(amount, 50, Own(decode)) == 50
    assert len(caplog.messages) == 1
    with pytest.raises(InvalidPayloadError, match="not positive"):
        received(amount, -50, Own(decode))
