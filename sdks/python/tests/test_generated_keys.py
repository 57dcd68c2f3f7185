import json
import time
from uuid import UUID

from spool import JsonCodec, NewTask
from spool.outbox._table import make_row


def test_generated_keys_begin_with_the_time_and_differ() -> None:
    start_ms = time.time_ns() // 1_000_000
    rows = [make_row("q", NewTask(1), JsonCodec()) for _ in range(1_000)]
    keys = {json.loads(row.task)["dedupKey"] for row in rows}
    assert len(keys) == len(rows)
    for key in keys:
        prefix, _, uuid = key.partition("-")
        assert (prefix, UUID(uuid).version) == ("outbox", 7)
        assert UUID(uuid).time >= start_ms
