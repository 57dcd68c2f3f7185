"""A definition refuses a payload that would arrive as another class."""

from collections import deque
from dataclasses import dataclass
from enum import Enum, IntEnum, StrEnum
from typing import Annotated, Literal, NamedTuple, TypedDict

import pydantic
import pytest

from spool import TaskDefinition
from spool.testing import FakeClient


@dataclass
class Debit:
    cents: int


@dataclass
class Credit:
    cents: int


@dataclass
class Statement:
    entries: list[Debit | Credit]


class Account(pydantic.BaseModel):
    latest: dict[str, Debit | Credit]


@dataclass
class Fee:
    cents: int
    kind: Literal["fee"] = "fee"


@dataclass
class Refund:
    cents: int
    kind: Literal["refund"] = "refund"


@pytest.mark.parametrize(
    ("annotation", "payload"),
    [
        (Debit | Credit, Credit(5)),
        (Statement, Statement([Debit(1), Credit(5)])),
        (Account, Account(latest={"ann": Credit(5)})),
    ],
)
def test_refuses_a_member_that_its_json_does_not_identify(annotation, payload):
    client = FakeClient()
    with pytest.raises(TypeError, match=r"Credit in the payload would arrive as a Debit.*Literal"):
        client.enqueue_defined(TaskDefinition("q", "book", annotation).task(payload))
    assert client.enqueued("q") == []


@pytest.mark.parametrize(
    ("annotation", "payload"),
    [(Fee | Refund, Refund(5)), (Debit | Fee, Fee(5)), (Credit | int | None, Credit(5))],
)
def test_accepts_a_member_that_its_fields_identify(annotation, payload):
    client = FakeClient()
    client.enqueue_defined(TaskDefinition("q", "book", annotation).task(payload))
    assert client.enqueued("q", annotation)[0].payload == payload


class Payment(NamedTuple):
    cents: int


class Payout(NamedTuple):
    cents: int


class Priced(NamedTuple):
    cents: int
    currency: str = "EUR"


class Tagged(NamedTuple):
    cents: int
    kind: Literal["tagged"] = "tagged"


class Share(NamedTuple):
    part: float


class Order(Enum):
    OPEN = "open"
    SENT = "sent"


class Invoice(Enum):
    OPEN = "open"
    PAID = "paid"


class Colour(StrEnum):
    RED = "red"


class Alert(StrEnum):
    RED = "red"


class Low(IntEnum):
    ONE = 1


class High(IntEnum):
    ONE = 1


class Packet(Payment, Enum):
    SMALL = 5


class Change(pydantic.BaseModel):
    before: Invoice
    after: Order | Invoice | None


class Row(TypedDict):
    entry: Payment | Payout


@dataclass(frozen=True)
class Left:
    id: int


@dataclass(frozen=True)
class Right:
    id: int


@dataclass
class Surcharge(Debit):
    pass


@dataclass
class Receipt:
    entry: Debit
    surcharge: Surcharge
    status: Order | Colour


type Status = Order | Invoice


def send(annotation, payload):
    client = FakeClient()
    client.enqueue_defined(TaskDefinition("q", "book", annotation).task(payload))
    return client.enqueued("q", annotation)[0].payload


@pytest.mark.parametrize(
    ("annotation", "payload", "sent", "got"),
    [
        (Payment | Payout, Payout(5), Payout, Payment),
        (Priced | Payment, Payment(5), Payment, Priced),
        (Share | Payment, Payment(5), Payment, Share),
        (Row, {"entry": Payout(5)}, Payout, Payment),
        (Packet | Payout, Payout(5), Payout, Packet),
        (Order | Invoice, Invoice.OPEN, Invoice, Order),
        (Colour | Alert, Alert.RED, Alert, Colour),
        (Low | High, High.ONE, High, Low),
        (Change, Change(before=Invoice.PAID, after=Invoice.OPEN), Invoice, Order),
        (tuple[Status, Status], (Order.SENT, Invoice.OPEN), Invoice, Order),
        (list[Order] | list[Invoice], [Invoice.OPEN], Invoice, Order),
        (Literal[Order.OPEN] | Literal[Invoice.OPEN], Invoice.OPEN, Invoice, Order),
        (Literal[Order.OPEN, Invoice.OPEN], Order.OPEN, Order, Invoice),
        (set[Status], {Order.OPEN, Invoice.OPEN}, Invoice, Order),
        (frozenset[Payment | Payout], frozenset({Payout(5)}), Payout, Payment),
        (set[Left | Right], {Right(5)}, Right, Left),
        (deque[Status], deque([Invoice.OPEN]), Invoice, Order),
        (dict[Status, int], {Invoice.OPEN: 5}, Invoice, Order),
    ],
)
def test_refuses_a_member_that_would_arrive_as_its_rival(annotation, payload, sent, got):
    message = f"The {sent.__name__} in the payload would arrive as an? {got.__name__}"
    with pytest.raises(TypeError, match=message):
        send(annotation, payload)


@pytest.mark.parametrize(
    ("annotation", "payload"),
    [
        (Payment | Payout, Payment(5)),
        (Payment | Tagged, Tagged(5)),
        (Payment | Share, Share(0.5)),
        (Status, Order.OPEN),
        (Status, Invoice.PAID),
        (set[Status], {Order.SENT, Invoice.PAID}),
        (dict[Status, int], {Order.SENT: 1, Invoice.PAID: 2}),
    ],
)
def test_accepts_an_enum_or_a_named_tuple_that_keeps_its_class(annotation, payload):
    arrived = send(annotation, payload)
    assert (arrived, type(arrived)) == (payload, type(payload))


@pytest.mark.parametrize(
    ("annotation", "payload"),
    [
        (Colour | str, Colour.RED),
        (Colour | Order | str, Colour.RED),
        (Colour | str, "red"),
        (int | Low, Low.ONE),
        (tuple[int] | Payment | Payout, Payout(5)),
    ],
)
def test_accepts_a_member_that_arrives_as_a_plain_value(annotation, payload):
    assert send(annotation, payload) == payload


def test_accepts_members_that_a_validator_moves_or_replaces():
    by_value = pydantic.AfterValidator(lambda items: sorted(items, key=lambda each: each.value))
    arrived = send(Annotated[list[Status], by_value], [Order.SENT, Invoice.PAID])
    assert arrived == [Invoice.PAID, Order.SENT]
    settle = pydantic.AfterValidator(lambda _: Invoice.PAID)
    assert send(Annotated[Status, settle], Order.SENT) is Invoice.PAID


def test_a_union_of_enums_leaves_a_subclass_beside_it_alone():
    receipt = Receipt(Surcharge(1), Surcharge(2), Colour.RED)
    assert send(Receipt, receipt) == Receipt(Debit(1), Surcharge(2), Colour.RED)
