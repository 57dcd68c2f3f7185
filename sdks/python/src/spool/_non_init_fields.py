"""Restores the fields of a dataclass that have `init=False`, which pydantic would create anew."""

import dataclasses
from collections.abc import Callable
from contextlib import suppress
from contextvars import ContextVar
from copy import deepcopy
from functools import partial
from typing import cast

from ._core_schema import Schema, child, ref_of

_stored: ContextVar[dict[str, object]] = ContextVar("stored")
"""The values that the JSON has for the instance which pydantic is building."""


def with_non_init_fields(schema: Schema, schema_of_field: Callable[[str], Schema]) -> Schema:
    """Takes the schema of a dataclass, which lacks such a field if the field has no default."""
    names = [field.name for field in dataclasses.fields(cast(type, schema["cls"]))]
    arguments = _with_fields(child(schema, "schema"), names, schema_of_field)
    if arguments == schema["schema"]:
        return schema
    inner = {name: each for name, each in schema.items() if name != "ref"} | {"schema": arguments}
    return _calling("function-wrap", _build, inner) | ref_of(schema)


def _with_fields(
    schema: Schema, names: list[str], schema_of_field: Callable[[str], Schema]
) -> Schema:
    if schema["type"] != "dataclass-args":
        # A validator of the whole class surrounds the fields.
        inner = child(schema, "schema")
        return schema | {"schema": _with_fields(inner, names, schema_of_field)} if inner else schema
    fields = {str(field["name"]): field for field in cast(list[Schema], schema["fields"])}
    for name in names:
        if name not in fields:
            unset = {
                "type": "default",
                "schema": schema_of_field(name),
                "default": dataclasses.MISSING,
            }
            fields[name] = {"type": "dataclass-field", "name": name, "init": False, "schema": unset}
    if all(field.get("init", True) for field in fields.values()):
        return schema
    readers = [field if field.get("init", True) else _reader(field) for field in fields.values()]
    return _calling("function-after", _without_unset, schema | {"fields": readers})


def _reader(field: Schema) -> Schema:
    default = child(field, "schema")
    if default["type"] != "default":
        default = {"type": "default", "schema": default, "default": dataclasses.MISSING}
    keep = partial(_keep, str(field["name"]), default)
    stored = child(default, "schema")
    if default.get("default", dataclasses.MISSING) is None:
        # A field that is filled later often has this default, although its annotation lacks None.
        stored = {"type": "nullable", "schema": stored}
    keeping = _calling("function-after", keep, stored)
    return field | {
        "init": True,
        "schema": default | {"schema": keeping, "validate_default": False},
    }


def _keep(name: str, default: Schema, value: object) -> object:
    """Returns what `__post_init__` sees. The stored value stands in for that of a factory."""
    _stored.get()[name] = value
    if "default" in default:
        return default["default"]
    # `__post_init__` may add to a list what the stored list already has.
    with suppress(TypeError):
        return deepcopy(value)
    return value


def _without_unset(arguments: tuple[dict[str, object], object]) -> object:
    values, init_vars = arguments
    return {
        name: each for name, each in values.items() if each is not dataclasses.MISSING
    }, init_vars


def _build(value: object, build: Callable[[object], object]) -> object:
    stored: dict[str, object] = {}
    with _stored.set(stored):
        instance = build(value)
    for name, each in stored.items():
        # The class may be frozen.
        object.__setattr__(instance, name, each)
    return instance


def _calling(kind: str, function: object, schema: Schema) -> Schema:
    return {"type": kind, "function": {"type": "no-info", "function": function}, "schema": schema}
