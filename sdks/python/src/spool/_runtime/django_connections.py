"""Django drops a thread's broken and old connections only around requests."""

import logging
import os
import sys
import threading
from concurrent.futures import Executor, wait
from contextlib import suppress
from typing import TYPE_CHECKING

if TYPE_CHECKING:
    from django.db.backends.base.base import BaseDatabaseWrapper

logger = logging.getLogger("spool")

_thread = threading.local()
_closable: list[_SharedThread] = []

if hasattr(os, "register_at_fork"):
    os.register_at_fork(after_in_child=_closable.clear)


def refresh() -> None:
    """For the thread of a plain handler."""
    try:
        for connection in _connections():
            connection.queries_log.clear()
            connection.close_if_unusable_or_obsolete()
    except Exception:
        logger.exception("Django could not close its old connections.")


def close() -> None:
    """For a thread of plain handlers that ends, and for the thread of the log."""
    # `refresh` has logged what is wrong with the settings.
    with suppress(Exception):
        _close(_connections())


def close_shared(timeout: float) -> None:
    for shared in _closable.copy():
        if shared.orm_executor is None:
            shared.close_if_unused()
        else:
            # Python closes all pools before `atexit`.
            with suppress(RuntimeError):
                wait([shared.orm_executor.submit(shared.close_if_unused)], timeout)


class _SharedThread:
    """The worker closes connections in its own pool and in the thread of the async ORM.

    Other pools belong to the application, which may be using their connections.
    """

    def __init__(self, executor: Executor | None) -> None:
        self.lock = threading.Lock()
        self.users: set[SharedThreads] = set()
        self.connections: list[BaseDatabaseWrapper] = []
        bridge = getattr(sys.modules.get("asgiref.sync"), "SyncToAsync", None)
        is_orm = executor is getattr(bridge, "single_thread_executor", None)
        self.orm_executor = executor if is_orm else None
        if self.orm_executor or threading.current_thread().name.startswith("spool-handlers"):
            _closable.append(self)

    def close_if_unused(self) -> None:
        with self.lock:
            if self.users and all(user.ended for user in self.users):
                self.users.clear()
                _close([one for one in self.connections if not one.in_atomic_block])


class SharedThreads:
    """The threads in which an async handler reaches the ORM, and which other handlers use too."""

    def __init__(self) -> None:
        self.ended = False

    def before_call(self, executor: Executor | None) -> None:
        if "django.db" not in sys.modules:
            return
        if not hasattr(_thread, "shared"):
            _thread.shared = _SharedThread(executor)
        shared: _SharedThread = _thread.shared
        with shared.lock:
            is_first = self not in shared.users
            shared.users = {user for user in shared.users if not user.ended} | {self}
        try:
            for connection in _connections():
                if connection.in_atomic_block:
                    continue
                # Another handler may still read from a cursor of an old connection.
                if is_first and len(shared.users) == 1:
                    connection.queries_log.clear()
                    connection.close_if_unusable_or_obsolete()
                if connection.connection is not None and (is_first or connection.errors_occurred):
                    if connection.is_usable():
                        connection.errors_occurred = False
                    else:
                        connection.close()
        except Exception:
            logger.exception("Django could not close its broken connections.")

    def after_call(self) -> None:
        if hasattr(_thread, "shared"):
            # `before_call` has logged what is wrong with the settings.
            with suppress(Exception):
                _thread.shared.connections = _connections()


def _close(connections: list[BaseDatabaseWrapper]) -> None:
    for connection in connections:
        connection.inc_thread_sharing()
        try:
            connection.close()
        except Exception:
            logger.exception("Django could not close a connection.")
        finally:
            connection.dec_thread_sharing()


def _connections() -> list[BaseDatabaseWrapper]:
    db = sys.modules.get("django.db")
    # Another thread may be in the middle of the import.
    if (
        db
        and hasattr(db, "close_old_connections")
        and sys.modules["django.conf"].settings.configured
    ):
        return list(db.connections.all(initialized_only=True))
    return []
