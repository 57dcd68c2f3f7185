"""The types of the library agree with Spool, and catch a user's mistakes."""

import re
import subprocess
import sys
from dataclasses import dataclass, fields
from typing import Literal, get_args, get_origin, get_type_hints, is_typeddict

import pytest

from spool import NewTask, QueueSettings, Schedule, Task, TaskDefinition, Worker
from spool._definition import TaskOptions
from spool._schedule import _TASK_OPTIONS
from spool.testing import FakeClient


@dataclass
class Order:
    id: int


CHARGE = TaskDefinition("orders", "charge", Order)
MAIL = TaskDefinition("mail", "send")


@pytest.fixture
def schemas(client):
    return client.request("GET", "/openapi.json")["components"]["schemas"]


def names_of(schema):
    return {
        re.sub("([A-Z])", r"_\1", name.removesuffix("Ms")).lower() for name in schema["properties"]
    }


def test_a_task_has_every_field_of_a_dequeue(schemas):
    # Spool sends these two only to a worker that asks for lookahead.
    names = names_of(schemas["LeasedTask"]) - {"reservation", "waited"}
    assert names <= set(dir(Task))
    run = FakeClient().run(lambda task: len([getattr(task, name) for name in names]), NewTask(0))
    assert run.result == len(names)


def test_a_worker_gets_no_other_field_in_a_queue_with_lookahead(client, queue):
    client.put_queue(queue, {"lookahead": 5})
    first, *_ = client.enqueue_batch(queue, [NewTask(0, thread_id=queue)] * 3)
    worker = Worker(queue, client=client)
    worker.default_handler(lambda task: list(task._fields.members))
    with worker:
        assert names_of({"properties": client.wait_for(first.id, timeout=60)}) <= set(dir(Task))


def test_a_schedule_has_every_setting_except_the_pause(schemas):
    names = names_of(schemas["ScheduleConfiguration"]) | names_of(schemas["ScheduleSpec"])
    assert names ^ {field.name for field in fields(Schedule)} == {"name", "specs", "paused", "note"}
    assert names_of(schemas["ScheduledTask"]) == _TASK_OPTIONS


def test_queue_settings_are_those_of_spool(schemas):
    def described(schema):
        schema = schema.get("anyOf", [schema])[0]
        if "$ref" in schema:
            return described(schemas[schema["$ref"].rpartition("/")[2]])
        members = {name: described(one) for name, one in schema.get("properties", {}).items()}
        return members or set(schema.get("enum", ()))

    def typed(hint):
        for kind in filter(is_typeddict, [hint, *get_args(hint)]):
            return {name: typed(one) for name, one in kind.__annotations__.items()}
        return set(get_args(hint) if get_origin(hint) is Literal else ())

    assert typed(QueueSettings) == described(schemas["QueueConfiguration"])


def test_a_definition_takes_every_option():
    hints = get_type_hints(TaskOptions) | {"payload": object, "type": str | None}
    assert hints == {field.name: field.type for field in fields(NewTask)}


def test_a_definition_gives_queue_type_and_class():
    worker = Worker("orders")
    worker.handler_for(CHARGE)(lambda task: task.follow_up(MAIL.task(None)) or task.payload.id)
    fake = FakeClient()
    fake.enqueue_defined(CHARGE.task(Order(7)))
    fake.enqueue_join("orders", [CHARGE.task(Order(8))], MAIL.task(None))
    run = fake.run(worker, fake.enqueued("orders")[0])
    assert run.result == 7
    for [task] in (run.follow_ups(), fake.enqueued("mail")):
        assert (task.queue, task.type) == ("mail", "send")


@pytest.mark.parametrize(
    ("mistake", "message"),
    [
        (lambda: CHARGE.task({"id": 1}), "payload of charge must be Order"),
        (lambda: Worker("mail").handler_for(CHARGE), "defined for the queue orders"),
        (lambda: FakeClient().enqueue("a", MAIL.task(None)), "defined for the queue mail"),
        (lambda: FakeClient().enqueue_batch("a", [MAIL.task(None)]), "defined for the queue mail"),
        (lambda: FakeClient().enqueue_defined(NewTask(0)), "enqueue with a queue"),
        (lambda: Worker("mail").handler(MAIL), "handler_for"),
        (lambda: Schedule("a", NewTask(0), every=1), "needs a queue"),
        (lambda: Schedule("a", MAIL.task(None)), "cron or every"),
        (lambda: Schedule("a", MAIL.task(None, delay=0), every=1), "cannot have delay"),
        (lambda: Schedule("a/b", MAIL.task(None), every=1), "not a schedule name"),
    ],
)
def test_a_mistake_is_named(mistake, message):
    with pytest.raises((TypeError, ValueError), match=message):
        mistake()


SUBCLASSES = """
from collections.abc import Callable
from typing import Any, TypeVar
from spool import *
from spool.outbox import Outbox
from spool.testing import FakeClient

P = TypeVar("P")
R = TypeVar("R")
seen: list[str | None] = []

class OwnClient(FakeClient):
    def enqueue(self, queue: str, task: NewTask) -> Enqueued:
        seen.append(queue)
        return super().enqueue(queue, task)

class OwnAsyncClient(AsyncClient):
    async def enqueue(self, queue: str, task: NewTask) -> Enqueued:
        return await super().enqueue(queue, task)

class OwnOutbox(Outbox):
    def enqueue(self, connection: Any, queue: str, task: NewTask) -> None:
        seen.append(queue)

class OwnWorker(Worker):
    def handler(
        self, type: str | None
    ) -> Callable[[Callable[[Task[P]], R]], Callable[[Task[P]], R]]:
        seen.append(type)
        return super().handler(type)
"""


def test_a_definition_reaches_the_methods_of_a_subclass():
    own = {}
    exec(SUBCLASSES, own)
    worker, fake = own["OwnWorker"]("orders"), own["OwnClient"]()
    worker.handler_for(CHARGE)(lambda task: task.payload.id)
    fake.enqueue_defined(CHARGE.task(Order(7)))
    own["OwnOutbox"]().enqueue_defined(None, MAIL.task(None))
    assert fake.run(worker, fake.enqueued("orders")[0]).result == 7
    assert own["seen"] == ["charge", "orders", "mail"]


PROGRAM = """
from collections.abc import AsyncIterator, Iterator
from dataclasses import dataclass
from spool import *
from spool.testing import FakeClient

@dataclass
class Order:
    id: int

CHARGE = TaskDefinition("orders", "charge", Order)
client, worker = FakeClient(), Worker("orders")

@worker.handler_for(CHARGE)
async def right(task: Task[Order]) -> None: ...
@worker.handler("other")
def by_name(task: Task[int]) -> int: return task.payload
@worker.handler_for(CHARGE)  # wrong
def other(task: Task[int]) -> None: ...
@worker.middleware
def plain(task: Task) -> Iterator[None]: yield
@worker.middleware
async def awaiting(task: Task) -> AsyncIterator[None]: yield

client.enqueue_defined(CHARGE.task(Order(1), delay=1))
client.enqueue(queue="a", task=NewTask(1))
client.run(right, CHARGE.task(Order(1)), attempt=2)
client.put_queue("a", QueueSettings(limits={"maxLive": 1}))
TaskDefinition("a", "b", list[int]).task([1])
result: str | None = client.get_task("1", str).result
client.enqueue_defined(CHARGE.task("1"))  # wrong
client.enqueue_defined(CHARGE.task(None))  # wrong
client.enqueue_defined(CHARGE.task(Order(1), dealy=1))  # wrong
client.enqueue_defined(NewTask(1))  # wrong
client.enqueue("orders")  # wrong
TaskDefinition("a", "b").task(1)  # wrong
TaskDefinition("a", "b", list[int]).task(["1"])  # wrong
Declarations(queues={"a": {"maxAtempts": 1}})  # wrong
Declarations(queues={"a": {"backoff": {"type": "linear"}}})  # wrong
"""


def test_strict_mypy_refuses_exactly_the_wrong_lines():
    program = PROGRAM + SUBCLASSES
    options = ["--strict", "--config-file=", "--cache-dir=.mypy_cache/user", "-c", program]
    output = subprocess.run(
        [sys.executable, "-m", "mypy", *options], capture_output=True, text=True
    ).stdout
    wrong = {str(number) for number, line in enumerate(PROGRAM.split("\n"), 1) if "# wrong" in line}
    assert set(re.findall(r":(\d+): error", output)) == wrong, output
