"""A mistake in an annotation is the program's, so it must not kill the tasks at once."""

import abc
import socket
from collections.abc import Callable
from dataclasses import dataclass
from datetime import date
from decimal import Decimal
from enum import Enum
from typing import Any

import pydantic
import pytest

from spool import JsonCodec, NewTask, NonRetryableError, Task, TaskFailedError, Worker
from spool.testing import FakeClient


class Connected(pydantic.BaseModel, arbitrary_types_allowed=True):
    id: socket.socket


class Calling(pydantic.BaseModel):
    id: Callable[[], None]


class Undefined(pydantic.BaseModel):
    id: "Missing"  # noqa: F821


@dataclass
class Unresolved:
    id: "Missing"  # noqa: F821


@dataclass
class Abstract(abc.ABC):
    id: int

    @abc.abstractmethod
    def run(self): ...


@dataclass
class Optional:
    id: bytes | int
    child: "Optional | None" = None
    blob: bytes = b""


class Converted(pydantic.BaseModel, arbitrary_types_allowed=True):
    id: pydantic.InstanceOf[int]
    other: socket.socket | None = None


def worker_for(annotation, client, queue="q"):
    worker = Worker(queue, client=client)

    @worker.default_handler
    def handle(task: Task[annotation]):
        return "done"

    return worker


@pytest.mark.parametrize(
    ("annotation", "is_reported"),
    [
        (Undefined, True),
        (Unresolved, True),
        (list[Unresolved], True),
        (Connected, False),
        (Calling, False),
        (Abstract, False),
        (Enum, False),
    ],
)
def test_an_annotation_that_reads_nothing_is_retried(annotation, is_reported, caplog):
    with worker_for(annotation, FakeClient()) as worker:
        assert ("handle cannot read its payload" in caplog.text) == is_reported
    with pytest.raises(Exception) as caught:  # noqa: PT011
        FakeClient().run(worker, NewTask({"id": 1}))
    assert not isinstance(caught.value, NonRetryableError)


@pytest.mark.parametrize("annotation", [Optional, Converted, dict[str, Any]])
def test_only_a_wrong_payload_dies_at_once(annotation, caplog):
    with worker_for(annotation, FakeClient()) as worker:
        assert not caplog.text
    assert FakeClient().run(worker, NewTask({"id": 1})).result == "done"
    with pytest.raises(NonRetryableError):
        FakeClient().run(worker, NewTask("wrong"))


def test_another_codec_may_know_the_class(caplog):
    class Own(JsonCodec):
        def decode(self, text, annotation):
            return text.encode()

    with worker_for(Unresolved, FakeClient(codec=Own())):
        assert not caplog.text


def test_the_tasks_use_all_their_attempts(client, queue, rest):
    client.put_queue(queue, {"maxAttempts": 3, "backoff": {"initialMs": 0}})
    with worker_for(Connected, client, queue), pytest.raises(TaskFailedError) as caught:
        client.enqueue_and_wait(queue, NewTask({"id": 1}), timeout=30)
    assert rest.get(f"tasks/{caught.value.task_id}").json()["attempt"] == 3


def test_reads_every_scalar_that_it_writes():
    class Id(int): ...

    class Share(float): ...

    class Odd(Enum):
        RATE = Decimal("0.1")
        SIZE = (1, 2.5)
        DAY = date(2030, 1, 1)

    value = (Id(1), Share(0.1), list(Odd), {True: 1})
    read = JsonCodec().decode(
        JsonCodec().encode(value), tuple[Id, Share, list[Odd], dict[bool, int]]
    )
    assert (read, type(read[0]), type(read[1])) == (value, Id, Share)
