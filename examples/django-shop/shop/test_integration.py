import os

from django.test import TransactionTestCase
from django.utils import timezone
from spool.django import client
from spool.django.testing import real_spool

from shop.orders import pay, place


class ShopTest(TransactionTestCase):
    def test_a_cancel_that_overtakes_the_relay_reminds_nobody(self) -> None:
        with real_spool(os.environ["TEST_SPOOL_URL"], os.environ["TEST_SPOOL_KEY"]) as spool:
            order_id = place("ann")
            pay(order_id)
            spool.relay()
            [reminder] = client.find_tasks(tag=f"reminder-{order_id}")
            client.reschedule_task(reminder.id, timezone.now())
            spool.drain()
            assert client.get_task(reminder.id).result == "Already paid"
