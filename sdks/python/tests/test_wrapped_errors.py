"""A handler's choice of its retry counts wherever a group or a cause has it."""

import asyncio

import pytest

from spool import NonRetryableError, RetryAfterError
from spool._runtime.ending import Ending


async def refuse_beside_a_failing_cleanup():
    async def upload():
        try:
            await asyncio.Event().wait()
        finally:
            raise ConnectionError("The upload cannot be aborted.")

    async with asyncio.TaskGroup() as group:
        group.create_task(upload())
        await asyncio.sleep(0)
        raise NonRetryableError("The order is void.")


def test_the_block_of_a_task_group_decides_although_a_cleanup_fails():
    with pytest.raises(ExceptionGroup) as caught:
        asyncio.run(refuse_beside_a_failing_cleanup())
    item = Ending.failure(caught.value).item
    assert item["retryable"] is False
    assert "cannot be aborted" in item["error"]["stack"]


def test_the_first_choice_in_nested_groups_decides():
    wrapper = RuntimeError()
    wrapper.__cause__ = RetryAfterError("busy", 2)
    inner = ExceptionGroup("inner", [KeyError(), wrapper])
    item = Ending.failure(ExceptionGroup("outer", [OSError(), inner, NonRetryableError()])).item
    assert (item["retryAfterMs"], "retryable" in item) == (2_000, False)


def test_an_error_that_causes_itself_is_retried():
    error = OSError()
    error.__cause__ = ExceptionGroup("again", [error])
    assert "retryable" not in Ending.failure(error).item
