"""Builds an instance of an annotation from parsed JSON. Errors name paths, and quote no values."""

import dataclasses
import math
import typing
from collections import abc
from contextlib import suppress
from datetime import date, time
from decimal import Decimal
from enum import Enum
from functools import lru_cache
from types import NoneType, UnionType
from typing import Annotated, Literal, TypeVar, get_args, get_origin, get_type_hints
from uuid import UUID

from . import _pydantic
from ._json import portable_time

_COLLECTIONS: dict[object, abc.Callable[[list[object]], object]] = {
    list: list,
    tuple: tuple,
    set: set,
    frozenset: frozenset,
    abc.Sequence: list,
    abc.Collection: list,
    abc.Iterable: list,
    abc.Set: frozenset,
}
# Python's own limit for reading an int. Expanding 1e999999999 would hold the GIL for minutes.
_MAX_DIGITS = 4_300


def name_of(annotation: object) -> str:
    plain = isinstance(annotation, type) and not get_args(annotation)
    return str(getattr(annotation, "__name__", annotation) if plain else annotation)


def convert(value: object, annotation: object, path: str) -> object:
    if annotation in (type(value), object, typing.Any) or isinstance(annotation, TypeVar):
        return value
    kind: object = get_origin(annotation) or annotation or NoneType
    arguments: tuple[object, ...] = get_args(annotation)
    if kind in (UnionType, typing.Union):
        return value if type(value) in arguments else _union(value, arguments, path)
    if kind is Annotated:
        return convert(value, arguments[0], path)
    if kind is Literal:
        for option in arguments:
            plain = option.value if isinstance(option, Enum) else option
            if type(plain) is type(value) and plain == value:
                return option
        raise _mismatch(value, annotation, path)
    if not isinstance(kind, type):
        # A NewType, or the alias of a type statement.
        target = getattr(kind, "__supertype__", None) or getattr(kind, "__value__", None)
        if target is None:
            raise _unsupported(annotation, path)
        return convert(value, _bind(target, annotation), path)
    if _pydantic.is_model(kind):
        return _pydantic.load(value, annotation, path)
    if dataclasses.is_dataclass(kind) or hasattr(kind, "__required_keys__"):
        return _record(value, kind, annotation, path)
    if kind in _COLLECTIONS:
        if not isinstance(value, list):
            raise _mismatch(value, annotation, path)
        if kind is not tuple or not arguments or ... in arguments:
            arguments = (arguments[:1] or (object,)) * len(value)
        if len(arguments) != len(value):
            raise ValueError(f"{path} must have {len(arguments)} items.")
        return _COLLECTIONS[kind](
            [convert(item, arguments[i], f"{path}[{i}]") for i, item in enumerate(value)]
        )
    if kind in (dict, abc.Mapping, abc.MutableMapping):
        if not isinstance(value, dict):
            raise _mismatch(value, annotation, path)
        keys, items = arguments or (str, object)
        return {
            _key(key, keys, f"A key of {path}"): convert(item, items, f"{path}.{key}")
            for key, item in value.items()
        }
    return _scalar(value, kind, path)


def _scalar(value: object, kind: type, path: str) -> object:
    if not issubclass(kind, (NoneType, str, int, float, Decimal, Enum, UUID, date, time)):
        raise _unsupported(kind, path)
    with suppress(ValueError, ArithmeticError):
        if issubclass(kind, Enum):
            return kind(float(value) if isinstance(value, Decimal) else value)
        if value is None and kind is NoneType:
            return None
        if isinstance(value, str):
            if issubclass(kind, (date, time)):
                return kind.fromisoformat(portable_time(value))
            if issubclass(kind, (str, UUID)):
                return kind(value)
            if kind is Decimal and Decimal(value).is_finite():
                return Decimal(value)
        elif isinstance(value, int | Decimal) and not isinstance(value, bool):
            if kind is Decimal:
                return Decimal(value)
            if kind is float and math.isfinite(value):
                return float(value)
            if kind is int and Decimal(value).adjusted() < _MAX_DIGITS and value == int(value):
                return int(value)
    raise _mismatch(value, kind, path)


def _key(key: str, annotation: object, path: str) -> object:
    try:
        return convert(key, annotation, path)
    except ValueError:
        with suppress(ArithmeticError):
            return convert(Decimal(key), annotation, path)
        raise


def _union(value: object, options: tuple[object, ...], path: str) -> object:
    def ignored(option: object) -> int:
        names = (
            getattr(option, "__dataclass_fields__", None)
            or getattr(option, "model_fields", None)
            or getattr(option, "__annotations__", None)
        )
        return len(value.keys() - names) if names and isinstance(value, dict) else 0

    reasons = []
    # A class with fewer fields can fit too, and would lose the others.
    for option in sorted((option for option in options if option is not NoneType), key=ignored):
        try:
            return convert(value, option, path)
        except ValueError as error:
            reasons.append(str(error))
    raise ValueError(" Or: ".join(reasons))


def _record(value: object, kind: type, annotation: object, path: str) -> object:
    if not isinstance(value, dict):
        raise _mismatch(value, kind, path)
    members = {}
    for name, hint, required in _fields(kind):
        if name in value:
            bound = hint if annotation is kind else _bind(hint, annotation)
            members[name] = convert(value[name], bound, f"{path}.{name}")
        elif required:
            raise ValueError(f"{path}.{name} is missing.")
    return kind(**members)


@lru_cache(maxsize=1024)
def _fields(kind: type) -> list[tuple[str, object, bool]]:
    if dataclasses.is_dataclass(kind):
        hints = get_type_hints(kind)
        return [
            (
                field.name,
                hints[field.name],
                field.default is field.default_factory is dataclasses.MISSING,
            )
            for field in dataclasses.fields(kind)
            if field.init
        ]
    fields = []
    for name, hint in get_type_hints(kind, include_extras=True).items():
        # With postponed annotations, __required_keys__ does not know of these markers.
        marker = getattr(get_origin(hint), "_name", None)
        if marker in ("Required", "NotRequired"):
            fields.append((name, get_args(hint)[0], marker == "Required"))
        else:
            fields.append((name, hint, name in getattr(kind, "__required_keys__", ())))
    return fields


def _bind(hint: object, owner: object) -> object:
    """Puts the arguments of an owner such as `Page[Order]` into a hint such as `list[T]`."""
    bound = dict(
        zip(getattr(get_origin(owner), "__parameters__", ()), get_args(owner), strict=False)
    )
    if isinstance(hint, TypeVar):
        return bound.get(hint, object)
    variables = getattr(hint, "__parameters__", ())
    if variables and get_origin(hint) and hasattr(hint, "__getitem__"):
        return hint[tuple(bound.get(variable, object) for variable in variables)]
    return hint


def _mismatch(value: object, annotation: object, path: str) -> ValueError:
    found = "null" if value is None else type(value).__name__
    return ValueError(f"{path} is not a valid {name_of(annotation)} (got {found}).")


def _unsupported(annotation: object, path: str) -> TypeError:
    return TypeError(
        f"Cannot read {name_of(annotation)} from JSON at {path}. "
        "Use a dataclass, a pydantic model or a codec of your own."
    )
