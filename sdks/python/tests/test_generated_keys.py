import json
import time
from uuid import UUID

import pytest

from spool import JsonCodec, NewTask
from spool.outbox._table import make_row


def test_generated_keys_begin_with_the_time_and_differ(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(time, "time_ns", lambda: 0x017F22E279B0 * 1_000_000)
    rows = [make_row("q", NewTask(1), JsonCodec()) for _ in range(1_000)]
    keys = {json.loads(row.task)["dedupKey"] for row in rows}
    assert len(keys) == len(rows)
    for key in keys:
        assert key.startswith("outbox-017f22e2-79b0-")
        assert UUID(key.removeprefix("outbox-")).version == 7
