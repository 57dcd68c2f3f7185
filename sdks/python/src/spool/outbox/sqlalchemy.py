"""The outbox for SQLAlchemy 2."""

# Without this, `inspect.signature` would evaluate the names that only the type checker imports.
from __future__ import annotations

from collections.abc import Iterable, Sequence
from contextlib import ExitStack
from typing import TYPE_CHECKING, TypeVar

import sqlalchemy as sa
from sqlalchemy.dialects.mysql import MEDIUMTEXT
from sqlalchemy.orm import Session, scoped_session

from spool import Codec, JsonCodec, NewTask
from spool._definition import DefinedTask, defined_queue
from spool.outbox._rows import OutboxRows
from spool.outbox._table import (
    DEFAULT_TABLE,
    Row,
    check_table,
    make_row,
    make_rows,
    split_for_inserts,
)
from spool.outbox._transaction import require_transaction

if TYPE_CHECKING:
    # This module needs greenlet, which a synchronous application may not have.
    from sqlalchemy.ext.asyncio import AsyncConnection, AsyncSession

__all__ = ["SQLAlchemyOutbox"]

_S = TypeVar("_S", bound=Session)


class SQLAlchemyOutbox:
    """Adds its `table` to the metadata, where `create_all` and Alembic find it.

    The methods take a `Session` or a `Connection`. If a session spans several databases, pass its
    connection for the outbox's database instead.
    """

    def __init__(
        self, metadata: sa.MetaData, *, table: str = DEFAULT_TABLE, codec: Codec | None = None
    ) -> None:
        self._codec = codec or JsonCodec()
        self.table = sa.Table(
            check_table(table),
            metadata,
            sa.Column(
                "id",
                sa.BigInteger().with_variant(sa.Integer, "sqlite"),
                sa.Identity(),
                primary_key=True,
            ),
            sa.Column("queue", sa.String(100), nullable=False),
            sa.Column("thread_id", sa.Text().with_variant(sa.VARBINARY(255), "mysql", "mariadb")),
            sa.Column(
                "task", sa.Text().with_variant(MEDIUMTEXT, "mysql", "mariadb"), nullable=False
            ),
            sa.Column("created_at_ms", sa.BigInteger, nullable=False),
            sa.Column("retry_at_ms", sa.BigInteger, nullable=False, server_default=sa.text("0")),
            sa.Column("refusal", sa.Text),
            sa.UniqueConstraint("retry_at_ms", "thread_id", "id"),
            keep_existing=True,
            mysql_engine="InnoDB",
            mysql_charset="utf8mb4",
            mariadb_engine="InnoDB",
            mariadb_charset="utf8mb4",
        )

    def enqueue(
        self, session: Session | scoped_session[_S] | sa.Connection, queue: str, task: NewTask
    ) -> None:
        """Check the task, and insert it in the current transaction. The caller commits."""
        _require_sync(session, "enqueue")
        self._write(session, [make_row(queue, task, self._codec)])

    def enqueue_batch(
        self,
        session: Session | scoped_session[_S] | sa.Connection,
        queue: str,
        tasks: Iterable[NewTask],
    ) -> None:
        """Check all tasks, and insert them in their order, with up to 1,000 in a statement."""
        _require_sync(session, "enqueue_batch")
        self._write(session, make_rows(queue, tasks, self._codec))

    def _write(
        self, session: Session | scoped_session[_S] | sa.Connection, rows: Sequence[Row]
    ) -> None:
        # Returning the id would need the privilege SELECT.
        insert = self.table.insert().inline()
        connection = (
            session
            if isinstance(session, sa.Connection)
            else session.connection(bind_arguments={"clause": insert})
        )
        require_transaction(connection.connection.dbapi_connection)
        for part in split_for_inserts(rows):
            # The binary column of MySQL would refuse a str.
            values = [
                row._asdict() | {"thread_id": sa.literal(row.thread_id, sa.Text)} for row in part
            ]
            # SQLAlchemy caches the compiled statement only if the values are not a list.
            session.execute(insert.values(values if len(values) > 1 else values[0]))

    async def enqueue_async(
        self, session: AsyncSession | AsyncConnection, queue: str, task: NewTask
    ) -> None:
        """Do the same as `enqueue`, on an async session or connection."""
        _require_async(session, "enqueue_async")
        await session.run_sync(self.enqueue, queue, task)

    async def enqueue_batch_async(
        self, session: AsyncSession | AsyncConnection, queue: str, tasks: Iterable[NewTask]
    ) -> None:
        """Do the same as `enqueue_batch`, on an async session or connection."""
        _require_async(session, "enqueue_batch_async")
        await session.run_sync(self.enqueue_batch, queue, tasks)

    def enqueue_defined(
        self, session: Session | scoped_session[_S] | sa.Connection, task: DefinedTask
    ) -> None:
        """Call `enqueue` with the queue of the task's definition."""
        self.enqueue(session, defined_queue(task), task)

    async def enqueue_defined_async(
        self, session: AsyncSession | AsyncConnection, task: DefinedTask
    ) -> None:
        """Do the same as `enqueue_defined`, on an async session or connection."""
        await self.enqueue_async(session, defined_queue(task), task)

    def rows(self, database: sa.Engine | sa.Connection | Session) -> OutboxRows:
        """For `spool.testing`. Only with an engine are the relayed rows deleted with a commit.

        Pass a synchronous engine or session.
        """
        if not isinstance(database, sa.Engine | sa.Connection | Session):
            raise TypeError("rows needs a synchronous Engine, Connection or Session.")

        def execute(statement: str) -> list[Sequence[object]]:
            with ExitStack() as stack:
                if isinstance(database, sa.Engine):
                    connection = stack.enter_context(database.begin())
                else:
                    connection = (
                        database.connection() if isinstance(database, Session) else database
                    )
                result = connection.exec_driver_sql(statement)
                return list(result) if result.returns_rows else []

        return OutboxRows(self.table.fullname, execute)


def _require_sync(session: object, method: str) -> None:
    if not isinstance(session, Session | scoped_session | sa.Connection):
        raise TypeError(
            f"{method} needs a Session or a Connection, not {type(session).__name__}. "
            f"For the async ones, await {method}_async."
        )


def _require_async(session: object, method: str) -> None:
    if not hasattr(session, "run_sync"):
        raise TypeError(
            f"{method} needs an AsyncSession or an AsyncConnection, not {type(session).__name__}."
        )
