"""Writes tasks in the application's own transaction. `spool relay` sends the committed ones.

`spool.outbox.sqlalchemy` and `spool.outbox.django` have the writers for those libraries.
"""

from spool.outbox._dbapi import Outbox
from spool.outbox._rows import OutboxRows
from spool.outbox._table import create_table_sql
from spool.outbox._transaction import NoTransactionError

__all__ = ["NoTransactionError", "Outbox", "OutboxRows", "create_table_sql"]
