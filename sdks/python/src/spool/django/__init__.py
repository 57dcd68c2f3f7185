"""The Django app. Add "spool.django" to INSTALLED_APPS, and configure it with the setting SPOOL.

You can import `client`, `async_client` and `outbox`, and run `migrate`, even while Spool is down.

The command `spool_worker` gives `client` to each worker that has no client. If you start a worker
without the command, pass `client` to the worker yourself.

Before and after each plain handler, the worker closes database connections that are broken or older
than CONN_MAX_AGE, as Django does for a request. Before an async handler first uses a thread of the
async ORM, `sync_to_async` or `asyncio.to_thread`, the worker closes such connections there too. It
keeps an old connection that another running handler has used. When a worker stops, it closes the
connections that its threads and the async ORM have opened.
"""

from ._shared import async_client, client, outbox

__all__ = ["async_client", "client", "outbox"]
