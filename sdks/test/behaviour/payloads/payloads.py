"""Enqueues payloads, and returns what each handler gets."""

import logging
import os
from dataclasses import dataclass
from datetime import datetime, timedelta, timezone
from decimal import Decimal
from enum import Enum
from typing import Annotated, Any, NamedTuple
from uuid import UUID

from pydantic import AfterValidator, Base64Str, BaseModel, BeforeValidator, Field, PlainSerializer

from spool import Client, NewTask, Task, Worker

logging.basicConfig(level=logging.WARNING, format="WARNING %(message)s")


def positive(amount: Decimal) -> Decimal:
    if amount <= 0:
        raise ValueError("A refund is positive.")
    return amount


Euros = Annotated[
    Decimal,
    BeforeValidator(lambda cents: Decimal(cents) / 100),
    PlainSerializer(lambda euros: int(euros * 100)),
]


class Plan(Enum):
    FREE = "free"


class Point(NamedTuple):
    x: int
    y: int


@dataclass
class Order:
    id: int
    total: Decimal | None = None


@dataclass
class Charge:
    amount: Euros


@dataclass
class Ride:
    amount: Euros
    to: Annotated[Point, BeforeValidator(lambda pair: Point(*pair)), PlainSerializer(list)]


@dataclass
class Refund:
    amount: Annotated[Decimal, AfterValidator(positive), PlainSerializer(float)]


class Invoice(BaseModel):
    amount: Euros = Field(alias="amountDue")


# A payload, and the annotation with which its handler reads it.
rows: dict[str, tuple[object, Any]] = {
    "null": (None, Order | None),
    "text": ('Zoë "😀"\n', str),
    "dataclass": (Order(7, Decimal("19.90")), Order),
    "list-of-dataclasses": ([Order(7)], list[Order]),
    "untyped": ({"id": 2**63, "total": 19.9}, dict[str, Any]),
    "float": (19.9, float),
    "unknown-field": ({"id": 7, "added": True}, Order),
    "missing-field": ({}, Order),
    "text-for-number": ({"id": "7"}, Order),
    "datetime": (datetime(2020, 1, 2, tzinfo=timezone.utc), datetime),
    "timedelta": (timedelta(minutes=90), timedelta),
    "uuid": (UUID(int=7), UUID),
    "enum": (Plan.FREE, Plan),
    "unknown-enum": ("gold", Plan),
    "set": ({7}, set[int]),
    "model": (Invoice(amountDue=Decimal(2000)), Invoice),
    "kept-constraint": (7, Annotated[int, Field(gt=0)]),
    "broken-constraint": (-7, Annotated[int, Field(gt=0)]),
    "validator": ("Ada", Annotated[str, AfterValidator(str.lower)]),
    "euros": (Charge(Decimal(20)), Charge),
    "euros-sent-as-cents": ({"amount": 2000}, Charge),
    "euros-beside-named-tuple": (Ride(Decimal(20), Point(1, 2)), Ride),
    "negative-refund": (Refund(Decimal(-50)), Refund),
    "base64": ("QWRh", Base64Str),
}

queue = os.environ["QUEUE"]
client = Client()
worker = Worker(queue, client=client)
for name, (payload, expected) in rows.items():

    def show(task: Task[Any]) -> str:
        return repr(task.payload)

    show.__annotations__["task"] = Task[expected]
    worker.handler(f"row:{name}")(show)
    client.enqueue(queue, NewTask(payload, type=f"row:{name}"))
print("TYPES", *(f"row:{name}" for name in rows), flush=True)
worker.run()
