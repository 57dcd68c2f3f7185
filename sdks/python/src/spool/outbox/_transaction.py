"""Detects autocommit. The DB-API has no common way to ask, so each driver is asked in its own."""

_MYSQL_STATUS_IN_TRANSACTION = 1


class NoTransactionError(RuntimeError):
    """The task would have been committed on its own, whatever becomes of the caller's data."""


def require_transaction(connection: object) -> None:
    if _is_autocommit(connection) and not _has_begun(connection):
        raise NoTransactionError(
            "An outbox needs a transaction, but the connection is in autocommit mode."
        )


def _is_autocommit(connection: object) -> bool:
    # In PyMySQL and mysqlclient, `autocommit` is the method that sets the mode.
    if hasattr(connection, "get_autocommit"):
        return bool(connection.get_autocommit())
    return getattr(connection, "autocommit", None) is True


def _has_begun(connection: object) -> bool:
    return bool(
        getattr(getattr(connection, "info", None), "transaction_status", 0)  # psycopg
        or getattr(connection, "server_status", 0) & _MYSQL_STATUS_IN_TRANSACTION  # PyMySQL
        or getattr(connection, "in_transaction", None) is True  # MySQL Connector
    )
