"""Models of pydantic 2, which is imported only when such a model appears.

Pydantic's own JSON is avoided, because it writes a Decimal as a string and reads it as a double.
"""

from contextlib import suppress
from decimal import Decimal
from functools import lru_cache
from typing import TYPE_CHECKING, cast

if TYPE_CHECKING:
    from pydantic import TypeAdapter


def is_model(kind: type) -> bool:
    return hasattr(kind, "__pydantic_validator__")


def dump(model: object) -> object:
    from pydantic import SecretBytes, SecretStr

    def restore(written: object, original: object) -> object:
        if isinstance(original, Decimal) and written == str(original):
            return original
        if isinstance(original, SecretStr | SecretBytes) and written == "**********":
            raise TypeError("A secret would arrive as asterisks. Give its field a serializer.")
        if (
            isinstance(written, dict)
            and isinstance(original, dict)
            and len(written) == len(original)
        ):
            return dict(
                zip(written, map(restore, written.values(), original.values()), strict=True)
            )
        if (
            isinstance(written, list)
            and isinstance(original, list | tuple)
            and len(written) == len(original)
        ):
            return list(map(restore, written, original))
        return written

    kind: type = type(model)
    adapter = _adapter(kind)
    return restore(
        adapter.dump_python(model, mode="json", by_alias=True, round_trip=True),
        adapter.dump_python(model, by_alias=True, round_trip=True),
    )


def load(value: object, annotation: object, path: str) -> object:
    from pydantic import ValidationError

    adapter = _adapter(annotation)
    # Strict validation of Python objects would refuse the string of a date.
    with suppress(ValidationError):
        return adapter.validate_python(value, strict=False)
    try:
        return adapter.validate_python(_with_floats(value), strict=False)
    except ValidationError as error:
        reasons = [f"{'.'.join(map(str, (path, *e['loc'])))}: {e['msg']}." for e in error.errors()]
        # The original quotes the payload, which a codec may have decrypted.
        raise ValueError(" ".join(reasons)) from None


def _with_floats(value: object) -> object:
    """Some fields, such as JsonValue, refuse a Decimal. They get a float if it loses no digit."""
    if isinstance(value, dict):
        return {key: _with_floats(item) for key, item in value.items()}
    if isinstance(value, list):
        return [_with_floats(item) for item in value]
    if isinstance(value, Decimal) and Decimal(repr(float(value))).as_tuple() == value.as_tuple():
        return float(value)
    return value


@lru_cache(maxsize=1024)
def _adapter(annotation: object) -> "TypeAdapter[object]":
    from pydantic import TypeAdapter

    return TypeAdapter(cast(type[object], annotation))
