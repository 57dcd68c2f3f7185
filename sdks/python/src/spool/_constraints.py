"""The constraints and validators in `Annotated[...]`, which pydantic applies."""

from datetime import date, datetime, time, timedelta
from decimal import Decimal
from functools import cache
from importlib.util import find_spec
from typing import Annotated, get_args, get_origin
from uuid import UUID

from . import _pydantic

_NATIVE = (str, int, float, Decimal, UUID, datetime, date, time, timedelta, list, tuple, set, dict)
_INERT = ("PlainSerializer", "WrapSerializer", "SerializeAsAny", "DocInfo", "Doc", "Unit")
_AFTER_CONVERSION = ("AfterValidator", "UuidVersion")


def of(annotation: object) -> list[object]:
    """Leaves out notes and the metadata of other libraries."""
    if get_origin(annotation) is not Annotated:
        return []
    found: list[object] = []
    for item in get_args(annotation)[1:]:
        if _is_a(item, "FieldInfo") and not item.discriminator:
            found += item.metadata
        elif _is_a(item, "FieldInfo", "BaseMetadata", "GroupedMetadata") or _pydantic.is_known(
            item
        ):
            found.append(item)
    return [item for item in found if not _is_a(item, *_INERT) and _has_pydantic()]


def occur_in(annotation: object) -> bool:
    return bool(of(annotation)) or any(map(occur_in, get_args(annotation)))


def need_input(constraints: list[object]) -> bool:
    """Whether one of them decides how the JSON is read, so that pydantic must convert it too."""
    return any(
        _is_a(item, "FieldInfo", "Strict")
        or (_pydantic.is_known(item) and not _is_a(item, *_AFTER_CONVERSION))
        for item in constraints
    )


def apply(constraints: list[object], value: object, path: str) -> object:
    """Checks a converted value, without converting its parts a second time."""
    if value is None:
        # As in a model, the bounds of an optional value do not apply to None.
        constraints = [item for item in constraints if _is_a(item, "AfterValidator")]
    if not constraints:
        return value
    parts = (type(value) if type(value) in _NATIVE else object, *constraints)
    return _pydantic.validate(value, Annotated[parts], path)


def _is_a(item: object, *names: str) -> bool:
    """Goes by name, because neither package need be installed."""
    return any(
        kind.__name__ in names and kind.__module__.startswith(("pydantic.", "annotated_types"))
        for kind in type(item).__mro__
    )


@cache
def _has_pydantic() -> bool:
    return find_spec("pydantic_core") is not None
