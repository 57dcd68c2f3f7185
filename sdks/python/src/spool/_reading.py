"""Has pydantic validate a parsed payload or result.

Pydantic's own JSON parser rounds decimals. So pydantic gets Python values, and a copy of its schema
that accepts the forms which values have in JSON.
"""

import re
from collections.abc import Callable
from datetime import datetime
from decimal import Decimal
from enum import Enum
from functools import partial
from operator import itemgetter
from typing import Any, cast

from pydantic_core import CoreSchema, SchemaValidator, ValidationError

from . import _json
from ._annotations import inherited_fields, name_of
from ._core_schema import Schema, child, children, per_annotation, ref_of, schema_of, with_children
from ._json import with_floats
from ._writing import to_json

_RECORDS = ("model-fields", "typed-dict", "dataclass-args")
_SEES_INPUT = ("function-before", "function-wrap", "function-plain")
_FROM_STRING = ("uuid", "date", "time", "datetime", "timedelta")
# JSON has no instances of these, so pydantic's strict mode for Python would refuse every value.
_NOT_IN_JSON = (
    *_FROM_STRING,
    *("model", "model-fields", "dataclass", "enum", "decimal", "float", "bytes", "complex"),
    *("tuple", "set", "frozenset", "deque", "dict", "ordered-dict", "counter", "frozendict"),
    *("fraction", "url", "multi-host-url", "lax-or-strict"),
)
_OFFSET_WITH_SECONDS = re.compile(r"[+-]\d\d:\d\d:\d\d$")
_SCALARS = {int: "int", float: "float", str: "str", Decimal: "decimal"}
# Python's own limit for reading an int. Expanding 1e999999999 would hold the GIL for minutes.
_MAX_DIGITS = 4_300


def read(parsed: object, annotation: object) -> object:
    """Takes a value from `_json.parse`. Errors name paths, and quote no values."""
    try:
        if annotation is object or annotation is Any:
            return _with_numbers(parsed, Decimal)
        return _validator(annotation).validate_python([_with_numbers(parsed, _exact)])[0]
    except ArithmeticError as error:
        raise ValueError("A number is out of range.") from error
    except ValidationError as error:
        errors = error.errors()
    reasons = " ".join(f"{_path(each['loc'][1:])}: {each['msg']}." for each in errors)
    if all(each["type"] in ("is_instance_of", "callable_type") for each in errors):
        raise TypeError(f"No JSON value can fit {name_of(annotation)}. {reasons}")
    # Pydantic's error quotes the payload, which a codec may have decrypted.
    raise ValueError(reasons)


def check_readable(annotation: object) -> None:
    """Raises TypeError if pydantic cannot handle the annotation."""
    _validator(annotation)


def _path(steps: tuple[int | str, ...]) -> str:
    return "$" + "".join(f"[{step}]" if isinstance(step, int) else f".{step}" for step in steps)


def _with_numbers(value: object, fraction: Callable[[str], object]) -> object:
    """Returns a copy, which a validator or a handler is free to change."""
    if type(value) is dict:
        return {
            key: item if type(item) in (str, int) else _with_numbers(item, fraction)
            for key, item in value.items()
        }
    if type(value) is list:
        return [_with_numbers(item, fraction) for item in value]
    if type(value) is _json.Raw:
        return int(value.text) if value.text.lstrip("-").isdigit() else fraction(value.text)
    return value


def _exact(text: str) -> float | Decimal:
    """A float only if it has the same digits, from which pydantic then builds a Decimal."""
    if repr(number := float(text)) == text:
        return number
    if abs((decimal := Decimal(text)).adjusted()) > _MAX_DIGITS:
        raise OverflowError
    return decimal


@per_annotation
def _validator(annotation: object) -> SchemaValidator:
    schema = _adapt(schema_of(annotation), in_field=False, in_union=False)
    # A model's own validator would ignore the changes.
    return SchemaValidator(cast(CoreSchema, schema), _use_prebuilt=False)


def _adapt(original: Schema, in_field: bool, in_union: bool) -> Schema:
    kind = original["type"]
    if kind == "json-or-python":
        chosen = child(original, "json_schema") | ref_of(original)
        return _adapt(chosen, in_field, in_union)
    adapt = partial(
        _adapt,
        in_field=in_field or kind in _RECORDS,
        in_union=kind == "union" or (in_union and kind not in _RECORDS),
    )
    schema = with_children(original, adapt)
    if kind == "definitions":
        # The schemas that several places share are mostly those of fields.
        shared = cast(list[Schema], original["definitions"])
        schema["definitions"] = [_adapt(each, in_field=True, in_union=False) for each in shared]
    if kind == "union" and (first := next(children(original)))["type"] == "dict":
        cast(list[Schema], schema["choices"])[0] = _adapt(first, in_field, in_union=False)
    if "keys_schema" in schema:
        schema["keys_schema"] = _lax(child(schema, "keys_schema"))
    if kind in _NOT_IN_JSON:
        schema["strict"] = False
    if kind in _RECORDS:
        _accept_written_names(schema)
    elif kind == "dataclass":
        return _with_inherited(schema, inherited_fields(cast(type, schema["cls"])))
    elif kind == "tagged-union":
        choices = cast(dict[object, object], schema["choices"])
        choices |= {tag.value: each for tag, each in choices.items() if isinstance(tag, Enum)}
    elif kind == "any":
        # SkipValidation leaves the annotation only in the serializer.
        is_exact = not in_field or _stands_for(child(original, "serialization"), "decimal")
        return _before(_with_decimals if is_exact else with_floats, schema)
    elif kind in ("enum", "literal"):
        return _before(_member_finder(schema), schema)
    elif kind in ("union", *_SEES_INPUT) and _stands_for(original, "decimal"):
        return _before(_as_decimal, schema)
    elif kind in _SEES_INPUT and _stands_for(original, "float"):
        return _before(with_floats, schema)
    elif kind == "is-instance":
        return _subclass_of_scalar(schema)
    elif kind == "dict" and in_union:
        return _inexact(schema)
    elif kind in _FROM_STRING and in_union:
        return _before(partial(_parsed, SchemaValidator(cast(CoreSchema, original))), schema)
    elif kind == "generator":
        # Pydantic would check the items of an Iterable only while the handler runs.
        return schema | {"type": "list"}
    elif kind == "datetime":
        return _before(_with_whole_offset, schema)
    elif kind == "timedelta":
        return _before(_with_one_sign, schema)
    return schema


def _lax(schema: Schema) -> Schema:
    """The key of a JSON object is always a string."""
    if schema["type"] == "nullable":
        return _before(lambda key: None if key == "null" else key, with_children(schema, _lax))
    lax = {"strict": False} if schema["type"] in ("int", "bool") else {}
    return with_children(schema, _lax) | lax


def _with_inherited(schema: Schema, hints: dict[str, object]) -> Schema:
    if schema["type"] != "dataclass-field":
        return with_children(schema, partial(_with_inherited, hints=hints)) if hints else schema
    if schema["name"] not in hints:
        return schema
    hint, field = hints[str(schema["name"])], child(schema, "schema")

    def validate(value: object) -> object:
        return _validator(hint).validate_python([value])[0]

    call = {"type": "function-plain", "function": {"type": "no-info", "function": validate}}
    return schema | {"schema": field | {"schema": call} if field["type"] == "default" else call}


def _before(function: Callable[[object], object], schema: Schema) -> Schema:
    inner = {name: each for name, each in schema.items() if name != "ref"}
    call = {"type": "no-info", "function": function}
    return {"type": "function-before", "function": call, "schema": inner} | ref_of(schema)


def _inexact(schema: Schema) -> Schema:
    """A dict would match exactly, and so beat a class before it. A list for a tuple does not."""
    inner = {name: each for name, each in schema.items() if name != "ref"}
    boxed = _before(
        lambda value: [value], {"type": "tuple", "items_schema": [inner], "strict": False}
    )
    call = {"type": "no-info", "function": itemgetter(0)}
    return {"type": "function-after", "function": call, "schema": boxed} | ref_of(schema)


def _stands_for(schema: Schema, kind: str) -> bool:
    """Under a PlainValidator, only the serializer knows the annotation."""
    is_wrapper = str(schema.get("type")).startswith(("function-", "nullable", "union", "default"))
    return schema.get("type") == kind or (
        is_wrapper and any(_stands_for(each, kind) for each in children(schema))
    )


def _accept_written_names(record: Schema) -> None:
    """Pydantic itself cannot read a field whose two aliases differ from what it has written."""
    fields = record["fields"]
    if not isinstance(fields, dict):
        fields = {each["name"]: each for each in cast(list[Schema], fields)}
    written = {name: field.get("serialization_alias", name) for name, field in fields.items()}
    for name, field in fields.items():
        alias = field.get("validation_alias", name)
        given = cast(list[object], alias if isinstance(alias, list) else [alias])
        paths = cast(list[list[object]], given if isinstance(given[0], list) else [given])
        # A dataclass or a TypedDict is written with its plain names, unless it has a serializer.
        paths = [*paths, [written[name]], *([] if record["type"] == "model-fields" else [[name]])]
        others = set(written.values()) - {written[name]}
        if any(path != [name] for path in paths):
            field["validation_alias"] = sorted(paths, key=lambda path: path[0] in others)


def _member_finder(schema: Schema) -> Callable[[object], object]:
    """JSON changes the class of an enum's value if that is a tuple, a date or a Decimal."""
    options = cast(list[object], schema.get("members") or schema.get("expected"))
    members = {}
    for member in options:
        if isinstance(member, Enum):
            try:
                members[to_json(member)] = member
            except (TypeError, ValueError):
                continue

    def find(value: object) -> object:
        if not members or not isinstance(value, str | int | float | Decimal | list | dict):
            return with_floats(value)
        # As the key of a dict, a number is in quotes.
        texts = [to_json(value), *([value] if isinstance(value, str) else [])]
        return next((members[text] for text in texts if text in members), with_floats(value))

    return find


def _subclass_of_scalar(schema: Schema) -> Schema:
    for base, kind in _SCALARS.items():
        if isinstance(cls := schema["cls"], type) and issubclass(cls, base):
            call = {"type": "no-info", "function": cls}
            return {"type": "function-after", "function": call, "schema": {"type": kind}}
    return schema


def _as_decimal(value: object) -> object:
    return Decimal(repr(value)) if type(value) is float else value


def _with_decimals(value: object) -> object:
    if type(value) is dict:
        return {key: _with_decimals(item) for key, item in value.items()}
    return [_with_decimals(item) for item in value] if type(value) is list else _as_decimal(value)


def _parsed(validator: SchemaValidator, value: object) -> object:
    """Makes the string of a date an exact match in `date | str`, as it is in pydantic's JSON."""
    if isinstance(value, str):
        try:
            return validator.validate_json(_json.write(_with_one_sign(value)), strict=True)
        except ValidationError:
            return value
    return value


def _with_whole_offset(value: object) -> object:
    """Pydantic reads no seconds in an offset, which time zones have for early dates."""
    has_seconds = isinstance(value, str) and _OFFSET_WITH_SECONDS.search(value)
    return datetime.fromisoformat(cast(str, value)) if has_seconds else value


def _with_one_sign(value: object) -> object:
    """Java writes a negative duration as PT-1H-30M."""
    is_java = isinstance(value, str) and value.startswith("PT-")
    return "-" + cast(str, value).replace("-", "") if is_java else value
