"""Models of pydantic 2, which is imported only when such a model appears.

Pydantic converts the values. Only a Decimal differs from its own JSON, which has it as a string.
"""

import json
from collections.abc import Callable
from contextlib import suppress
from copy import deepcopy
from decimal import Decimal
from functools import lru_cache
from typing import TYPE_CHECKING, TypedDict, cast, get_args

from ._core_schema import Walk
from ._json import with_floats

if TYPE_CHECKING:
    from pydantic import TypeAdapter

_LITERAL_ERRORS = ("literal_error", "union_tag_invalid")


class _Names(TypedDict, total=False):
    by_name: bool


class MismatchError(ValueError):
    """The JSON has another shape than the annotation, whatever the constraints say."""


class LiteralError(ValueError):
    """The value may still be right, as pydantic reads no `Literal` of a plain enum from JSON."""


def is_model(kind: object) -> bool:
    return hasattr(kind, "__pydantic_validator__")


def is_known(kind: object) -> bool:
    """Whether a class tells pydantic how to convert it, as a model or a URL does."""
    return is_model(kind) or hasattr(kind, "__get_pydantic_core_schema__")


def dump(model: object, simplify: Callable[[object], object]) -> object:
    from pydantic import SecretBytes, SecretStr
    from pydantic_core import PydanticSerializationError

    def restore(written: object, original: object) -> object:
        if isinstance(original, Decimal) and written == str(original):
            return original
        if isinstance(original, SecretStr | SecretBytes) and written == "**********":
            raise TypeError("A secret would arrive as asterisks. Give its field a serializer.")
        if (
            isinstance(written, dict)
            and isinstance(original, dict)
            and len(written) == len(original)
        ):
            return dict(
                zip(written, map(restore, written.values(), original.values()), strict=True)
            )
        if (
            isinstance(written, list)
            and isinstance(original, list | tuple)
            and len(written) == len(original)
        ):
            return list(map(restore, written, original))
        return written

    kind: type = type(model)
    adapter = _adapter(kind)
    try:
        written = adapter.dump_python(model, mode="json", by_alias=True, round_trip=True)
    except PydanticSerializationError:
        # Pydantic has a fallback only since 2.11.
        if "fallback" not in adapter.dump_python.__code__.co_varnames:
            raise
        try:
            written = adapter.dump_python(
                model,
                mode="json",
                by_alias=True,
                round_trip=True,
                fallback=simplify,
                warnings=False,
            )
        except TypeError as error:
            raise PydanticSerializationError(str(error)) from error
    original = adapter.dump_python(model, by_alias=True, round_trip=True, warnings=False)
    return restore(written, original)


def load(value: object, annotation: object, path: str, *, by_name: bool = False) -> object:
    """With `by_name`, a field with an alias is also found by the name that a dataclass writes."""
    from pydantic import ValidationError

    adapter = _adapter(annotation, get_args(annotation))
    # Pydantic has the option only since 2.11.
    can_choose = by_name and "by_name" in adapter.validate_json.__code__.co_varnames
    names: _Names = {"by_name": True} if can_choose else {}
    prepared = Walk(adapter.core_schema).prepare(value)
    try:
        text = json.dumps(prepared)
    except TypeError:
        # A Decimal remains. Strict validation of Python objects would refuse the string of a date.
        with suppress(ValidationError):
            return adapter.validate_python(prepared, strict=False, **names)
    else:
        with suppress(ValidationError):
            return adapter.validate_json(text, **names)
    return validate(with_floats(prepared), annotation, path, names)


def validate(value: object, annotation: object, path: str, names: _Names | None = None) -> object:
    from pydantic import ValidationError

    try:
        adapter = _adapter(annotation, get_args(annotation))
    except RuntimeError as error:
        raise TypeError(f"Cannot apply the constraints at {path}: {error}") from error
    try:
        return adapter.validate_python(value, strict=False, **(names or {}))
    except ValidationError as error:
        reasons = [f"{'.'.join(map(str, (path, *e['loc'])))}: {e['msg']}." for e in error.errors()]
        # The original quotes the payload, which a codec may have decrypted.
        if all(isinstance(e.get("ctx", {}).get("error"), MismatchError) for e in error.errors()):
            raise MismatchError(" ".join(reasons)) from None
        is_literal = all(e["type"] in _LITERAL_ERRORS for e in error.errors())
        raise (LiteralError if is_literal else ValueError)(" ".join(reasons)) from None


def has_serializer(annotation: object) -> bool:
    return "serialization" in _adapter(annotation, get_args(annotation)).core_schema


def survives_round_trip(value: object, annotation: object) -> bool:
    """Whether the value is valid in the form that the annotation's serializer gives it."""
    with suppress(Exception):
        adapter = _adapter(annotation, get_args(annotation))
        text = adapter.dump_json(deepcopy(value), by_alias=True, round_trip=True, warnings=False)
        adapter.validate_json(text)
        return True
    return False


def is_misuse(error: Exception) -> bool:
    """Whether a constraint could not be applied, which says nothing about the value."""
    return isinstance(error, TypeError | AttributeError | LiteralError) or (
        type(error).__module__.startswith("pydantic") and not isinstance(error, ValueError)
    )


def unreadable_class(annotation: object) -> object:
    return Walk(_adapter(annotation, get_args(annotation)).core_schema).unreadable_class()


def _adapter(annotation: object, order: object = ()) -> "TypeAdapter[object]":
    try:
        hash(annotation)
    except TypeError:
        # The metadata in Annotated can be any object.
        return _cached_adapter.__wrapped__(annotation, order)
    return _cached_adapter(annotation, order)


@lru_cache(maxsize=1024)
def _cached_adapter(annotation: object, order: object) -> "TypeAdapter[object]":
    """Unions are equal whatever their order is, but pydantic prefers the first member."""
    from pydantic import TypeAdapter

    return TypeAdapter(cast(type[object], annotation))
