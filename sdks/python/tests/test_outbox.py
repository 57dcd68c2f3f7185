"""sdks/test/python/outbox.spec.ts supplies the database, and checks which tasks reach Spool."""

import asyncio
import json
import os
import time
from collections.abc import Iterator
from contextlib import closing
from dataclasses import replace
from decimal import Decimal
from functools import partial
from pathlib import Path

import django
import psycopg
import pymysql
import pytest
import sqlalchemy as sa
from asgiref.sync import sync_to_async
from django.conf import settings
from django.db import DatabaseError, connections, migrations, transaction
from django.db.migrations.state import ProjectState
from sqlalchemy.ext.asyncio import AsyncSession, create_async_engine
from sqlalchemy.orm import Session, scoped_session, sessionmaker

from spool import AsyncClient, Client, JsonCodec, NewTask, Task, TaskDefinition, Worker
from spool.outbox import NoTransactionError, Outbox, create_table_sql
from spool.outbox.django import CreateOutboxTable, DjangoOutbox
from spool.outbox.sqlalchemy import SQLAlchemyOutbox
from spool.testing import FakeClient

URL = sa.make_url(os.environ["DATABASE_URL"])
DIALECT = URL.get_backend_name()
IS_POSTGRES = DIALECT == "postgresql"
ASYNC_URL = URL.set(drivername="postgresql+asyncpg" if IS_POSTGRES else "mysql+aiomysql")
QUEUE = "written"

engine = sa.create_engine(URL, poolclass=sa.NullPool)
alchemy = SQLAlchemyOutbox(sa.MetaData())


def task(name: str) -> NewTask:
    return NewTask(
        [9007199254740993, Decimal("19.90"), "%s :a ' \\ 🧵"], type=name, thread_id="Zoë 🧵"
    )


LOST = task("lost")


@pytest.fixture(scope="module", autouse=True)
def database() -> Iterator[None]:
    pymysql.install_as_MySQLdb()
    shop = {
        "ENGINE": f"django.db.backends.{DIALECT}",
        "HOST": URL.host,
        "PORT": URL.port,
        "USER": URL.username,
        "NAME": URL.database,
        "CONN_MAX_AGE": None,
        "CONN_HEALTH_CHECKS": True,
    }
    memory = {"ENGINE": "django.db.backends.sqlite3", "NAME": ":memory:"}
    settings.configure(DATABASES={"default": shop, "memory": memory})
    django.setup()
    yield
    connections.close_all()


def test_dbapi_follows_the_transaction() -> None:
    with closing(engine.raw_connection()) as pooled:
        connection = pooled.driver_connection
        assert connection is not None
        Outbox().enqueue(connection, QUEUE, LOST)
        connection.rollback()
        Outbox().enqueue(connection, QUEUE, task("dbapi"))
        connection.commit()


def test_dbapi_accepts_autocommit_only_after_begin() -> None:
    with engine.execution_options(isolation_level="AUTOCOMMIT").connect() as outer:
        connection = outer.connection.driver_connection
        assert connection is not None
        outer.exec_driver_sql("BEGIN")
        Outbox().enqueue(connection, QUEUE, task("begin"))
        outer.exec_driver_sql("COMMIT")
        with pytest.raises(NoTransactionError):
            Outbox().enqueue(connection, QUEUE, LOST)


def test_sqlalchemy_follows_the_transaction() -> None:
    with Session(binds={alchemy.table: engine}) as session, session.begin():
        with session.begin_nested() as savepoint:
            alchemy.enqueue(session, QUEUE, LOST)
            savepoint.rollback()
        alchemy.enqueue(session, QUEUE, task("session"))
    scoped = scoped_session(sessionmaker(engine))
    alchemy.enqueue(scoped, QUEUE, NewTask(None))
    scoped.remove()
    autocommit = engine.execution_options(isolation_level="AUTOCOMMIT")
    with autocommit.begin() as connection, pytest.raises(NoTransactionError):
        alchemy.enqueue(connection, QUEUE, LOST)


def test_async_sqlalchemy_follows_the_transaction() -> None:
    async def write() -> None:
        shop = create_async_engine(ASYNC_URL, poolclass=sa.NullPool)
        async with shop.connect() as connection:
            await alchemy.enqueue_async(connection, QUEUE, LOST)
        async with AsyncSession(shop) as session, session.begin():
            await alchemy.enqueue_async(session, QUEUE, task("async"))
        async with AsyncSession(shop.execution_options(isolation_level="AUTOCOMMIT")) as session:
            with pytest.raises(NoTransactionError):
                await alchemy.enqueue_async(session, QUEUE, LOST)

    asyncio.run(write())


def test_a_plain_call_refuses_async_connections() -> None:
    with pytest.raises(TypeError, match="enqueue_async"):
        alchemy.enqueue(AsyncSession(), QUEUE, LOST)  # type: ignore[arg-type]
    with pytest.raises(TypeError, match="synchronous"):
        Outbox().enqueue(object.__new__(psycopg.AsyncConnection), QUEUE, LOST)  # type: ignore[arg-type]


def test_django_follows_the_atomic_block() -> None:
    with transaction.atomic():
        with transaction.atomic():
            DjangoOutbox().enqueue(QUEUE, LOST)
            transaction.set_rollback(True)
        DjangoOutbox().enqueue(QUEUE, task("django"))
    with transaction.atomic():
        DjangoOutbox().enqueue(QUEUE, LOST)
        with pytest.raises(DatabaseError):
            DjangoOutbox(table="missing").enqueue(QUEUE, LOST)
    with pytest.raises(NoTransactionError), transaction.atomic():
        transaction.on_commit(lambda: DjangoOutbox().enqueue(QUEUE, LOST))
    with pytest.raises(NoTransactionError, match="memory"), transaction.atomic():
        DjangoOutbox(using="memory").enqueue(QUEUE, LOST)


def test_only_a_given_key_deduplicates() -> None:
    with engine.begin() as connection:
        for repeated in [task("twice"), replace(task("once"), dedup_key="own")] * 2:
            alchemy.enqueue(connection, QUEUE, repeated)


def test_a_given_key_keeps_its_options_beside_the_identity_of_the_row() -> None:
    with engine.connect() as connection:
        for window in [None, 1]:
            alchemy.enqueue(connection, "kept", NewTask(1, dedup_key="k", dedup_window=window))
        found = sa.select(alchemy.table.c.task).filter_by(queue="kept").order_by("id")
        rows = [json.loads(text) for text in connection.scalars(found)]
    assert len({row.pop("outboxKey") for row in rows}) == 2
    assert rows == [
        {"payload": 1, "dedupKey": "k"},
        {"payload": 1, "dedupKey": "k", "dedupWindowMs": 1000},
    ]


def write_batch(writer: str, queue: str, tasks: list[NewTask]) -> None:
    async def write() -> None:
        shop = create_async_engine(ASYNC_URL, poolclass=sa.NullPool)
        async with AsyncSession(shop) as session, session.begin():
            await alchemy.enqueue_batch_async(session, queue, iter(tasks))

    if writer == "async":
        asyncio.run(write())
    elif writer == "django":
        with transaction.atomic():
            DjangoOutbox().enqueue_batch(queue, iter(tasks))
    else:
        with engine.begin() as connection:
            if writer == "dbapi":
                Outbox().enqueue_batch(connection.connection, queue, iter(tasks))
            else:
                alchemy.enqueue_batch(connection, queue, iter(tasks))


@pytest.mark.parametrize("writer", ["dbapi", "sqlalchemy", "async", "django"])
def test_debounces_throttles_and_imports(writer: str, until) -> None:
    """sdks/test/support/outbox-versions.ts checks the tasks."""
    queue = f"by-{writer}"

    def is_sent() -> bool:
        with engine.connect() as connection:
            rows = sa.select(alchemy.table.c.id).filter_by(queue=queue).limit(1)
            return connection.scalar(rows) is None

    edit = partial(
        NewTask,
        thread_id=f"{queue}-edit",
        dedup_key="edit",
        dedup_mode="debounce",
        delay=3600,
        max_delay=600,
    )
    ping = partial(
        NewTask, thread_id=f"{queue}-ping", dedup_key="ping", dedup_match="key", dedup_window=1
    )
    imported = [
        NewTask("x" * 250_000 if i < 20 else "%s", type=str(i), thread_id=f"{queue}-import")
        for i in range(1_100)
    ]
    with Client() as client:
        client.put_queue(queue, {})
    write_batch(writer, queue, [])
    write_batch(writer, queue, [edit(1), edit(2), ping(1), ping(2)])
    until(is_sent)
    time.sleep(1.1)
    write_batch(writer, queue, [edit(3), ping(3), *imported])


def test_splits_a_batch_by_rows_and_bytes() -> None:
    sizes = []
    with engine.connect() as connection:
        sa.event.listen(
            connection,
            "after_cursor_execute",
            lambda _, cursor, *rest: sizes.append(cursor.rowcount),
        )
        alchemy.enqueue_batch(connection, QUEUE, [LOST] * 2_001)
        alchemy.enqueue_batch(connection, QUEUE, [NewTask("x" * 250_000)] * 20)
    assert sizes == [1_000, 1_000, 1, 17, 3]


@pytest.mark.parametrize(("last", "error"), [(NewTask(float("nan")), ValueError), (1, TypeError)])
def test_writes_nothing_of_a_batch_with_an_invalid_task(
    last: NewTask, error: type[Exception]
) -> None:
    with engine.begin() as connection, pytest.raises(error, match=r"^tasks\[1500\]: "):
        alchemy.enqueue_batch(connection, QUEUE, [*[LOST] * 1_500, last])


def test_uses_the_given_codec() -> None:
    class Replacing(JsonCodec):
        def encode(self, value: object) -> str:
            return super().encode(LOST.payload if value is None else value)

    empty = replace(task("codec"), payload=None)
    with transaction.atomic():
        DjangoOutbox(codec=Replacing()).enqueue(QUEUE, empty)
    with engine.begin() as connection:
        SQLAlchemyOutbox(sa.MetaData(), codec=Replacing()).enqueue(connection, QUEUE, empty)
        Outbox(codec=Replacing()).enqueue(connection.connection, QUEUE, empty)


@pytest.mark.parametrize(
    ("queue", "invalid", "message"),
    [
        ("no good", LOST, "queue"),
        (QUEUE, NewTask(float("nan")), "(?i)nan|JSON"),
        (QUEUE, NewTask("x" * 2**21), "bytes"),
        (QUEUE, NewTask(1, dedup_key="a", dedup_mode="replace"), "needs a thread_id"),
        (QUEUE, NewTask(1, dedup_key="a", dedup_mode="replace", dedup_window=0), "above 0"),
    ],
)
def test_refuses_an_invalid_task(queue: str, invalid: NewTask, message: str) -> None:
    with engine.begin() as connection, pytest.raises(ValueError, match=message):
        alchemy.enqueue(connection, queue, invalid)


@pytest.mark.parametrize("name", ["", "a b", "a\n", "1a", "a" * 51])
def test_refuses_an_invalid_table(name: str) -> None:
    with pytest.raises(ValueError, match="outbox table"):
        Outbox(table=name)


def shape(table: str) -> object:
    inspector = sa.inspect(engine)
    return (
        [{**column, "type": repr(column["type"])} for column in inspector.get_columns(table)],
        [index["column_names"] for index in inspector.get_unique_constraints(table)],
    )


def test_each_writer_creates_the_table_of_the_manual() -> None:
    manual = Path(__file__).parents[3] / "docs/reference/outbox-table.md"
    assert f"{create_table_sql(DIALECT)};" in manual.read_text("utf-8")
    SQLAlchemyOutbox(sa.MetaData(), table="by_alchemy").table.create(engine)
    migration = migrations.Migration("outbox", "shop")
    migration.operations = [CreateOutboxTable("by_django")]
    with connections["default"].schema_editor() as editor:
        migration.apply(ProjectState(), editor)
    assert shape("by_alchemy") == shape("by_django") == shape("spool_outbox")

    with connections["default"].schema_editor() as editor:
        migration.unapply(ProjectState(), editor)
    assert not sa.inspect(engine).has_table("by_django")


def connection_id(_: object = None) -> int:
    with connections["default"].cursor() as cursor:
        cursor.execute("SELECT pg_backend_pid()" if IS_POSTGRES else "SELECT CONNECTION_ID()")
        return int(cursor.fetchall()[0][0])


THREADS = {
    "orm": sync_to_async(connection_id),
    "any_thread": sync_to_async(connection_id, thread_sensitive=False),
    "to_thread": partial(asyncio.to_thread, connection_id),
}


@pytest.mark.parametrize("kind", ["plain", *THREADS])
def test_a_handler_gets_a_new_django_connection_after_the_server_ends_it(kind: str) -> None:
    async def in_thread(_: Task[None]) -> int:
        return await THREADS[kind]()

    worker = Worker("django", concurrency=1)
    worker.default_handler(connection_id if kind == "plain" else in_thread)
    with Client() as client, engine.connect() as admin:
        client.put_queue("django", {"maxAttempts": 1})
        with worker:
            for _ in range(3):
                used = client.enqueue_and_wait("django", NewTask(None), int, timeout=60)
                admin.exec_driver_sql(
                    f"SELECT pg_terminate_backend({used}, 60000)" if IS_POSTGRES else f"KILL {used}"
                )


def test_an_old_django_connection_stays_while_another_async_handler_uses_it() -> None:
    worker = Worker("django")

    @worker.default_handler
    async def use(task: Task[bool]) -> list[int]:
        used = [await THREADS["orm"]()]
        if task.payload:
            await sync_to_async(lambda: setattr(connections["default"], "close_at", 0))()
            async with AsyncClient() as inner:
                used += await inner.enqueue_and_wait("django", NewTask(False), list, timeout=60)
        return used

    with Client() as client, worker:
        first, during = client.enqueue_and_wait("django", NewTask(True), list, timeout=60)
        [after] = client.enqueue_and_wait("django", NewTask(False), list, timeout=60)
    assert first == during != after


def test_a_fake_reads_and_relays_the_rows_of_each_writer() -> None:
    defined = TaskDefinition("a", "count", int)
    by_alchemy = SQLAlchemyOutbox(sa.MetaData(), table="for_fake")
    by_alchemy.table.create(engine)
    by_django, by_dbapi = DjangoOutbox(table="for_fake"), Outbox(table="for_fake")
    with closing(engine.raw_connection()) as own:
        for rows in (by_alchemy.rows(engine), by_django.rows(), by_dbapi.rows(own)):
            with engine.begin() as connection:
                by_alchemy.enqueue_defined(connection, defined.task(1))
                by_dbapi.enqueue_defined(connection.connection, defined.task(2))
            with transaction.atomic():
                by_django.enqueue_defined(defined.task(3))
            fake = FakeClient(outbox=rows)
            assert [row.payload for row in fake.outbox_rows()] == [1, 2, 3]
            fake.relay()
            assert (fake.outbox_rows(), len(fake.enqueued("a"))) == ([], 3)


@pytest.mark.parametrize("kind", ["plain", *THREADS])
def test_a_stopped_worker_leaves_no_django_connection_open(kind: str, until) -> None:
    async def in_thread(_: Task[None]) -> int:
        return await THREADS[kind]()

    def is_closed() -> bool:
        sessions = (
            "pid FROM pg_stat_activity" if IS_POSTGRES else "id FROM information_schema.processlist"
        )
        with engine.connect() as admin:
            return used not in admin.exec_driver_sql(f"SELECT {sessions}").scalars().all()

    # The references keep the garbage collector from closing the connections.
    kept = []
    worker = Worker("django")
    worker.default_handler(
        (lambda _: kept.append(connections["default"]) or connection_id())
        if kind == "plain"
        else in_thread
    )
    with Client() as client, worker:
        used = client.enqueue_and_wait("django", NewTask(None), int, timeout=60)
        assert not is_closed()
    until(is_closed)
