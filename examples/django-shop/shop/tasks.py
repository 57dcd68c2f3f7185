from dataclasses import dataclass
from datetime import timedelta

from django.utils import timezone
from spool import Declarations, Schedule, Task, TaskDefinition, Worker

from shop.models import Order


@dataclass
class Reminder:
    order_id: int


REMIND = TaskDefinition("shop", "remind", Reminder)
REPORT = TaskDefinition("shop", "report")
NIGHTLY = Schedule(
    "nightly-report",
    REPORT.task(None),
    cron="30 0 * * *",
    time_zone="Europe/Berlin",
    overlap="queue",
    catch_up_window=timedelta(days=1),
)

worker = Worker(
    "shop",
    declare=Declarations(
        queues={"shop": {"maxAttempts": 3, "maxRunMs": timedelta(minutes=10)}},
        schedules=[NIGHTLY],
    ),
)


@worker.handler_for(REMIND)
def remind(task: Task[Reminder]) -> str:
    order = Order.objects.get(pk=task.payload.order_id)
    if order.paid:
        return "Already paid"
    return f"Reminded {order.customer}"


@worker.handler_for(REPORT)
def report(task: Task[None]) -> str:
    due_at = task.schedule.due_at if task.schedule else task.enqueued_at
    day = timezone.localdate(due_at) - timedelta(days=1)
    orders = Order.objects.filter(day=day)
    paid = 0
    for done, order in enumerate(orders, 1):
        task.raise_if_cancelled()
        paid += order.paid
        task.progress({"done": done, "total": len(orders)})
    return f"{day}: {paid} of {len(orders)} paid"
