"""Types that several modules use."""

from datetime import timedelta
from typing import TypeAlias

Duration: TypeAlias = float | timedelta
"""A number is in seconds."""
