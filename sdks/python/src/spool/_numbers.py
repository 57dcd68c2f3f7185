"""Gives a number the class of its field before a validator or a union sees it.

Pydantic converts a number only at its field, which is too late for those two.
"""

from collections.abc import Callable, Iterator
from decimal import Decimal
from functools import cached_property
from typing import cast

from ._core_schema import Schema, child, children, fields_of, paths_of
from ._json import with_floats

_INNER = ("schema", "json_schema", "lax_schema")


class Position:
    """A place in a payload, and the schemas that can read the value there."""

    def __init__(self, schemas: list[Schema], definitions: dict[object, Schema]) -> None:
        self._definitions = definitions
        self._schemas = [each for schema in schemas for each in self._unwrapped(schema)]
        self._kinds = {each["type"] for each in self._schemas}

    def for_union(self, value: object) -> object:
        """A member with a Decimal wins over one with a float, which could lose digits."""
        if type(value) in (dict, list):
            return self._each(value, Position.for_union)
        if "decimal" not in self._kinds:
            return value
        if type(value) is int and "float" in self._kinds:
            return value if self._kinds & {"int", "any", "literal", "enum"} else Decimal(value)
        return with_decimals(value)

    def for_validator(self, value: object) -> object:
        if "function-plain" in self._kinds:
            return with_decimals(value)
        if self._kinds == {"any"}:
            return with_floats(value)
        if type(value) in (dict, list):
            return self._each(value, Position.for_validator)
        if type(value) not in (float, Decimal) or not self._kinds:
            return value
        if "float" in self._kinds and "decimal" not in self._kinds:
            return float(cast(float, value))
        is_exact = self._kinds & {"decimal", "int", "str"}
        return with_decimals(value) if is_exact else with_floats(value)

    def _each(self, value: object, convert: Callable[[Position, object], object]) -> object:
        known, other = self._members
        if isinstance(value, dict):
            return {key: convert(known.get(key, other), item) for key, item in value.items()}
        items = enumerate(cast(list[object], value))
        return [convert(known.get(index, other), item) for index, item in items]

    @cached_property
    def _members(self) -> tuple[dict[object, Position], Position]:
        """The positions of known names and indexes, and that of all others."""
        known: dict[object, list[Schema]] = {}
        other: list[Schema] = []
        for schema in self._schemas:
            for key, member in _members_of(schema):
                (other if key is None else known.setdefault(key, [])).append(member)
        positions = {key: Position(each + other, self._definitions) for key, each in known.items()}
        return positions, Position(other, self._definitions)

    def _unwrapped(self, schema: Schema) -> list[Schema]:
        kind = schema["type"]
        if kind == "definition-ref":
            inner = [self._definitions[schema["schema_ref"]]]
        elif kind == "chain":
            inner = cast(list[Schema], schema["steps"])[:1]
        elif "choices" in schema:
            inner = list(children({"choices": schema["choices"]}))
        elif kind in ("function-plain", "any"):
            # Under PlainValidator and SkipValidation, only the serializer knows the annotation.
            inner = list(children({"schema": child(schema, "serialization").get("schema")}))
        else:
            inner = list(children({name: schema.get(name) for name in _INNER}))[:1]
        if not inner:
            return [schema]
        return [each for part in inner for each in self._unwrapped(part)]


def _members_of(schema: Schema) -> Iterator[tuple[object, Schema]]:
    """The schemas inside an object or an array. The key None stands for any name or index."""
    for index, (name, field) in enumerate(fields_of(schema).items()):
        if schema["type"] == "named-tuple":
            yield index, child(field, "schema")
        names: list[list[object]] = [[name], [field.get("serialization_alias", name)]]
        for first, *rest in paths_of(name, field) + names:
            below: Schema = {
                "type": "typed-dict",
                "fields": {name: field | {"validation_alias": rest}},
            }
            yield first, below if rest else child(field, "schema")
    for name in ("items_schema", "values_schema", "extras_schema"):
        if isinstance(items := schema.get(name), list):
            yield from [(None, items[0])] if "variadic_item_index" in schema else enumerate(items)
        elif items:
            yield None, child(schema, name)


def with_decimals(value: object) -> object:
    if type(value) is dict:
        return {key: with_decimals(item) for key, item in value.items()}
    if type(value) is list:
        return [with_decimals(item) for item in value]
    return Decimal(repr(value)) if type(value) is float else value
