"""Tests that `manage.py test checks` runs in examples/django-shop. See django.spec.ts."""

import inspect
import logging
import os

import pytest
from django.apps import apps
from django.core.exceptions import ImproperlyConfigured
from django.core.management import CommandError, call_command
from django.db import connection, transaction
from django.test import TestCase, TransactionTestCase
from shop.models import Order
from shop.orders import pay, place
from shop.tasks import REPORT, worker

from spool import NewTask, PauseLimitKeyError
from spool.django import async_client, client, outbox
from spool.django.models import OutboxRow
from spool.django.testing import fake_spool, real_spool
from spool.outbox import NoTransactionError, create_table_sql

ACCESS = os.environ["TEST_SPOOL_URL"], os.environ["TEST_SPOOL_KEY"]

worker.handler("place")(lambda task: place(task.payload))
worker.handler("fail")(lambda task: 1 / 0)
worker.handler("query")(lambda task: [Order.objects.count(), len(connection.queries)])


@worker.handler("count")
async def count(task):
    await async_client.enqueue_defined(REPORT.task(None))
    return await Order.objects.acount()


@worker.handler("call")
def call(task):
    Order.objects.create(customer="globex")
    if Order.objects.count() == 1:
        raise PauseLimitKeyError("HTTP 429", 1)
    return task.attempt


class InTransaction(TestCase):
    def test_a_forgotten_atomic_fails(self):
        with pytest.raises(NoTransactionError):
            outbox.enqueue_defined(REPORT.task(None))

    def test_an_async_handler_shares_the_transaction_and_the_fake(self):
        with fake_spool() as spool:
            place("ann")
            assert spool.run(worker, NewTask(0, type="count")).result == 1
            assert [task.type for task in spool.enqueued("shop")] == ["report"]

    def test_the_view_shows_progress(self):
        def halfway(task):
            task.progress(0.5)
            return self.client.get(f"/reports/{task.id}").json()

        with fake_spool() as spool:
            self.client.post("/reports")
            shown = spool.run(halfway, spool.enqueued("shop")[0]).result
            assert shown == {"state": "IN_PROGRESS", "progress": 0.5, "result": None}
            assert self.client.get("/reports/99").status_code == 404

    def test_tools_can_read_the_annotations_of_the_model(self):
        assert "queue" in inspect.get_annotations(OutboxRow)

    def test_real_spool_refuses_to_run(self):
        with pytest.raises(RuntimeError, match="TransactionTestCase"), real_spool(*ACCESS):
            pass

    def test_a_wrong_setting_is_named(self):
        wrong = {
            "ULR": "",
            "URL": "a",
            "API_KEY": 1,
            "TIMEOUT": 0,
            "WORKERS": "a.b",
            "CODEC": "a.b",
            "DATABASE": "a",
            "OUTBOX_TABLE": "a b",
            "SSL_CONTEXT": "a",
        }
        for name, value in wrong.items():
            with (
                self.settings(SPOOL={name: value}),
                pytest.raises(ImproperlyConfigured, match=f'"{name}"'),
            ):
                apps.get_app_config("spool").ready()
        for workers in ([], ["shop.tasks.missing"], ["shop.tasks.REPORT"]):
            with (
                self.settings(SPOOL={"WORKERS": workers}),
                pytest.raises(CommandError, match="WORKERS"),
            ):
                call_command("spool_worker")
        with pytest.raises(CommandError, match="no worker for other"):
            call_command("spool_worker", "other")


class WithCommits(TransactionTestCase):
    def setUp(self):
        assert not OutboxRow.objects.exists()

    def test_adopts_a_table_with_rows(self):
        call_command("migrate", "spool", "zero", verbosity=0)
        with connection.cursor() as cursor:
            cursor.execute("DROP TABLE spool_outbox")
            cursor.execute(create_table_sql(connection.vendor))
        with transaction.atomic():
            outbox.enqueue_defined(REPORT.task(None, thread_id="Zoë 🧵"))
        for target in ("0001", "zero", "0001"):
            call_command("migrate", "spool", target, verbosity=0)
            assert OutboxRow.objects.get(thread_id="Zoë 🧵").thread_id == "Zoë 🧵"
        call_command("makemigrations", check=True, dry_run=True)

    def test_handlers_write_to_the_outbox(self):
        with real_spool(*ACCESS) as spool:
            tasks = client.enqueue_batch("shop", [NewTask("ann", type="place")] * 20)
            spool.drain()
            assert {client.get_task(task.id).attempt for task in tasks} == {1}
            counted = client.enqueue("shop", NewTask(0, type="count"))
            spool.drain()
            assert client.get_task(counted.id).result == 20
            order_id = client.get_task(tasks[0].id).result
            assert client.find_tasks(tag=f"reminder-{order_id}")
            pay(order_id)
            assert not client.find_tasks(tag=f"reminder-{order_id}")

    def test_a_pause_uses_no_attempt(self):
        with real_spool(*ACCESS) as spool, self.assertNoLogs("spool", logging.WARNING):
            task = client.enqueue("shop", NewTask(0, type="call", limit_key="k", max_attempts=1))
            spool.drain()
            assert (client.get_task(task.id).result, Order.objects.count()) == (1, 2)

    def test_a_log_handler_can_store_a_death(self):
        handler, logger = logging.Handler(logging.ERROR), logging.getLogger("spool")
        handler.emit = lambda record: Order.objects.create(customer=record.spool_task_id)
        logger.addHandler(handler)
        self.addCleanup(logger.removeHandler, handler)
        with real_spool(*ACCESS) as spool:
            task = client.enqueue("shop", NewTask(0, type="fail", max_attempts=1))
            spool.drain()
        assert Order.objects.get().customer == task.id

    def test_debug_keeps_no_queries_of_earlier_tasks(self):
        with self.settings(DEBUG=True), real_spool(*ACCESS) as spool:
            tasks = client.enqueue_batch("shop", [NewTask(0, type="query", thread_id="a")] * 3)
            spool.drain()
            first, *later = (client.get_task(task.id).result for task in tasks)
            assert max(later) <= first
