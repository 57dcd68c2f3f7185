"""Writes a value as JSON, through pydantic wherever its class or annotation has a say.

Pydantic's JSON has a Decimal as a string, a secret as asterisks and a set in any order. A second
dump, which keeps these as Python values, shows where they are.
"""

import dataclasses
import math
import sys
from collections import deque
from collections.abc import Callable
from datetime import date, time
from decimal import Decimal
from enum import Enum
from functools import partial
from typing import cast

from pydantic import Secret, SecretBytes, SecretStr
from pydantic_core import CoreSchema, SchemaSerializer, to_jsonable_python

from . import _json
from ._annotations import inherited_fields
from ._core_schema import (
    Schema,
    child,
    children,
    is_model,
    per_annotation,
    schema_of,
    with_children,
)
from ._dataclasses import refuse_settings

_Dump = Callable[[object], object]

# Annotations such as Base64Bytes and PlainValidator bring serializers from these modules.
_ANNOTATION_MODULES = ("pydantic.types", "pydantic.functional_validators")


class _Held:
    """Takes a value through pydantic unchanged, so that its own class decides how it is written."""

    def __init__(self, value: object) -> None:
        self.value = value


class _Set:
    """The dumped items of a set, and the order in which they are written."""

    def __init__(self, items: list[object], dump: _Dump) -> None:
        self.items = cast(list[object], dump(items))
        self.order = sorted(range(len(items)), key=lambda index: repr(items[index]))


def to_json(value: object, annotation: object = object) -> str:
    return _json.write(_as_declared(value, annotation), _simplify)


def _as_declared(value: object, annotation: object) -> object:
    dump = None if annotation in type(value).__mro__ else _dump_of(annotation)
    return dump(value) if dump else value


def _simplify(value: object) -> object:
    kind: type = type(value)
    if isinstance(value, Enum):
        return value.value
    if isinstance(value, date | time):
        return value.isoformat()
    if isinstance(value, set | frozenset):
        # The order of a set differs between processes, and deduplication compares payloads.
        return sorted(value, key=repr)
    if _is_lazy_string(value):
        return str(value)
    if dump := _dump_of_class(kind):
        return dump(value)
    if dataclasses.is_dataclass(value) and not isinstance(value, type):
        members = {field.name: getattr(value, field.name) for field in dataclasses.fields(value)}
        for name, hint in inherited_fields(kind).items():
            members[name] = _as_declared(members[name], hint)
        return members
    if isinstance(value, tuple | deque):
        return list(value)
    # Pydantic would use up an iterator, which as a result is usually work that has not run.
    if not hasattr(value, "__next__"):
        return to_jsonable_python(value, fallback=_refuse)
    return _refuse(value)


def _is_lazy_string(value: object) -> bool:
    django = sys.modules.get("django.utils.functional")
    # A lazy value has the methods of the class that it stands for.
    return isinstance(value, getattr(django, "Promise", ())) and hasattr(value, "casefold")


def _refuse(value: object) -> object:
    raise TypeError(
        f"Cannot write {type(value).__qualname__} as JSON. "
        "Use a dataclass, a pydantic model or a codec of your own."
    )


@per_annotation
def _dump_of_class(kind: object) -> _Dump | None:
    if is_model(kind) or hasattr(kind, "__get_pydantic_core_schema__"):
        refuse_settings(kind)
        return _dumper(schema_of(kind), keeps_subclasses=False)
    return _dump_of(kind) if dataclasses.is_dataclass(kind) or hasattr(kind, "_fields") else None


@per_annotation
def _dump_of(annotation: object) -> _Dump | None:
    """None without a serializer. The value is then written as it is without an annotation."""
    try:
        schema = schema_of(annotation)
    except TypeError:
        # If metadata is the cause, the class may have a serializer that must not be skipped.
        refuse_settings(annotation)
        # A producer need not be able to resolve the names in an annotation.
        return None
    if not _has_serializer(schema):
        return None
    refuse_settings(annotation)
    return _dumper(schema, keeps_subclasses=True)


def _has_serializer(schema: Schema) -> bool:
    if is_model(schema.get("cls")) and "serialization" not in schema:
        return False
    function = child(schema, "serialization").get("function")
    return (
        (function is not None and not _is_built_in(function))
        or schema["type"] == "json"
        or "serialization_exclude" in schema
        or hasattr(schema.get("cls"), "__pydantic_config__")
        or any(map(_has_serializer, children(schema)))
    )


def _is_built_in(serializer: object) -> bool:
    """Pydantic has serializers of its own for classes such as Sequence, Path and HttpUrl."""
    module = str(getattr(serializer, "__module__", ""))
    return module.startswith("pydantic.") and module not in _ANNOTATION_MODULES


def _dumper(schema: Schema, keeps_subclasses: bool) -> _Dump:
    as_json, as_python = (
        partial(serializer.to_python, by_alias=True, round_trip=True, warnings=False)
        for serializer in (
            SchemaSerializer(cast(CoreSchema, schema)),
            SchemaSerializer(
                cast(CoreSchema, _revealing(schema, keeps_subclasses)), _use_prebuilt=False
            ),
        )
    )

    def dump(value: object) -> object:
        def fallback(unknown: object) -> object:
            return _refuse(unknown) if unknown is value else _simplify(unknown)

        written = as_json([value], mode="json", fallback=fallback)
        return _restore(written[0], as_python([value])[0])

    return dump


def _revealing(original: Schema, keeps_subclasses: bool) -> Schema:
    """The schema of the second dump."""
    keeps_inner = keeps_subclasses and not is_model(original.get("cls"))
    schema = with_children(original, partial(_revealing, keeps_subclasses=keeps_inner))
    kind, own = schema["type"], child(schema, "serialization")
    if own:
        is_for_json = str(own.get("when_used")).startswith("json")
        # What a serializer makes of a value in JSON is final.
        if is_for_json or (kind == "decimal" and own.get("info_arg")):
            schema["serialization"] = {"type": "function-plain", "function": lambda _: None}
    elif kind == "any":
        schema["serialization"] = {"type": "function-plain", "function": _hold}
    elif kind in ("dataclass", "model") and keeps_subclasses:
        hold = partial(_hold_subclass, cast(type, schema["cls"]))
        schema["serialization"] = {"type": "function-wrap", "function": hold}
    elif kind in ("set", "frozenset"):
        items = {"type": "list", "items_schema": schema.get("items_schema", {"type": "any"})}
        schema["serialization"] = {"type": "function-wrap", "function": _as_set, "schema": items}
    return schema


def _as_set(value: object, dump: _Dump) -> object:
    return _Set(list(value), dump) if isinstance(value, set | frozenset) else dump(value)


def _hold_subclass(declared: type, value: object, dump: _Dump) -> object:
    """Pydantic would drop the fields that a subclass adds."""
    return _Held(value) if declared in type(value).__mro__[1:] else dump(value)


def _hold(value: object) -> object:
    if isinstance(value, dict):
        return {key: _hold(item) for key, item in value.items()}
    if type(value) in (list, tuple):
        return [_hold(item) for item in cast(list[object], value)]
    has_own_form = isinstance(value, set | frozenset | tuple) or dataclasses.is_dataclass(value)
    return _Held(value) if has_own_form or is_model(type(value)) else value


def _restore(written: object, original: object) -> object:
    if isinstance(original, _Held):
        return original.value
    if isinstance(original, Decimal) and (written == str(original) or type(written) is float):
        return original
    if isinstance(original, float) and not math.isfinite(original) and written is None:
        return original
    if written == "**********" and isinstance(original, Secret | SecretStr | SecretBytes):
        raise TypeError("A secret would arrive as asterisks. Give its field a serializer.")
    if isinstance(written, dict) and isinstance(original, dict) and len(written) == len(original):
        restored = map(_restore, written.values(), original.values(), strict=False)
        return dict(zip(written, restored, strict=True))
    if isinstance(written, list):
        if isinstance(original, _Set) and len(written) == len(original.items):
            return [_restore(written[index], original.items[index]) for index in original.order]
        if isinstance(original, list | tuple | deque) and len(written) == len(original):
            return list(map(_restore, written, original, strict=False))
    return written
