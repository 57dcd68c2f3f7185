"""Turns the user's values into JSON and back."""

import dataclasses
import json
import logging
import sys
from datetime import date, time, timedelta
from decimal import Decimal
from enum import Enum
from typing import Protocol
from uuid import UUID

from . import _checks, _durations, _json, _pydantic
from ._convert import Mode, check_readable, convert, has_paired, name_of, skipped_paths
from ._pydantic import MismatchError

_decoder = json.JSONDecoder(parse_float=Decimal)
_warnings: dict[object, object] = {}


class Codec(Protocol):
    """Writes and reads payloads, results and progress values. Several threads call it at once.

    Implement the two methods to use another format, or to encrypt the values. Pass an instance as
    `codec` to your clients, outboxes and fake clients. The encoded value must still be JSON, such
    as a string in quotes.
    """

    def encode(self, value: object, /) -> str:
        """Returns the text of one JSON value."""

    def decode(self, text: str, annotation: object, /) -> object:
        """Returns an instance of the annotation, which is `object` if there is none.

        Raise ValueError if the text can never fit: the task then dies at once. After any other
        exception, the task is retried.
        """


class JsonCodec:
    """The default codec, which keeps every digit of an int or a Decimal.

    It handles JSON's own values, dataclasses, pydantic models, TypedDict, collections, unions,
    Literal, Enum, UUID, datetime, date, time and timedelta, and writes Django's lazy strings. It
    ignores fields that a class does not have. A fraction without an annotation becomes a Decimal.
    In a field of the type Any, it becomes a float if its value survives that.

    Outside pydantic's models, the codec calls no serializer in `Annotated`. So it skips the
    validators of an annotation that has a serializer, and logs one warning. The constraints still
    apply, and an `AfterValidator` can still refuse the value.

    Args:
        expect_serialized: Pass True to apply those validators, if your producers write the
            serialized form, such as cents. False skips them without a warning, except in a
            field that does not fit its type without them.
    """

    # A subclass need not call `__init__`.
    expect_serialized: bool | None = None

    def __init__(
        self, *args: object, expect_serialized: bool | None = None, **named: object
    ) -> None:
        # The other arguments are for any further base of a subclass.
        super().__init__(*args, **named)
        if expect_serialized is not None:
            self.expect_serialized = _checks.instance("expect_serialized", expect_serialized, bool)

    def encode(self, value: object, /) -> str:
        """Raises TypeError for an unknown class, and ValueError for a value such as NaN."""
        return _json.write(value, _simplify)

    def decode(self, text: str, annotation: object, /) -> object:
        """Raises ValueError with the path of the value that does not fit.

        Raises TypeError if the fault is in the annotation.
        """
        try:
            return _read(_decoder.decode(text), annotation, self.expect_serialized)
        except ArithmeticError as error:
            raise ValueError("A number is out of range.") from error
        except ValueError:
            check_readable(annotation)
            raise


def _read(value: object, annotation: object, expect_serialized: bool | None) -> object:
    if expect_serialized or not has_paired(annotation):
        return convert(value, annotation, "$", Mode(bool(expect_serialized)))
    is_open = expect_serialized is None
    try:
        read = convert(value, annotation, "$", Mode())
    except MismatchError as misfit:
        # The encoder writes no such JSON, so it can only be the serialized form.
        try:
            read = convert(value, annotation, "$", Mode(is_open, per_field=not is_open))
        except (TypeError, AttributeError):
            raise misfit from None
        if is_open and is_first_warning("serialized", annotation):
            logging.getLogger("spool").warning(
                "A value fits %s only in its serialized form, so all its validators apply, in "
                "every field. If your producers write that form, use JsonCodec("
                "expect_serialized=True). Pass False to decide for each field.",
                name_of(annotation),
            )
    else:
        if is_open and is_first_warning("skipped", annotation):
            warn_of_skipped(f"The codec for {name_of(annotation)}", annotation)
    return read


def is_first_warning(topic: str, annotation: object) -> bool:
    """True once in a process, because `verify_push` makes a codec for each request."""
    mark = object()
    try:
        return _warnings.setdefault((topic, annotation), mark) is mark
    except TypeError:
        # The metadata in Annotated can be any object.
        return _warnings.setdefault((topic, repr(annotation)), mark) is mark


def warn_of_skipped(reader: str, annotation: object) -> None:
    if paths := skipped_paths(annotation):
        is_first_warning("skipped", annotation)
        logging.getLogger("spool").warning(
            "%s skips the validators at %s, because they have a serializer that Spool's client "
            "does not call. If your producers write the serialized form, use "
            "JsonCodec(expect_serialized=True). Otherwise pass False to end this warning.",
            reader,
            ", ".join(paths),
        )


def _simplify(value: object) -> object:
    if _pydantic.is_model(type(value)):
        return _pydantic.dump(value, _simplify)
    if dataclasses.is_dataclass(value) and not isinstance(value, type):
        return {field.name: getattr(value, field.name) for field in dataclasses.fields(value)}
    if isinstance(value, Enum):
        return value.value
    if isinstance(value, date | time):
        return value.isoformat()
    if isinstance(value, timedelta):
        return _durations.write(value)
    if isinstance(value, UUID) or _is_lazy_string(value):
        return str(value)
    if isinstance(value, set | frozenset):
        # The order of a set differs between processes, and deduplication compares payloads.
        return sorted(value, key=repr)
    if _pydantic.is_known(type(value)):
        return _pydantic.dump(value, _refuse)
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


def encode_checked(codec: Codec, name: str, value: object, max_bytes: int) -> _json.Raw:
    text = codec.encode(value)
    if type(codec) is not JsonCodec:
        try:
            text = _json.write(_json.parse(_checks.instance("The output of a codec", text, str)))
        except ValueError as error:
            raise ValueError(f"The codec wrote no valid JSON for the {name}: {error}") from error
    if (size := len(text.encode())) > max_bytes:
        raise ValueError(f"The {name} has {size:,} bytes, but the limit is {max_bytes:,}.")
    return _json.Raw(text)
