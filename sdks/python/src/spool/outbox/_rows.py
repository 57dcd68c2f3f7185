"""Lets a test read an outbox table, and stand in for the relay."""

from collections.abc import Callable, Mapping, Sequence

from spool._json import Raw


class OutboxRows:
    """The table of a writer, for `spool.testing`. The writer's method `rows` creates it."""

    def __init__(self, table: str, execute: Callable[[str], list[Sequence[object]]]) -> None:
        self._table = table
        self._execute = execute

    def _read(self) -> list[tuple[int, str, Raw]]:
        rows = self._execute(f"SELECT id, queue, task FROM {self._table} ORDER BY id")
        values = [row.values() if isinstance(row, Mapping) else row for row in rows]
        return [(int(str(row_id)), str(queue), Raw(str(task))) for row_id, queue, task in values]

    def _relay(self, send: Callable[[str, Raw], object]) -> None:
        for row_id, queue, task in self._read():
            send(queue, task)
            self._execute(f"DELETE FROM {self._table} WHERE id = {row_id}")
