"""The forms in which a program gets its configuration."""

import re
from collections.abc import Callable, Iterator, Mapping
from typing import Any

from ._callbacks import synchronous
from ._spellings import validate_by_rank
from ._strict import strict

_BEFORE_INDEX = r"(?<=[^.])(?=\[\d+\])"


@strict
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


def converter(
    validate: Callable[[dict[str, Any]], Any] | None, keep_dots: bool
) -> Callable[[dict[str, Any], Mapping[str, int]], Any]:
    """Returns the function that turns a node's values, and the ranks of their layers, into a binding's value."""
    if validate is None:
        return lambda values, _: Values(values)
    checked = synchronous(validate, "values")
    return lambda tree, ranks: validate_by_rank(checked, split_dots(tree, keep_dots), ranks)


def flatten(tree: Mapping[str, Any]) -> dict[str, Any]:
    return {".".join(keys): value for keys, value in _leaves(tree)}


def split_dots(tree: Mapping[str, Any], keep_dots: bool = False) -> dict[str, Any]:
    """Makes `db.pool` a member of `db`. A name that continues below a value keeps its remaining dots.

    With `keep_dots`, only the top-level names are split, which is where a properties file has its dots.
    """
    root: dict[str, Any] = {}
    places: dict[tuple[str, ...], int] = {}
    # Sorting puts a name before the longer names that could conflict with it.
    for place, (keys, value) in sorted(enumerate(_leaves(tree)), key=lambda leaf: ".".join(leaf[1][0])):
        levels = [*keys[0].split("."), *keys[1:]] if keep_dots else ".".join(keys).split(".")
        section, parts = root, [part for level in levels for part in re.split(_BEFORE_INDEX, level)]
        path: list[str] = []
        while len(parts) > 1 and isinstance(section.setdefault(parts[0], {}), dict):
            path.append(parts.pop(0))
            section = section[path[-1]]
        path.append(".".join(parts))
        section[path[-1]] = value
        for depth in range(1, len(path) + 1):
            places[tuple(path[:depth])] = min(place, places.get(tuple(path[:depth]), place))
    return {name: _with_lists(value) for name, value in _in_order(root, places).items()}


def _in_order(section: Any, places: Mapping[tuple[str, ...], int], *path: str) -> Any:
    """Restores the order in which the node has sent the values."""
    if not isinstance(section, dict):
        return section
    keys = sorted(section, key=lambda key: places[(*path, key)])
    return {key: _in_order(section[key], places, *path, key) for key in keys}


def _with_lists(section: Any) -> Any:
    """Properties files write a list as `hosts[0]`, `hosts[1]`. Numbers with a gap are the keys of a map."""
    if not isinstance(section, dict) or not section:
        return section
    indexes = [f"[{index}]" for index in range(len(section))]
    if section.keys() == set(indexes):
        return [_with_lists(section[index]) for index in indexes]
    return {re.sub(r"^\[(\d+)\]$", r"\1", name): _with_lists(value) for name, value in section.items()}


def _leaves(tree: Mapping[str, Any], *section: str) -> Iterator[tuple[tuple[str, ...], Any]]:
    for name, value in tree.items():
        if isinstance(value, dict) and value:
            yield from _leaves(value, *section, name)
        else:
            yield (*section, name), value
