# Django's fields take no type arguments at run time, so reading a bare annotation would raise.
# ruff: noqa: UP037

from typing import TYPE_CHECKING

from django.db import models

from ._settings import read_settings

if TYPE_CHECKING:
    _TextField = models.TextField[str | None, str | None]
else:
    _TextField = models.TextField


class ThreadIdField(_TextField):
    """The column is binary on MySQL and MariaDB."""

    def from_db_value(self, value: str | bytes | None, *_: object) -> str | None:
        return value.decode(errors="replace") if isinstance(value, bytes) else value


class OutboxRow(models.Model):
    """A task that the relay has not sent yet. Write rows only with `outbox.enqueue`.

    The app's migration creates the table, but keeps an existing table and its rows. Reversing the
    migration leaves the table in place.
    """

    id: "models.BigAutoField[int, int]" = models.BigAutoField(primary_key=True)
    queue: "models.CharField[str, str]" = models.CharField(max_length=100)
    thread_id = ThreadIdField(null=True)
    task: "models.TextField[str, str]" = models.TextField()
    created_at_ms: "models.BigIntegerField[int, int]" = models.BigIntegerField()
    retry_at_ms: "models.BigIntegerField[int, int]" = models.BigIntegerField(db_default=0)
    refusal: _TextField = models.TextField(null=True)

    class Meta:
        db_table = read_settings().outbox_table
