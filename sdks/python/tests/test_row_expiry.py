"""The time to live of an outbox task does not wait for the relay."""

import json
from datetime import UTC, datetime, timedelta

import pytest

from spool import JsonCodec, NewTask
from spool.outbox._table import make_row

PAST = datetime(2020, 1, 1, tzinfo=UTC)


@pytest.mark.parametrize("options", [{}, {"delay": 0}, {"scheduled_at": PAST}, {"dedup_key": "k"}])
def test_counts_from_the_write_without_a_delay(options):
    row = make_row("q", NewTask(1, ttl=1.5, **options), JsonCodec())
    task = json.loads(row.task)
    expiry = datetime.fromisoformat(task["expiresAt"])
    assert round(expiry.timestamp() * 1000) == row.created_at_ms + 1_500
    assert "ttlMs" not in task


@pytest.mark.parametrize(
    "options", [{"delay": 60}, {"scheduled_at": datetime.now(UTC) + timedelta(days=1)}]
)
def test_stays_a_duration_with_a_delay(options):
    task = json.loads(make_row("q", NewTask(1, ttl=1.5, **options), JsonCodec()).task)
    assert (task["ttlMs"], "expiresAt" in task) == (1_500, False)
