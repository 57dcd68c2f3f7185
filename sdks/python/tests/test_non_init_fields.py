"""A dataclass's field with init=False arrives as it was sent."""

from dataclasses import InitVar, dataclass, field
from datetime import UTC, datetime
from decimal import Decimal
from typing import TYPE_CHECKING, Annotated
from uuid import UUID, uuid4

import pydantic
import pytest

from spool import JsonCodec, NewTask, Task
from spool.testing import FakeClient

if TYPE_CHECKING:
    from sqlite3 import Connection

codec = JsonCodec()


@dataclass
class Payment:
    cents: int
    id: UUID = field(init=False, default_factory=uuid4)
    state: str = field(init=False, default="new")
    created: datetime = field(init=False)
    label: str = field(init=False)

    def __post_init__(self):
        self.created = datetime.now(UTC)
        self.label = f"payment {self.id}"


@dataclass(frozen=True, slots=True)
class Frozen:
    id: UUID = field(init=False, default_factory=uuid4)
    other: UUID = field(init=False)

    def __post_init__(self):
        object.__setattr__(self, "other", uuid4())


@dataclass
class Accumulating:
    prices: list[Decimal]
    total: Decimal = field(init=False, default=Decimal(0))
    events: list[str] = field(init=False, default_factory=list)

    def __post_init__(self):
        self.total += sum(self.prices)
        self.events.append("created")
        assert self.total < 30


@dataclass
class Tree:
    children: list[Tree]
    id: UUID = field(init=False, default_factory=uuid4)


@dataclass
class Event[T]:
    body: T
    id: UUID = field(init=False, default_factory=uuid4)


@dataclass
class Paid(Event[Payment]):
    pass


@pydantic.dataclasses.dataclass(config={"extra": "forbid"})
class Validated:
    cents: int
    id: UUID = field(init=False, default_factory=uuid4, metadata={"alias": "key"})

    @pydantic.model_validator(mode="before")
    @classmethod
    def before(cls, value):
        return value

    @pydantic.model_validator(mode="after")
    def after(self):
        return self


class Envelope(pydantic.BaseModel):
    tree: Tree


@pytest.mark.parametrize(
    ("value", "annotation"),
    [
        (Payment(5), Payment),
        (Frozen(), Frozen),
        (Accumulating([Decimal("19.90")]), Accumulating),
        (Tree([Tree([]), Tree([Tree([])])]), Tree),
        (Event(Payment(5)), Event[Payment]),
        (Paid(Payment(5)), Paid),
        (Validated(5), Validated),
        (Envelope(tree=Tree([Tree([])])), Envelope),
        ([Payment(5), Tree([]), None], list[Tree | Payment | None]),
    ],
)
def test_the_stored_values_arrive(value, annotation):
    assert codec.decode(codec.encode(value), annotation) == value


def test_a_handler_gets_a_value_that_was_set_later():
    payment = Payment(5)
    payment.state = "approved"

    def book(task: Task[Payment]) -> list[str]:
        return [str(task.payload.id), task.payload.state]

    assert FakeClient().run(book, NewTask(payment)).result == [str(payment.id), "approved"]


def test_a_field_that_the_json_lacks_is_computed_from_the_stored_ones():
    key = uuid4()
    payment = codec.decode(f'{{"cents":5,"id":"{key}"}}', Payment)
    assert (payment.state, payment.label) == ("new", f"payment {key}")
    assert isinstance(codec.decode('{"cents":5}', Payment).id, UUID)


@pytest.mark.parametrize("name", ["id", "created"])
def test_a_stored_value_must_fit(name):
    with pytest.raises(ValueError, match=rf"\$\.{name}"):
        codec.decode(f'{{"cents":5,"{name}":"soon"}}', Payment)


def test_a_default_of_none_fits_every_annotation():
    @dataclass
    class Unbooked:
        number: int = field(init=False, default=None)

    assert codec.decode('{"number":null}', Unbooked).number is None
    assert codec.decode('{"number":7}', Unbooked).number == 7


@dataclass
class Connected:
    scale: InitVar[int]
    size: Annotated[int, pydantic.Field(gt=0)] = field(init=False)
    connection: Connection = field(init=False)

    def __post_init__(self, scale):
        self.size = scale * 2


def test_a_field_that_is_never_sent_needs_no_class_at_run_time():
    connected = codec.decode('{"scale":2}', Connected)
    assert vars(connected) == {"size": 4}
    assert codec.decode('{"scale":2,"size":7}', Connected).size == 7
    with pytest.raises(ValueError, match="greater than 0"):
        codec.decode('{"scale":2,"size":0}', Connected)
