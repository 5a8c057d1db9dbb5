"""Explains a rejection without quoting the configuration. Logs and the cluster's events are no place for secrets."""

import contextlib
import json
import re
import traceback
from collections.abc import Iterable, Iterator
from pathlib import PurePath
from typing import Any, cast
from urllib.parse import quote

_MESSAGE_CHARS_MAX = 300
_SHARED_CHARS = 4


def describe(error: BaseException, configurations: Iterable[str]) -> str:
    """`configurations` are the JSON texts whose values the error may quote."""
    name = type(error).__name__
    with contextlib.suppress(Exception):
        # Pydantic's errors list the fields and the rules that they broke.
        fields = [f"{'.'.join(map(str, item['loc']))}: {item['type']}" for item in cast(Any, error).errors()]
        return f"{name} ({', '.join(fields[:10])})"
    frames = list(traceback.walk_tb(error.__traceback__))
    own = [(frame, line) for frame, line in frames if frame.f_globals.get("__package__") != __package__]
    if own:
        name += f" at {PurePath(own[-1][0].f_code.co_filename).name}:{own[-1][1]}"
    message = error.args[0] if error.args else None
    is_literal = isinstance(message, str) and any(message is it for frame, _ in frames for it in frame.f_code.co_consts)
    with contextlib.suppress(Exception):
        if shown := message if is_literal else _mask(str(error), configurations):
            return f"{name}: {shown}"
    return name


def _mask(message: str, configurations: Iterable[str]) -> str:
    """Validators and drivers quote their input, often in part or escaped, so a few shared characters mask a word."""
    values = {
        form.casefold() for text in configurations for value in _scalars(json.loads(text)) for form in _forms(value)
    }
    # A word that is cut off might be too short to recognise.
    if len(message) > _MESSAGE_CHARS_MAX:
        message = re.sub(r"\S*$", "…", message[:_MESSAGE_CHARS_MAX], count=1)
    joined, quoted = "\0".join(values), set[int]()
    for start in range(len(message) - _SHARED_CHARS + 1):
        if message[start : start + _SHARED_CHARS].casefold() in joined:
            quoted.update(range(start, start + _SHARED_CHARS))
    for value in values:
        if 0 < len(value) < _SHARED_CHARS:
            for match in re.finditer(rf"(?<!\w){re.escape(value)}(?!\w)", message, re.IGNORECASE):
                quoted.update(range(*match.span()))
    words = re.finditer(r"\S+", message)
    return " ".join(word[0] if quoted.isdisjoint(range(*word.span())) else "***" for word in words)


def _forms(value: str) -> tuple[str, ...]:
    encoded = value.encode(errors="replace")
    return value.strip(), repr(value)[1:-1], json.dumps(value)[1:-1], repr(encoded)[2:-1], quote(encoded, safe="")


def redact(reason: str, configuration: str) -> str:
    """Removes the values of a JSON text from a reason. Short values count only as whole words."""
    for value in sorted(set(_scalars(json.loads(configuration))), key=len, reverse=True):
        if len(value) >= 4:
            reason = reason.replace(value, "***").replace(repr(value)[1:-1], "***")
        elif value and value in reason:
            reason = re.sub(rf"(?<!\w){re.escape(value)}(?!\w)", "***", reason)
    return reason


def _scalars(value: object) -> Iterator[str]:
    if isinstance(value, dict | list):
        for member in value.values() if isinstance(value, dict) else value:
            yield from _scalars(member)
    else:
        yield str(value)
