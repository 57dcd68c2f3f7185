"""Has pydantic validate a parsed payload or result.

Pydantic's own JSON parser rounds decimals. So pydantic gets Python values, and a copy of its schema
that accepts the forms which values have in JSON. A kind of schema that is not named here, such as
one of a later pydantic, is passed on, and only the schemas inside it are adapted.
"""

import re
from collections.abc import Callable
from datetime import date, datetime, time
from decimal import Decimal
from enum import Enum
from functools import cache, partial
from operator import itemgetter
from typing import Any, NamedTuple, cast

from pydantic_core import CoreSchema, SchemaValidator, ValidationError

from . import _json
from ._annotations import field_hint, inherited_fields, name_of
from ._core_schema import (
    RECORDS,
    Schema,
    child,
    children,
    fields_of,
    is_model,
    paths_of,
    per_annotation,
    ref_of,
    schema_of,
    with_children,
)
from ._dataclasses import refuse_settings
from ._json import with_floats
from ._non_init_fields import with_non_init_fields
from ._numbers import Position, with_decimals
from ._writing import to_json

_SEES_INPUT = ("function-before", "function-wrap", "function-plain")
_FROM_STRING = ("uuid", "date", "time", "datetime", "timedelta")
# JSON has no instances of these, so pydantic's strict mode for Python would refuse every value.
_NOT_IN_JSON = (
    *("model", "model-fields", "dataclass", "enum", "decimal", "bytes", "complex"),
    *("tuple", "set", "frozenset", "deque", "dict", "ordered-dict", "counter", "frozendict"),
    *("fraction", "url", "multi-host-url", "lax-or-strict"),
)
_OFFSET_WITH_SECONDS = re.compile(r"[+-]\d\d:\d\d:\d\d$")
_TIMES: dict[object, type[date | time]] = {"date": date, "time": time, "datetime": datetime}
_SCALARS = {int: "int", float: "float", str: "str", Decimal: "decimal"}
# Python's own limit for reading an int. Expanding 1e999999999 would hold the GIL for minutes.
_MAX_DIGITS = 4_300


class _Context(NamedTuple):
    """What surrounds a schema."""

    definitions: dict[object, Schema]
    has_union: bool
    in_field: bool = False
    in_union: bool = False
    in_model: bool = False
    in_validator: bool = False
    is_strict: bool = False


def read(parsed: object, annotation: object) -> object:
    """Takes a value from `_json.parse`. Errors name paths, and quote no values."""
    try:
        if annotation is object or annotation is Any:
            return _with_numbers([parsed], Decimal)[0]
        return _validator(annotation).validate_python(_with_numbers([parsed], _exact))[0]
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


def _with_numbers[C: (dict[str, object], list[object])](
    container: C, fraction: Callable[[str], object]
) -> C:
    """Returns a copy, which a validator or a handler is free to change."""
    copy = container.copy()
    for key, item in container.items() if isinstance(container, dict) else enumerate(container):
        if type(item) is str or type(item) is int:
            continue
        if type(item) is bytes:
            copy[key] = fraction(item.decode())
        elif type(item) is dict or type(item) is list:
            copy[key] = _with_numbers(cast("C", item), fraction)
        elif type(item) is _json.Raw:
            copy[key] = int(item.text)
    return copy


def _exact(text: str) -> float | Decimal:
    """A float only if it has the same digits, from which pydantic then builds a Decimal."""
    number = float(text)
    # A float keeps any 15 digits, and that test costs less than writing it.
    is_short = len(text) <= 15 and text[-1] != "0" and "e" not in text and "E" not in text
    if is_short or repr(number) == text:
        return number
    if abs((decimal := Decimal(text)).adjusted()) > _MAX_DIGITS:
        raise OverflowError
    return number if str(Decimal(repr(number))) == str(decimal) else decimal


@per_annotation
def _validator(annotation: object) -> SchemaValidator:
    refuse_settings(annotation)
    original = _with_extras(schema_of(annotation))
    shared = cast(list[Schema], original.get("definitions", []))
    context = _Context({each["ref"]: each for each in shared}, _contains(original, "union"))
    schema = _adapt(original, context)
    # A model's own validator would ignore the changes.
    return SchemaValidator(cast(CoreSchema, schema), _use_prebuilt=False)


def _with_extras(original: Schema, behavior: object = None) -> Schema:
    """Makes the extra fields that a class allows fields of the type Any."""
    if "config" in original:
        behavior = child(original, "config").get("extra_fields_behavior")
    schema = with_children(original, partial(_with_extras, behavior=behavior))
    if schema["type"] in RECORDS and schema.get("extra_behavior", behavior) == "allow":
        schema.setdefault("extras_schema", {"type": "any"})
    return schema


def _adapt(original: Schema, context: _Context) -> Schema:
    kind = original["type"]
    if kind == "json-or-python":
        return _adapt(child(original, "json_schema") | ref_of(original), context)
    if "config" in original:
        context = context._replace(is_strict=bool(child(original, "config").get("strict")))
    is_strict = original.get("strict", context.is_strict)
    sees_input = kind in _SEES_INPUT or bool(original.get("custom_init"))
    inside = context._replace(
        in_field=context.in_field or kind in RECORDS,
        in_union=kind == "union" or (context.in_union and kind not in RECORDS),
        in_model=context.in_model or is_model(original.get("cls")),
        # A validator gets what the one around it returns, unless a union is between them.
        in_validator=sees_input or (context.in_validator and "choices" not in original),
    )
    schema = with_children(original, partial(_adapt, context=inside))
    if kind == "definitions":
        # The schemas that several places share are mostly those of fields.
        in_field = context._replace(in_field=True)
        schema["definitions"] = [_adapt(each, in_field) for each in context.definitions.values()]
    if kind == "union":
        choices = cast(list[object], schema["choices"])
        if (first := next(children(original)))["type"] == "dict":
            choices[0] = _adapt(first, inside._replace(in_union=False))
        if not context.in_model and schema.get("mode") != "left_to_right":
            # A string stays a string, even if it looks like a time.
            choices.sort(key=lambda each: not (isinstance(each, dict) and each["type"] == "str"))
    if "keys_schema" in schema:
        schema["keys_schema"] = _lax(child(schema, "keys_schema"))
    if kind in _NOT_IN_JSON:
        schema["strict"] = False
    if sees_input and not context.in_validator:
        return _before(Position([original], context.definitions).for_validator, schema)
    if kind in RECORDS:
        _accept_written_names(schema)
    elif kind == "dataclass":
        cls = cast(type, schema["cls"])
        schema = _with_inherited(schema, inherited_fields(cls))
        return with_non_init_fields(schema, partial(_field_without_schema, cls))
    elif kind == "tagged-union":
        tags = cast(dict[object, object], schema["choices"])
        tags |= {tag.value: each for tag, each in tags.items() if isinstance(tag, Enum)}
    elif kind == "any":
        # SkipValidation leaves the annotation only in the serializer.
        convert = Position([original], context.definitions).for_validator
        return _before(convert if context.in_field else with_decimals, schema)
    elif kind in ("enum", "literal"):
        return _before(_member_finder(schema), schema)
    elif kind == "union" and _contains(original, "decimal", "definition-ref"):
        return _before(Position([original], context.definitions).for_union, schema)
    elif kind == "float" and context.has_union and not is_strict:
        return _before(_as_last_resort, schema)
    elif kind == "is-instance":
        return _subclass_of_scalar(schema)
    elif kind == "dict" and context.in_union:
        return _inexact(schema)
    elif kind in _TIMES and not context.in_model:
        return _before(partial(_from_iso, _TIMES[kind]), schema)
    elif (kind in _FROM_STRING and (context.in_union or is_strict)) or (
        kind == "decimal" and context.has_union
    ):
        return _before(partial(_parsed, SchemaValidator(cast(CoreSchema, {"type": kind}))), schema)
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
    lax = {"strict": False} if schema["type"] in ("int", "float", "bool") else {}
    return with_children(schema, _lax) | lax


def _with_inherited(schema: Schema, hints: dict[str, object]) -> Schema:
    if schema["type"] != "dataclass-field":
        return with_children(schema, partial(_with_inherited, hints=hints)) if hints else schema
    if schema["name"] not in hints:
        return schema
    hint, field = hints[str(schema["name"])], child(schema, "schema")
    call = _on_demand(lambda: hint)
    return schema | {"schema": field | {"schema": call} if field["type"] == "default" else call}


def _field_without_schema(kind: type, name: str) -> Schema:
    """The annotation need not exist at run time, unless the JSON has a value for the field."""
    return _on_demand(cache(partial(field_hint, kind, name)))


def _on_demand(get_hint: Callable[[], object]) -> Schema:
    def validate(value: object) -> object:
        return _validator(get_hint()).validate_python([value])[0]

    return {"type": "function-plain", "function": {"type": "no-info", "function": validate}}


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


def _contains(schema: Schema, *kinds: str) -> bool:
    return schema["type"] in kinds or any(_contains(each, *kinds) for each in children(schema))


def _accept_written_names(record: Schema) -> None:
    """Pydantic itself cannot read a field whose two aliases differ from what it has written."""
    fields = fields_of(record)
    written = {name: field.get("serialization_alias", name) for name, field in fields.items()}
    for name, field in fields.items():
        paths = paths_of(name, field)
        # A dataclass or a TypedDict is written with its plain names, unless it has a serializer.
        paths = [*paths, [written[name]]]
        if record["type"] != "model-fields":
            paths.append([name])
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
            except TypeError, ValueError:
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


def _as_last_resort(value: object) -> object:
    """A union ranks a float lower if it comes from a string, so a member that is exact wins."""
    return str(value) if type(value) is Decimal and with_floats(value) is value else value


def _from_iso(kind: type[date | time], value: object) -> object:
    """Python reads more of ISO 8601 than pydantic, which takes 20240101 for a Unix time."""
    try:
        return kind.fromisoformat(value) if isinstance(value, str) else value
    except ValueError:
        return value


def _parsed(validator: SchemaValidator, value: object) -> object:
    """Makes the string of a date fit a strict field and `date | str`, as in pydantic's JSON."""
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
