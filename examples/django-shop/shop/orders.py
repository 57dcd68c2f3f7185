from datetime import timedelta

from django.db import transaction
from spool.django import client, outbox

from shop.models import Order
from shop.tasks import REMIND, Reminder


@transaction.atomic
def place(customer: str) -> int:
    order_id: int = Order.objects.create(customer=customer).pk
    task = REMIND.task(Reminder(order_id), delay=timedelta(days=1), tags=[f"reminder-{order_id}"])
    outbox.enqueue_defined(task)
    return order_id


@transaction.atomic
def pay(order_id: int) -> None:
    Order.objects.filter(pk=order_id).update(paid=True)
    transaction.on_commit(lambda: cancel_reminder(order_id), robust=True)


def cancel_reminder(order_id: int) -> None:
    for task in client.find_tasks(tag=f"reminder-{order_id}", queue="shop", state="ENQUEUED"):
        client.delete_task(task.id)
