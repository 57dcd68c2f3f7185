"""What a worker reports for an attempt."""

import re
from contextvars import Context
from dataclasses import dataclass

from .._errors import InvalidPayloadError, NonRetryableError, PauseLimitKeyError, RetryAfterError
from .._json import Fields, present
from .error_text import shorten, stack_of
from .returned_failures import ResponseNotOkError

_MAX_REASON_UNITS = 500
_TYPES: dict[type, str] = {
    InvalidPayloadError: "INVALID_PAYLOAD",
    ResponseNotOkError: "RESPONSE_NOT_OK",
}


@dataclass(frozen=True, slots=True)
class Pause:
    seconds: float
    reason: str | None


@dataclass(slots=True)
class Ending:
    item: dict[str, object]
    """An item of an exchange, without the id and the token."""
    returned: object = None
    raised: BaseException | None = None
    context: Context | None = None
    pause: Pause | None = None
    """With a pause, the item is sent only if the limit key cannot be paused."""

    @classmethod
    def failure(cls, raised: BaseException) -> Ending:
        named = _deciding(raised)
        kind = type(named)
        try:
            message = str(named)
        except Exception:
            message = ""
        error = {
            "type": _TYPES.get(kind, kind.__name__),
            "message": shorten(message, 32_768),
            "stack": stack_of(raised),
        }
        item = present(
            error=error,
            retryable=False if isinstance(named, NonRetryableError) else None,
            retryAfterMs=round(named.delay * 1000) if isinstance(named, RetryAfterError) else None,
        )
        if not isinstance(named, PauseLimitKeyError):
            return cls(item, raised=raised)
        has_message = next(iter(named.args), "") is not None
        pause = Pause(named.delay, _reason(message) if has_message else None)
        return cls(item, raised=raised, pause=pause)

    @classmethod
    def follow_up_refused(cls, why: str) -> Ending:
        return cls({"retryable": False, "error": {"type": "FOLLOW_UP_REFUSED", "message": why}})

    @property
    def failed(self) -> bool:
        return "error" in self.item

    def reduced(self, why: str) -> Ending | None:
        """What to send if this is refused, with the smallest loss."""
        if "result" in self.item or "resultError" in self.item:
            reason = result_error(why) if "result" in self.item else None
            return Ending(present(followUps=self.item.get("followUps"), resultError=reason))
        if not self.failed:
            return Ending.follow_up_refused(why) if "followUps" in self.item else None
        error = dict(Fields(self.item["error"]).members)
        if error.pop("stack", None) is None:
            if error["type"] == "ERROR_REFUSED":
                return None
            error = {
                "type": "ERROR_REFUSED",
                "message": "The error of the handler was refused. See the log of the worker.",
            }
        return Ending(self.item | {"error": error})


def result_error(why: str) -> str:
    return shorten(why, 1_000)


def _reason(message: str) -> str | None:
    """One line of well-formed text. Spool counts its length in UTF-16 units."""
    plain = re.sub(r"[\x00-\x1f\x7f-\x9f]", " ", message[:_MAX_REASON_UNITS])
    units = plain.encode("utf-16-le", errors="replace")[: 2 * _MAX_REASON_UNITS]
    return units.decode("utf-16-le", errors="ignore") or None


def _deciding(raised: BaseException) -> BaseException:
    """Task groups and decorators wrap the exception with which a handler chose its retry."""
    # A task group lists the error of its own block last, after those of the tasks that it cancels.
    left: list[object] = [raised]
    seen: set[int] = set()
    while left:
        error = left.pop()
        if isinstance(error, NonRetryableError | RetryAfterError):
            return error
        if isinstance(error, BaseException) and id(error) not in seen:
            seen.add(id(error))
            members = getattr(error, "exceptions", None)
            left += [
                error.__cause__,
                *reversed(members if isinstance(members, list | tuple) else ()),
            ]
    return raised
