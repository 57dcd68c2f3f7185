"""The Python worker of `large-payloads`, which prints what payload-worker.ts prints."""

import os
import sys
import time
from dataclasses import dataclass, field
from decimal import Decimal

from spool import Task, Worker


@dataclass
class Item:
    id: int
    sku: str
    quantity: int
    price: Decimal


@dataclass
class Payload:
    text: str = ""
    items: list[Item] = field(default_factory=list)
    values: list[float] = field(default_factory=list)


Annotation = Payload if "typed" in sys.argv else object


def measure(task: Task[Annotation]) -> None:
    members = task.payload if Annotation is object else vars(task.payload)
    count = sum(map(len, members.values()))
    os.write(1, f"{time.process_time() * 1e6} {count}\n".encode())


async def measure_async(task: Task[Annotation]) -> None:
    measure(task)


worker = Worker(os.environ["SPOOL_QUEUE"], concurrency=8)
worker.default_handler(measure_async if "async" in sys.argv else measure)
worker.run()
