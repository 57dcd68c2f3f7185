"""Passes the constraints of a handler's annotation to a user's codec, which may not expect them."""

from contextlib import suppress
from types import UnionType
from typing import Annotated, Union, cast, get_args, get_origin

from .._codec import Codec


class CustomCodec:
    """Decodes with the plain annotation if the user's codec cannot read `Annotated`."""

    def __init__(self, codec: Codec, constrained: object, plain: object) -> None:
        self._codec = codec
        self._constrained = constrained
        self._plain = plain

    def encode(self, value: object, /) -> str:
        return self._codec.encode(value)

    def decode(self, text: str, annotation: object, /) -> object:
        if annotation is not self._constrained:
            return self._codec.decode(text, annotation)
        try:
            value = self._codec.decode(text, annotation)
        except Exception:
            if self._reads_annotated(text):
                raise
        else:
            if _is_instance(value, self._plain) or self._reads_annotated(text):
                return value
        return self._codec.decode(text, self._plain)

    def _reads_annotated(self, text: str) -> bool:
        """A mere note cannot be broken, so this tells a broken constraint from a puzzled codec."""
        with suppress(Exception):
            noted = self._codec.decode(text, Annotated[self._plain, "note"])
            return _classes(noted) == _classes(self._codec.decode(text, self._plain))
        return False


def _is_instance(value: object, annotation: object) -> bool:
    """True also where `isinstance` cannot tell, as for a typed dict."""
    kind, arguments = get_origin(annotation) or annotation, get_args(annotation)
    if kind in (Union, UnionType):
        return any(_is_instance(value, option) for option in arguments)
    if arguments and kind in (list, dict) and isinstance(value, list | dict):
        items = value.values() if isinstance(value, dict) else value
        return all(_is_instance(item, arguments[-1]) for item in items)
    with suppress(TypeError):
        return isinstance(value, cast(type, kind))
    return True


def _classes(value: object) -> object:
    if isinstance(value, list | dict):
        return [_classes(item) for item in (value.values() if isinstance(value, dict) else value)]
    return type(value)
