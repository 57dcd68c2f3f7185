"""Types that several modules use."""

from datetime import timedelta
from typing import TYPE_CHECKING, TypeAlias

# Before Python 3.13, only type checkers know the default of a type variable.
if TYPE_CHECKING:
    from typing_extensions import TypeVar

    T = TypeVar("T", default=object)
    P_co = TypeVar("P_co", covariant=True, default=object)
else:
    from typing import TypeVar

    T = TypeVar("T")
    P_co = TypeVar("P_co", covariant=True)

Duration: TypeAlias = float | timedelta
"""A number is in seconds."""
