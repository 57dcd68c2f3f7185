"""A timedelta as an ISO 8601 duration, in the form that pydantic gives it in a model."""

import re
from datetime import timedelta
from decimal import Decimal

_DAY = 86_400
_SECONDS = (365 * _DAY, 30 * _DAY, 7 * _DAY, _DAY, 3_600, 60, 1)
# Java gives each part a sign of its own.
_PART = r"(?:(-?[0-9]{{1,20}}(?:\.[0-9]+)?){})?"
_DURATION = re.compile(
    rf"([-+]?)P(?=.){''.join(map(_PART.format, 'YMWD'))}"
    rf"(?:T(?=.){''.join(map(_PART.format, 'HMS'))})?"
)


def write(duration: timedelta) -> str:
    length = abs(duration)
    years, days = divmod(length.days, 365)
    minutes, seconds = divmod(length.seconds, 60)
    fraction = f".{length.microseconds:06}".rstrip(".0")
    date = _parts(Y=years, D=days)
    time = _parts(H=minutes // 60, M=minutes % 60)
    if seconds or fraction or not length:
        time += f"{seconds}{fraction}S"
    return f"{'-' if duration.days < 0 else ''}P{date}{time and 'T'}{time}"


def read(value: object) -> timedelta:
    """Also takes a number of seconds. Raises ValueError or ArithmeticError for anything else."""
    if isinstance(value, str) and (match := _DURATION.fullmatch(value)):
        sign, *parts = match.groups()
        total = sum(Decimal(part or 0) * unit for part, unit in zip(parts, _SECONDS, strict=True))
        value = -total if sign == "-" else total
    if isinstance(value, bool) or not isinstance(value, int | Decimal):
        raise ValueError("The value is no duration.")
    # Rounding a huge number would hold the GIL for long.
    if not -(10**15) < value < 10**15:
        raise OverflowError("The duration is too long.")
    return timedelta(microseconds=round(value * 1_000_000))


def _parts(**counts: int) -> str:
    return "".join(f"{count}{unit}" for unit, count in counts.items() if count)
