"""Follows the core schema of a pydantic model, to give pydantic a payload in the form it reads.

A payload has the names that the model writes, and its decimals are numbers. Pydantic reads other
names if a field has two aliases, and reads a decimal exactly only from a string.
"""

import math
from collections.abc import Callable, Mapping, Sequence
from contextlib import suppress
from decimal import Decimal
from enum import Enum
from types import NoneType
from typing import NamedTuple

from ._json import with_floats

Schema = Mapping[str, object]
_Path = Sequence[str | int]

_ANY: Schema = {"type": "any"}
_UNKNOWN: Schema = {"type": "unknown"}
_INNER = ("schema", "json_schema", "lax_schema", "arguments_schema")
_RECORDS = ("model-fields", "typed-dict", "dataclass-args")
_SEES_INPUT = ("function-before", "function-wrap", "function-plain")
_JSON_TYPES = (NoneType, bool, int, float, str, list, dict)
_SCALARS: dict[object, tuple[type, ...]] = {
    "none": (NoneType,),
    "bool": (bool,),
    "str": (str,),
    "int": (int,),
    "float": (int, Decimal),
    "decimal": (int, Decimal, str),
}
# What each step costs. A union follows its cheapest choice.
_FLOAT, _IGNORED, _MISFIT = 1, 10**4, 10**8


class _Place(NamedTuple):
    by_alias: bool = True
    by_name: bool = False
    allows_extras: bool = False
    keeps_decimals: bool = False
    """A string would mislead the union or the validator that gets the number."""
    has_validator: bool = False


class Walk:
    """One pass through a schema."""

    def __init__(self, schema: Schema) -> None:
        self._root = schema
        self._definitions = {each["ref"]: each for each in _schemas(schema.get("definitions"))}
        self._cost = 0
        # Without it, nested unions would take exponential time.
        self._chosen: dict[tuple[int, int, _Place], tuple[int, object]] = {}

    def prepare(self, value: object) -> object:
        """A Decimal remains wherever pydantic's JSON cannot carry the number."""
        return self._value(value, self._root, _Place())

    def unreadable_class(self) -> object:
        """A class that the schema requires, and that no JSON value can be."""
        return self._unreadable(self._root, frozenset())

    def _inner(self, schema: Schema) -> Schema | None:
        if schema["type"] == "definition-ref":
            return self._definitions.get(schema["schema_ref"], _UNKNOWN)
        if schema["type"] == "chain":
            return _schemas(schema["steps"])[0]
        if schema["type"] == "function-plain":
            return _annotated(schema)
        if schema["type"] != "json":
            for name in _INNER:
                if name in schema:
                    return _child(schema, name)
        return None

    def _value(self, value: object, schema: Schema, place: _Place) -> object:
        kind = schema["type"]
        if value is None and kind == "nullable":
            return None
        if kind in _SEES_INPUT or schema.get("custom_init"):
            place = place._replace(keeps_decimals=True, has_validator=True)
        if config := _child(schema, "config"):
            by_name = bool(config.get("validate_by_name") or config.get("populate_by_name"))
            by_alias = config.get("validate_by_alias") is not False
            extras = config.get("extra_fields_behavior") == "allow"
            place = _Place(by_alias, by_name, extras, place.keeps_decimals, place.has_validator)
        if inner := self._inner(schema):
            return self._value(value, inner, place)
        if "choices" in schema:
            return self._union(value, schema, place)
        if isinstance(value, dict) and kind in _RECORDS:
            return self._record(value, schema, place)
        if isinstance(value, dict) and (kind == "dict" or "values_schema" in schema):
            values = _child(schema, "values_schema") or _ANY
            return {key: self._value(item, values, place) for key, item in value.items()}
        if isinstance(value, list) and (items := _items(schema)):
            last = len(items) - 1
            return [self._value(item, items[min(i, last)], place) for i, item in enumerate(value)]
        return self._leaf(value, schema, place)

    def _leaf(self, value: object, schema: Schema, place: _Place) -> object:
        kind = schema["type"]
        self._cost += _misfit(value, schema)
        if isinstance(value, Decimal):
            if kind == "decimal":
                return value if place.keeps_decimals else str(value)
            if kind in ("int", "str") or (_annotated(schema) or _ANY)["type"] == "decimal":
                return value
            self._cost += 0 if kind == "any" else _FLOAT
            if kind == "float" and math.isfinite(value):
                return float(value)
        if kind == "function-plain":
            return value
        # A validator may move a number into a Decimal field, which keeps trailing zeros.
        return with_floats(value, same_digits=place.has_validator and kind != "any")

    def _union(self, value: object, schema: Schema, place: _Place) -> object:
        if schema["type"] == "union":
            place = place._replace(keeps_decimals=True)
        key, before = (id(value), id(schema), place), self._cost
        if key not in self._chosen:
            tries = []
            for choice in _schemas(schema["choices"]):
                self._cost = 0
                prepared = self._value(value, choice, place)
                tries.append((self._cost, prepared))
            self._chosen[key] = min(tries, key=lambda each: each[0], default=(0, value))
        cost, prepared = self._chosen[key]
        self._cost = before + cost
        return prepared

    def _record(self, value: dict[str, object], schema: Schema, place: _Place) -> object:
        fields = _fields(schema)
        written = {name: _written(name, field) for name, field in fields.items()}
        taken = set(written.values())
        rest = dict(value)
        moved: list[tuple[_Path, object]] = []
        found: list[tuple[_Path, object]] = []
        for name, field in fields.items():
            paths, own, inner = _paths(name, field, place), written[name], _child(field, "schema")
            path = next((path for path in paths if _find(value, path)), None)
            # The name that this field reads can be the name that another field writes.
            if (
                own in value
                and own is not None
                and (not path or (path[0] != own and path[0] in taken))
            ):
                moved.append((paths[0], self._value(value[own], inner or _ANY, place)))
                rest.pop(own, None)
            elif path:
                found.append((path, self._value(_find(value, path)[0], inner or _ANY, place)))
                if len(path) == 1:
                    rest.pop(str(path[0]), None)
            elif _is_required(field):
                self._cost += _MISFIT
        self._cost += _IGNORED * len(rest)
        is_unknown = place.has_validator and not place.allows_extras
        extras = _child(schema, "extras_schema") or (_UNKNOWN if is_unknown else _ANY)
        record: object = {key: self._value(item, extras, place) for key, item in rest.items()}
        # A new list has room for the indexes from both of its ends.
        size = 2 + 2 * max((abs(s) for p, _ in moved for s in p if isinstance(s, int)), default=0)
        for path, item in moved + found:
            record = _put(record, path, item, size)
        return record

    def _unreadable(self, schema: Schema, seen: frozenset[int]) -> object:
        kind = schema["type"]
        if id(schema) in seen or kind in (*_SEES_INPUT, "nullable") or schema.get("custom_init"):
            return None
        if kind == "is-instance":
            wanted = schema["cls"]
            with suppress(TypeError):
                if isinstance(wanted, type) and not any(issubclass(t, wanted) for t in _JSON_TYPES):
                    return wanted
        if kind in ("callable", "is-subclass"):
            return Callable if kind == "callable" else type
        seen |= {id(schema)}
        if "choices" in schema:
            classes = [self._unreadable(choice, seen) for choice in _schemas(schema["choices"])]
            return classes[0] if classes and all(classes) else None
        if kind in _RECORDS:
            parts = [field for field in _fields(schema).values() if _is_required(field)]
        else:
            parts = _schemas([self._inner(schema), schema.get("values_schema"), *_items(schema)])
        return next(filter(None, (self._unreadable(part, seen) for part in parts)), None)


def _child(schema: Schema, name: str) -> Schema | None:
    child = schema.get(name)
    return child if isinstance(child, dict) else None


def _annotated(schema: Schema) -> Schema | None:
    """Under PlainValidator and SkipValidation, only the serializer knows the annotation."""
    return _child(_child(schema, "serialization") or {}, "schema")


def _schemas(members: object) -> list[Schema]:
    """The choices of a union are a list or a dict, and a choice can have a label."""
    if isinstance(members, dict):
        members = list(members.values())
    if not isinstance(members, list):
        return []
    bare = (member[0] if isinstance(member, tuple) else member for member in members)
    return [member for member in bare if isinstance(member, dict)]


def _items(schema: Schema) -> list[Schema]:
    """The schemas of the items of an array. The last one repeats."""
    if schema["type"] in ("arguments", "named-tuple"):
        parameters = _schemas(schema.get("arguments_schema") or schema.get("fields"))
        return _schemas([parameter["schema"] for parameter in parameters])
    items = schema.get("items_schema")
    if items is None and schema["type"] in ("list", "set", "frozenset"):
        return [_ANY]
    return _schemas([items] if isinstance(items, dict) else items)


def _fields(schema: Schema) -> dict[str, Schema]:
    fields = schema["fields"]
    if isinstance(fields, dict):
        return fields
    return {str(field["name"]): field for field in _schemas(fields)}


def _is_required(field: Schema) -> bool:
    has_default = (_child(field, "schema") or _ANY)["type"] == "default"
    return not has_default and False not in (field.get("required"), field.get("init"))


def _written(name: str, field: Schema) -> str | None:
    if field.get("serialization_exclude"):
        return None
    return str(field.get("serialization_alias") or name)


def _paths(name: str, field: Schema, place: _Place) -> list[_Path]:
    """Where pydantic looks for a field. An alias is a name, a path or a list of paths."""
    alias = field.get("validation_alias") if place.by_alias else None
    paths: list[_Path]
    if isinstance(alias, list):
        paths = alias if isinstance(alias[0], list) else [alias]
    else:
        paths = [[str(alias or name)]]
    return [*paths, [name]] if place.by_name else paths


def _find(value: object, path: _Path) -> list[object]:
    """The value at a path, as a list of one or none."""
    for step in path:
        if isinstance(value, list) and isinstance(step, int) and -len(value) <= step < len(value):
            value = value[step]
            continue
        if not isinstance(value, dict) or step not in value:
            return []
        value = value[step]
    return [value]


def _put(into: object, path: _Path, item: object, size: int) -> object:
    if not path:
        return item
    step = path[0]
    if isinstance(step, str):
        members = into if isinstance(into, dict) else {}
        return members | {step: _put(members.get(step), path[1:], item, size)}
    items = list(into) if isinstance(into, list) else []
    if not _find(items, [step]):
        items += [None] * size
    items[step] = _put(items[step], path[1:], item, size)
    return items


def _misfit(value: object, schema: Schema) -> int:
    kind = schema["type"]
    options = schema.get("expected") or schema.get("members")
    if isinstance(options, list):
        fits = with_floats(value) in [o.value if isinstance(o, Enum) else o for o in options]
    elif kind in _SCALARS:
        fits = type(value) in _SCALARS[kind]
    elif kind in (*_RECORDS, "dict") or _items(schema):
        fits = False
    else:
        fits = kind in ("any", "unknown", "function-plain") or not isinstance(value, dict | list)
    return 0 if fits else _MISFIT
