import inspect
from collections.abc import Iterable, Sequence
from contextlib import closing
from typing import Protocol, cast

from spool import Codec, JsonCodec, NewTask
from spool._definition import DefinedTask, defined_queue
from spool.outbox._rows import OutboxRows
from spool.outbox._table import DEFAULT_TABLE, Row, check_table, inserts, make_row, make_rows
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
        self._table = check_table(table)
        self._codec = codec or JsonCodec()

    def enqueue(self, connection: _Connection, queue: str, task: NewTask) -> None:
        """Check the task, and insert it in the connection's transaction. The caller commits."""
        self._write(connection, [make_row(queue, task, self._codec)])

    def enqueue_batch(self, connection: _Connection, queue: str, tasks: Iterable[NewTask]) -> None:
        """Check all tasks, and insert them in their order, with up to 1,000 in a statement."""
        self._write(connection, make_rows(queue, tasks, self._codec))

    def _write(self, connection: _Connection, rows: Sequence[Row]) -> None:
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
        require_transaction(connection)
        with closing(connection.cursor()) as cursor:
            for statement, values in inserts(self._table, rows):
                cursor.execute(statement, values)

    def enqueue_defined(self, connection: _Connection, task: DefinedTask) -> None:
        """Call `enqueue` with the queue of the task's definition."""
        self.enqueue(connection, defined_queue(task), task)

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
