import inspect
from collections.abc import Iterable, Sequence
from contextlib import closing
from typing import Protocol, cast, overload

from spool import Codec, JsonCodec, NewTask
from spool._definition import DefinedTask, addressed
from spool.outbox._rows import OutboxRows
from spool.outbox._table import DEFAULT_TABLE, insert_sql, make_row
from spool.outbox._transaction import require_transaction


class _Cursor(Protocol):
    def execute(self, statement: str, values: tuple[str | int | None, ...], /) -> object: ...
    def close(self) -> object: ...


class _Connection(Protocol):
    def cursor(self) -> _Cursor: ...
    def commit(self) -> None: ...


class Outbox:
    """Writes tasks through a DB-API driver with `%s` parameters, such as psycopg or PyMySQL."""

    def __init__(self, *, table: str = DEFAULT_TABLE, codec: Codec | None = None) -> None:
        self._table = table
        self._insert = insert_sql(table)
        self._codec = codec or JsonCodec()

    @overload
    def enqueue(self, connection: _Connection, queue: str, task: NewTask) -> None: ...
    @overload
    def enqueue(self, connection: _Connection, task: DefinedTask, /) -> None: ...
    def enqueue(
        self, connection: _Connection, queue: str | DefinedTask, task: NewTask | None = None
    ) -> None:
        """Check the task, and insert it in the connection's transaction. The caller commits."""
        commit = getattr(connection, "commit", None)
        # An async connection would accept the calls below, and write nothing.
        if (
            commit is None
            or inspect.iscoroutinefunction(commit)
            or not hasattr(connection, "cursor")
        ):
            raise TypeError(
                f"Outbox needs a synchronous DB-API connection, not {type(connection).__name__}. "
                "For a session or for async code, use spool.outbox.sqlalchemy."
            )
        row = make_row(*addressed(queue, task), self._codec)
        require_transaction(connection)
        with closing(connection.cursor()) as cursor:
            cursor.execute(self._insert, tuple(row))

    def rows(self, connection: _Connection) -> OutboxRows:
        """For `spool.testing`, which commits on this connection, so give it one of its own."""

        def execute(statement: str) -> list[Sequence[object]]:
            with closing(connection.cursor()) as cursor:
                cursor.execute(statement, ())
                has_rows = getattr(cursor, "description", None)
                found = list(cast(Iterable[Sequence[object]], cursor)) if has_rows else []
            connection.commit()
            return found

        return OutboxRows(self._table, execute)
