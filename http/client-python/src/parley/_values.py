"""The forms in which a program gets its configuration."""

from collections.abc import Iterator, Mapping
from typing import Any


class Values(Mapping[str, Any]):
    """A configuration by dotted names, such as `db.pool`. Its repr shows no values, because some are secrets."""

    def __init__(self, values: Mapping[str, Any]) -> None:
        self._values = values

    def __getitem__(self, name: str) -> Any:
        return self._values[name]

    def __iter__(self) -> Iterator[str]:
        return iter(self._values)

    def __len__(self) -> int:
        return len(self._values)

    def __repr__(self) -> str:
        return f"<Values {', '.join(self)}>"


def split_dots(tree: Mapping[str, Any]) -> dict[str, Any]:
    """Makes `db.pool` a member of `db`. A name that continues below a value keeps its remaining dots."""
    root: dict[str, Any] = {}
    for name, value in sorted(_leaves(tree, ""), key=lambda leaf: leaf[0]):
        section, parts = root, name.split(".")
        while len(parts) > 1 and isinstance(section.setdefault(parts[0], {}), dict):
            section = section[parts.pop(0)]
        section[".".join(parts)] = value
    return root


def _leaves(tree: Mapping[str, Any], prefix: str) -> Iterator[tuple[str, Any]]:
    for name, value in tree.items():
        if isinstance(value, dict) and value:
            yield from _leaves(value, f"{prefix}{name}.")
        else:
            yield prefix + name, value
