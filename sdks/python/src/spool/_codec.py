"""Turns the user's values into JSON and back."""

from contextvars import ContextVar
from typing import Protocol

from . import _checks, _json
from ._reading import read
from ._writing import to_json

# `Codec.encode` takes no annotation, and a subclass can stand between the caller and `JsonCodec`.
_declared: ContextVar[tuple[object, object]] = ContextVar("declared", default=(None, object))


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

        A worker passes the handler's annotation with the constraints in `Annotated`. If your codec
        cannot read such an annotation, the worker calls it again with the plain type, and checks no
        constraints.
        """


class JsonCodec:
    """The default codec, which keeps every digit of an int or a Decimal.

    Pydantic reads every annotated value, and applies all validators and serializers. The codec
    ignores fields that a class does not have, and writes Django's lazy strings. A fraction without
    an annotation becomes a Decimal. In a field of the type Any, it becomes a float if its value
    survives that.

    Writing:

    - The JSON of a model has the serialization aliases as field names. A dataclass is written with
      its aliases only if it has a serializer.
    - A Decimal is written as a number, unless its field has a serializer.
    - A set is written in sorted order.
    - Django's lazy strings are translated into the language that is active when you enqueue.
    - The codec refuses NaN and infinity. It also refuses a `SecretStr` without a serializer, which
      would arrive as asterisks.
    - A model, a dataclass and a NamedTuple bring their serializers with them. For another value,
      such as the dict of a TypedDict, the client takes the annotation from the `TaskDefinition`.
      The worker takes that of a result from the handler's return annotation.

    Reading:

    - The codec accepts the validation aliases too, and both names of a dataclass's field.
    - An int is always exact. A fraction becomes a Decimal under the annotation `Decimal`, also in a
      union such as `Decimal | float`, in either order. It becomes a float under `float`. A
      validator that runs before its field sees a number in the same class.
    - Outside pydantic's models, a string stays a string in a union with `str`, such as `datetime |
      str`.
    - A plain dataclass is refused with TypeError if the `metadata` of a field has a setting of
      pydantic's `Field`, such as `alias`, `exclude` or `max_length`. Put those in `Annotated`.
      Other keys are ignored, and so are notes such as `title` and `description`.
    - A dataclass's field with `init=False` has its stored value, whatever `__post_init__` sets. It
      keeps the computed value only if the JSON lacks it. Pydantic does not write such a field if it
      has no default, and its class has a serializer or is part of a model.
    - A validator without a serializer gets what the client has written. So it must leave an already
      converted value unchanged.
    - If a validator raises ValueError, the task dies. After another exception, such as TypeError,
      the attempt fails and the task is retried.

    For example, take a dataclass with the field `Annotated[Decimal, BeforeValidator(from_cents),
    PlainSerializer(to_cents)]`. The client writes 20 euros as `2000`, and the handler gets 20
    euros.
    """

    def encode(self, value: object, /) -> str:
        """Raises TypeError for an unknown class, and ValueError for a value such as NaN."""
        declared, annotation = _declared.get()
        return to_json(value, annotation if declared is value else object)

    def decode(self, text: str, annotation: object, /) -> object:
        """Raises ValueError with the path of the value that does not fit.

        Raises TypeError if the fault is in the annotation.
        """
        return read(_json.parse(text), annotation)


def decode_member(codec: Codec, fields: _json.Fields, name: str, annotation: object) -> object:
    """The default codec takes the parsed value, so that a payload is parsed only once."""
    if type(codec).decode is JsonCodec.decode:
        value = fields.members.get(name)
        # The fake holds a result as text.
        return read(_json.parse(value.text) if isinstance(value, _json.Raw) else value, annotation)
    return codec.decode(fields.text(name), annotation)


def encode_checked(
    codec: Codec, name: str, value: object, max_bytes: int, annotation: object = object
) -> _json.Raw:
    token = _declared.set((value, annotation))
    try:
        text = codec.encode(value)
    finally:
        _declared.reset(token)
    if type(codec) is not JsonCodec:
        try:
            text = _json.write_parsed(
                _json.parse(_checks.instance("The output of a codec", text, str))
            )
        except ValueError as error:
            raise ValueError(f"The codec wrote no valid JSON for the {name}: {error}") from error
    if (size := len(text.encode())) > max_bytes:
        raise ValueError(f"The {name} has {size:,} bytes, but the limit is {max_bytes:,}.")
    return _json.Raw(text)
