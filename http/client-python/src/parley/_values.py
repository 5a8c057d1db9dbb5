"""The forms in which a program gets its configuration."""

import re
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
        section, parts = root, re.split(r"\.|(?<=[^.])(?=\[\d+\])", name)
        while len(parts) > 1 and isinstance(section.setdefault(parts[0], {}), dict):
            section = section[parts.pop(0)]
        section[".".join(parts)] = value
    return {name: _with_lists(value) for name, value in root.items()}


def _with_lists(section: Any) -> Any:
    """Properties files write a list as `hosts[0]`, `hosts[1]`. Numbers with a gap are the keys of a map."""
    if not isinstance(section, dict) or not section:
        return section
    indexes = [f"[{index}]" for index in range(len(section))]
    if section.keys() == set(indexes):
        return [_with_lists(section[index]) for index in indexes]
    return {re.sub(r"^\[(\d+)\]$", r"\1", name): _with_lists(value) for name, value in section.items()}


def _leaves(tree: Mapping[str, Any], prefix: str) -> Iterator[tuple[str, Any]]:
    for name, value in tree.items():
        if isinstance(value, dict) and value:
            yield from _leaves(value, f"{prefix}{name}.")
        else:
            yield prefix + name, value
