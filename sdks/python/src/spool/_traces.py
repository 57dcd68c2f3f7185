"""Passes the W3C trace context through OpenTelemetry's API, if the application has it."""

import re
import sys
from contextlib import AbstractContextManager, nullcontext
from functools import cache
from importlib.util import find_spec

TRACEPARENT = re.compile(r"[0-9a-f]{2}-([0-9a-f]{32})-([0-9a-f]{16})-([0-9a-f]{2})")


def current() -> str | None:
    # No span exists before somebody has imported the API, and the import is slow.
    if "opentelemetry.trace" not in sys.modules:
        return None
    from opentelemetry import trace

    span = trace.get_current_span().get_span_context()
    if not span.is_valid:
        return None
    return f"00-{span.trace_id:032x}-{span.span_id:016x}-{span.trace_flags:02x}"


def leave() -> None:
    """Takes the current asyncio task, and all that it starts, out of the span that it inherited.

    The other context variables stay, because an application can set them for its handlers.
    """
    if current():
        from opentelemetry import context, trace

        context.attach(trace.set_span_in_context(trace.INVALID_SPAN))


def within(traceparent: str | None) -> AbstractContextManager[object]:
    match = TRACEPARENT.fullmatch(traceparent or "")
    if not match or not _is_installed():
        return nullcontext()
    from opentelemetry import trace

    trace_id, span_id, flags = (int(part, 16) for part in match.groups())
    parent = trace.SpanContext(
        trace_id, span_id, is_remote=True, trace_flags=trace.TraceFlags(flags)
    )
    return trace.use_span(trace.NonRecordingSpan(parent))


@cache
def _is_installed() -> bool:
    return bool(find_spec("opentelemetry") and find_spec("opentelemetry.trace"))
