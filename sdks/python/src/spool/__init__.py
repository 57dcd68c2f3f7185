"""The client and worker for the Spool task queue. Modules with an underscore are private."""

from ._client import AsyncClient, Client
from ._codec import Codec, JsonCodec
from ._errors import (
    InvalidPayloadError,
    NonRetryableError,
    RetryAfterError,
    SpoolError,
    TaskFailedError,
)
from ._new_task import Backoff, NewTask
from ._producer import Enqueued, EnqueuedJoin
from ._push import verify_push
from ._task import EndedJoin, Task, TaskView
from ._worker import Worker

__all__ = [
    "AsyncClient",
    "Backoff",
    "Client",
    "Codec",
    "EndedJoin",
    "Enqueued",
    "EnqueuedJoin",
    "InvalidPayloadError",
    "JsonCodec",
    "NewTask",
    "NonRetryableError",
    "RetryAfterError",
    "SpoolError",
    "Task",
    "TaskFailedError",
    "TaskView",
    "Worker",
    "verify_push",
]
