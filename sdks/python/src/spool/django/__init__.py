"""The Django app. Add "spool.django" to INSTALLED_APPS, and configure it with the setting SPOOL."""

from ._shared import async_client, client, outbox

__all__ = ["async_client", "client", "outbox"]
