"""Lets a program's unit tests run without a node."""

import json
from collections.abc import Callable, Mapping
from typing import Any, TypeVar

from ._binding import Binding
from ._callbacks import synchronous
from ._errors import ConfigError
from ._strict import strict
from ._values import converter, flatten

T = TypeVar("T")


@strict
class FakeBinding(Binding[T]):
    """A binding of given values, nested or named like `db.pool` or `db/pool`. It has the options of `bind`."""

    rejections: list[str]
    """The reasons that the program has passed to `reject`."""

    def __init__(
        self,
        values: Mapping[str, Any],
        *,
        validate: Callable[[dict[str, Any]], T] | None = None,
        on_change: Callable[[T], object] | None = None,
        keep_dots: bool = False,
    ) -> None:
        self.rejections = []
        self._convert, self._is_typed = converter(validate, keep_dots), validate is not None
        self._on_change = synchronous(on_change, "value") if on_change else None
        self.set(values)

    def set(self, values: Mapping[str, Any]) -> None:
        """Replaces all values. If the program rejects them, this raises ConfigError, and the previous values stay."""
        tree = json.loads(json.dumps(dict(values), allow_nan=False))
        for path in [name for name in tree if "/" in name]:
            *sections, name = path.split("/")
            section = tree
            for key in sections:
                section = section.setdefault(key, {})
            section[name] = tree.pop(path)
        try:
            value = self._convert(tree if self._is_typed else flatten(tree), {})
            if self._on_change:
                self._on_change(value)
        except Exception as error:
            raise ConfigError(f"the configuration was rejected: {error}") from error
        self._value = value

    @property
    def value(self) -> T:
        return self._value

    def reject(self, reason: str) -> bool:
        self.rejections.append(reason)
        return False

    def close(self) -> None:
        pass
