"""The client and worker for the Spool task queue. Modules with an underscore are private."""

from ._client import AsyncClient, Client
from ._codec import Codec, JsonCodec
from ._declarations import Declarations
from ._definition import DefinedTask, TaskDefinition
from ._errors import (
    InvalidPayloadError,
    NonRetryableError,
    PauseLimitKeyError,
    RetryAfterError,
    SpoolError,
    TaskFailedError,
)
from ._new_task import Backoff, NewTask
from ._producer import Enqueued, EnqueuedJoin
from ._push import verify_push
from ._queue_settings import QueueSettings
from ._schedule import Schedule
from ._stored_task import TaskDetail, TaskError, TaskSummary
from ._task import Task, TaskView
from ._task_fields import EndedJoin, ScheduledBy
from ._worker import Worker

__all__ = [
    "AsyncClient",
    "Backoff",
    "Client",
    "Codec",
    "Declarations",
    "DefinedTask",
    "EndedJoin",
    "Enqueued",
    "EnqueuedJoin",
    "InvalidPayloadError",
    "JsonCodec",
    "NewTask",
    "NonRetryableError",
    "PauseLimitKeyError",
    "QueueSettings",
    "RetryAfterError",
    "Schedule",
    "ScheduledBy",
    "SpoolError",
    "Task",
    "TaskDefinition",
    "TaskDetail",
    "TaskError",
    "TaskFailedError",
    "TaskSummary",
    "TaskView",
    "Worker",
    "verify_push",
]
