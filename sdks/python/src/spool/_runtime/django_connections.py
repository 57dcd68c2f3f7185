"""Django drops a thread's broken and old connections only around requests."""

import sys
import threading
from typing import TYPE_CHECKING

from .background import logger

if TYPE_CHECKING:
    from django.db.backends.base.base import BaseDatabaseWrapper

_thread = threading.local()


def refresh() -> None:
    """For the thread of a plain handler."""
    try:
        for connection in _connections():
            connection.close_if_unusable_or_obsolete()
    except Exception:
        logger.exception("Django could not close its old connections.")


class SharedThreads:
    """The threads in which an async handler reaches the ORM, and which other handlers use too."""

    def __init__(self) -> None:
        self.ended = False

    def before_call(self) -> None:
        if "django.db" not in sys.modules:
            return
        users: set[SharedThreads] = getattr(_thread, "users", set())
        is_first = self not in users
        _thread.users = {user for user in users if not user.ended} | {self}
        try:
            for connection in _connections():
                if connection.in_atomic_block:
                    continue
                # Another handler may still read from a cursor of an old connection.
                if is_first and len(_thread.users) == 1:
                    connection.close_if_unusable_or_obsolete()
                if connection.connection is not None and (is_first or connection.errors_occurred):
                    if connection.is_usable():
                        connection.errors_occurred = False
                    else:
                        connection.close()
        except Exception:
            logger.exception("Django could not close its broken connections.")


def _connections() -> "list[BaseDatabaseWrapper]":
    db = sys.modules.get("django.db")
    # Another thread may be in the middle of the import.
    if (
        db
        and hasattr(db, "close_old_connections")
        and sys.modules["django.conf"].settings.configured
    ):
        return list(db.connections.all(initialized_only=True))
    return []
