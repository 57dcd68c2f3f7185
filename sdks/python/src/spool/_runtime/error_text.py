"""Prints what a handler has raised."""

import re
import traceback
from contextlib import suppress

_MAX_CAUSES = 20
_MAX_STACK = 131_072
_MIN_SHARE = 2_000
# The lines that are not indented: messages, and what separates two exceptions.
_PART_START = re.compile(r"\n(?=(?: +[|+] )?\w| +\+-)")
_CODE_NAMES = {
    "sqlstate": "sqlState",
    "pgcode": "sqlState",
    "status": "status",
    "status_code": "status",
}


def stack_of(raised: BaseException) -> str:
    stack = "".join(traceback.format_exception(raised))
    if len(stack) > _MAX_STACK:
        # Each part gets a share, because one cut in the middle could remove the root cause.
        parts = _PART_START.split(stack)
        share = max(_MIN_SHARE, _MAX_STACK // (len(parts) + 1))
        stack = shorten("\n".join(shorten(part, share) for part in parts), _MAX_STACK)
    return stack + _code_lines(raised)


def shorten(text: str, most: int) -> str:
    """Bounds the size of a request. Spool makes the final cut."""
    return text if len(text) <= most else f"{text[: most // 2]}\n...\n{text[-most // 2 :]}"


def _code_lines(raised: BaseException) -> str:
    """Many libraries name the cause only in an attribute, which a traceback does not show."""
    codes: dict[str, str] = {}
    cause: BaseException | None = raised
    for _ in range(_MAX_CAUSES):
        if cause is None:
            break
        for attribute, name in _CODE_NAMES.items():
            with suppress(Exception):
                if code := re.fullmatch(r"[0-9A-Z]{3,5}", str(getattr(cause, attribute))):
                    codes[name] = code[0]
        cause = cause.__cause__
    return "".join(f"  {name}: {code}\n" for name, code in codes.items())
