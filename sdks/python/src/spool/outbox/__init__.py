"""Writes tasks in the application's own transaction. `spool relay` sends the committed ones.

`spool.outbox.sqlalchemy` and `spool.outbox.django` have the writers for those libraries.

These rules hold for all writers:

- The `table` is `spool_outbox` by default.
- A writer never commits. If it detects that the row would be committed outside a transaction, it
  raises `NoTransactionError`.
- `enqueue_batch` checks all tasks before it writes any, and its error names the index of the
  invalid task. It sends one INSERT for every 1,000 rows or about 4 MiB.
- A writer sets no window for the identity of a row, so the relay's window applies.
"""

from spool.outbox._dbapi import Outbox
from spool.outbox._rows import OutboxRows
from spool.outbox._table import create_table_sql
from spool.outbox._transaction import NoTransactionError

__all__ = ["NoTransactionError", "Outbox", "OutboxRows", "create_table_sql"]
