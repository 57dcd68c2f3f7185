from datetime import UTC, date, datetime

from django.test import TestCase
from spool.django.testing import fake_spool

from shop.models import Order
from shop.orders import pay, place
from shop.tasks import NIGHTLY, Reminder, worker


class ShopTest(TestCase):
    def test_a_payment_cancels_the_reminder(self) -> None:
        with fake_spool() as spool:
            order_id = place("ann")
            assert spool.outbox_rows(Reminder)[0].payload == Reminder(order_id)
            spool.relay()
            with self.captureOnCommitCallbacks(execute=True):
                pay(order_id)
            assert spool.enqueued("shop") == []

    def test_reports_on_the_previous_day_in_berlin(self) -> None:
        Order.objects.create(customer="ann", day=date(2030, 5, 1))
        with fake_spool() as spool:
            due_at = datetime(2030, 5, 1, 22, 30, tzinfo=UTC)
            run = spool.run(worker, NIGHTLY, due_at=due_at, attempt=3)
        assert run.result == "2030-05-01: 0 of 1 paid"
        assert run.progress == [{"done": 1, "total": 1}]
