"""Types that several modules use."""

from datetime import timedelta
from typing import TypeAlias, TypeVar

T = TypeVar("T", default=object)
P_co = TypeVar("P_co", covariant=True, default=object)

Duration: TypeAlias = float | timedelta
"""A number is in seconds."""
