"""JSON whose numbers keep their digits, which `json.dumps` cannot write."""

import json
import math
from collections.abc import Callable, Mapping
from dataclasses import dataclass
from datetime import datetime
from decimal import Decimal
from json.encoder import encode_basestring
from typing import NoReturn

_MAX_LEVELS = 100


@dataclass(slots=True)
class Raw:
    """Text that is already JSON."""

    text: str


def _refuse(value: object) -> NoReturn:
    raise ValueError(f"{value!r} is not a JSON value.")


def write(value: object, simplify: Callable[[object], object] = _refuse, level: int = 1) -> str:
    """Writes compact JSON. `simplify` replaces each value that JSON does not have."""
    if isinstance(value, str):
        text = encode_basestring(value)
        # An unpaired surrogate has no UTF-8, and Python's escape for it is also JSON's.
        return text if text.isascii() else text.encode(errors="backslashreplace").decode()
    if value is None:
        return "null"
    if isinstance(value, Raw):
        return value.text
    if isinstance(value, bool):
        return "true" if value else "false"
    if isinstance(value, int):
        return int.__repr__(value)
    if isinstance(value, float):
        return float.__repr__(value) if math.isfinite(value) else _refuse(value)
    if isinstance(value, Decimal):
        return Decimal.__str__(value) if value.is_finite() else _refuse(value)
    # The fields of a NamedTuple can have serializers.
    is_named_tuple = isinstance(value, tuple) and hasattr(value, "_fields")
    if is_named_tuple or not isinstance(value, (dict, list, tuple, Mapping)):
        return write(simplify(value), simplify, level)
    if level > _MAX_LEVELS:
        raise ValueError(f"The value has more than {_MAX_LEVELS} levels, or contains itself.")
    if isinstance(value, (list, tuple)):
        return "[" + ",".join([write(item, simplify, level + 1) for item in value]) + "]"
    members = {_name(write(key, simplify)): item for key, item in value.items()}
    if len(members) < len(value):
        raise ValueError("Two keys of a dict are the same in JSON, as 1 and '1' are.")
    pairs = [f"{name}:{write(item, simplify, level + 1)}" for name, item in members.items()]
    return "{" + ",".join(pairs) + "}"


def _name(key: str) -> str:
    if key[0] in "[{":
        raise TypeError("The key of a dict must become a string or a number in JSON.")
    return key if key[0] == '"' else f'"{key}"'


# This decoder calls no Python code for a number, which would take most of its time.
_decode = json.JSONDecoder(parse_float=str.encode, parse_constant=_refuse).decode
_decode_long_ints = json.JSONDecoder(
    parse_float=str.encode,
    parse_int=lambda text: int(text) if len(text) < 20 else Raw(text),
    parse_constant=_refuse,
).decode


def parse(text: str) -> object:
    """A number with a point or an exponent becomes the bytes of its text, which keep its digits."""
    try:
        return _decode(text)
    except ValueError:
        # A payload can have more digits than int accepts, which must not fail a whole response.
        return _decode_long_ints(text)


def write_parsed(value: object) -> str:
    """Writes a value from `parse`."""
    return write(value, lambda part: Raw(part.decode()) if type(part) is bytes else _refuse(part))


def with_floats(value: object) -> object:
    """Turns each Decimal into a float, if that float is written with the same value."""
    if isinstance(value, dict):
        return {key: with_floats(item) for key, item in value.items()}
    if isinstance(value, list):
        return [with_floats(item) for item in value]
    if isinstance(value, Decimal) and Decimal(repr(float(value))) == value:
        return float(value)
    return value


def present(**members: object) -> dict[str, object]:
    return {name: value for name, value in members.items() if value is not None}


class Fields:
    """A JSON object. Its methods raise ValueError if a member is not as expected."""

    __slots__ = ("members",)

    def __init__(self, value: object) -> None:
        if not isinstance(value, dict):
            raise ValueError("The value is not a JSON object.")
        self.members: dict[str, object] = value

    def __contains__(self, name: str) -> bool:
        return self.members.get(name) is not None

    def get[T](self, name: str, kind: type[T], default: T | None = None) -> T:
        value = self.members.get(name, default)
        if not isinstance(value, kind):
            raise ValueError(f"The field {name} is missing, or is no {kind.__name__}.")
        return value

    def find[T](self, name: str, kind: type[T]) -> T | None:
        return self.get(name, kind) if name in self else None

    def seconds(self, name: str, default: float) -> float:
        return self.get(name, int) / 1000 if name in self else default

    def time(self, name: str) -> datetime:
        return datetime.fromisoformat(self.get(name, str))

    def text(self, name: str) -> str:
        return write_parsed(self.members.get(name))

    def child(self, name: str) -> Fields:
        return Fields(self.members.get(name) or {})

    def children(self, name: str, count: int | None = None) -> list[Fields]:
        items = [Fields(item) for item in self.get(name, list)]
        if count not in (None, len(items)):
            raise ValueError(f"The field {name} should have {count} items.")
        return items
