"""Explains a rejection without quoting the configuration. Logs and the cluster's events are no place for secrets."""

import contextlib
import json
import re
import traceback
from collections.abc import Iterator
from pathlib import PurePath
from typing import Any, cast


def describe(error: BaseException) -> str:
    """Validators quote their input, so a message is kept only if it is a literal in the code that raised it."""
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
    return f"{name}: {message}" if is_literal else name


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
