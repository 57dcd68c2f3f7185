"""A definition refuses a payload that would arrive as another class."""

from dataclasses import dataclass
from typing import Literal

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
