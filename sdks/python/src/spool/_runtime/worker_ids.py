"""The default ids of workers.

A task that ends the process takes the tasks of all its workers along, so they share an id, by which
Spool keeps the suspects of the process apart. Workers of one queue differ, because Spool stores
their types by id.
"""

import os
import socket
from uuid import uuid4

_of_process: dict[int, str] = {}
"""By process id, so that a forked process gets its own."""
_owners: dict[tuple[str, str], object] = {}


def take(queue: str) -> str:
    """Takes the first id that no other worker of the queue has."""
    pid, owner = os.getpid(), object()
    first = _of_process.setdefault(pid, f"{socket.gethostname():.70}-{pid}-{uuid4().hex:.4}")
    worker_id, number = first, 1
    # Unlike a lock, `setdefault` cannot be left locked by a fork.
    while _owners.setdefault((queue, worker_id), owner) is not owner:
        number += 1
        worker_id = f"{first}-{number}"
    return worker_id


def free(queue: str, worker_id: str) -> None:
    _owners.pop((queue, worker_id), None)
