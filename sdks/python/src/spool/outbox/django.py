"""The outbox for Django. It needs no entry in INSTALLED_APPS."""

from collections.abc import Iterable, Sequence

from django.apps import apps
from django.db import DEFAULT_DB_ALIAS, connections, router, transaction
from django.db.backends.base.schema import BaseDatabaseSchemaEditor
from django.db.migrations.operations.base import Operation
from django.db.migrations.state import ProjectState

from spool import Codec, JsonCodec, NewTask
from spool._definition import DefinedTask, defined_queue
from spool.outbox._rows import OutboxRows
from spool.outbox._table import (
    DEFAULT_TABLE,
    Row,
    check_table,
    create_table_sql,
    inserts,
    make_row,
    make_rows,
)
from spool.outbox._transaction import NoTransactionError

__all__ = ["CreateOutboxTable", "DjangoOutbox"]


class DjangoOutbox:
    """Writes tasks into the database with the alias `using`.

    Pass the same alias to `atomic`.
    """

    def __init__(
        self,
        *,
        using: str = DEFAULT_DB_ALIAS,
        table: str = DEFAULT_TABLE,
        codec: Codec | None = None,
    ) -> None:
        self._using = using
        self._table = check_table(table)
        self._codec = codec or JsonCodec()

    def enqueue(self, queue: str, task: NewTask) -> None:
        """Check the task, and insert it in the current `atomic` block."""
        self._write([make_row(queue, task, self._codec)])

    def enqueue_batch(self, queue: str, tasks: Iterable[NewTask]) -> None:
        """Check all tasks, and insert them in their order, with up to 1,000 in a statement."""
        self._write(make_rows(queue, tasks, self._codec))

    def _write(self, rows: Sequence[Row]) -> None:
        if transaction.get_autocommit(self._using) or self._is_only_in_test_case():
            raise NoTransactionError(
                f"Call the outbox inside transaction.atomic(using={self._using!r}), "
                "and not from on_commit."
            )
        # As after a failed save(), the outer block rolls back even if the caller catches the error.
        with (
            transaction.atomic(self._using, savepoint=False),
            connections[self._using].cursor() as cursor,
        ):
            for statement, values in inserts(self._table, rows):
                cursor.execute(statement, values)

    def enqueue_defined(self, task: DefinedTask) -> None:
        """Call `enqueue` with the queue of the task's definition."""
        self.enqueue(defined_queue(task), task)

    def rows(self) -> OutboxRows:
        """For `spool.testing`."""

        def execute(statement: str) -> list[Sequence[object]]:
            with connections[self._using].cursor() as cursor:
                cursor.execute(statement)
                return list(cursor.fetchall()) if cursor.description else []

        return OutboxRows(self._table, execute)

    def _is_only_in_test_case(self) -> bool:
        """Projects without the app may rely on the blocks of a TestCase."""
        if not (connections[self._using].in_atomic_block and apps.is_installed("spool.django")):
            return False
        try:
            # Django refuses a durable block inside any block except those of a TestCase.
            with transaction.atomic(self._using, savepoint=False, durable=True):
                return True
        except RuntimeError:
            return False


class CreateOutboxTable(Operation):
    """An operation for a migration. Reversing it drops the table, with any unsent tasks."""

    def __init__(self, table: str = DEFAULT_TABLE) -> None:
        self.table = check_table(table)

    def describe(self) -> str:
        """Return the line that `migrate --plan` prints."""
        return f"Create the outbox table {self.table}"

    def state_forwards(self, app_label: str, state: ProjectState) -> None:
        """Change nothing, because the table has no model."""

    def database_forwards(
        self,
        app_label: str,
        schema_editor: BaseDatabaseSchemaEditor,
        from_state: ProjectState,
        to_state: ProjectState,
    ) -> None:
        """Create the table in each database to which the routers send the app."""
        if router.allow_migrate(schema_editor.connection.alias, app_label):
            schema_editor.execute(create_table_sql(schema_editor.connection.vendor, self.table))

    def database_backwards(
        self,
        app_label: str,
        schema_editor: BaseDatabaseSchemaEditor,
        from_state: ProjectState,
        to_state: ProjectState,
    ) -> None:
        """Drop the table from those databases."""
        if router.allow_migrate(schema_editor.connection.alias, app_label):
            schema_editor.execute(f"DROP TABLE {self.table}")
