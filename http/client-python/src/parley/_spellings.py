"""Gives a typed field the value of the stronger layer, if one layer writes `max-size` and another `maxSize`.

The two names are one field of a class, but two keys of a map. A validator is opaque, so its result decides: a section
that comes out with a single member for all spellings is typed. The validator then runs again, with the stronger
layer's value under every spelling.
"""

import copy
import re
from collections.abc import Callable, Iterable, Mapping, Sequence
from typing import Any, TypeVar

T = TypeVar("T")
_Path = tuple[str, ...]

# Stands in for a result in which every section is typed.
_ALL_TYPED = object()


def has_rival_spellings(names: Iterable[str]) -> bool:
    paths = {path for name in names for path in _with_sections(name)}
    return len({tuple(map(_fold, path)) for path in paths}) < len(paths)


def rank_names(explanation: Mapping[str, Any], application: str, profiles: Sequence[str]) -> dict[str, int]:
    """Returns the position of each name's layer, weakest first, from a response in the form `explain`."""
    active = ("_base", *(profiles or ["default"]))
    layers = [[owner, profile] for profile in active for owner in ("application", application)]
    return {value["name"]: layers.index(value["path"].split("/")[:2]) for value in explanation["values"]}


def validate_by_rank(validate: Callable[[dict[str, Any]], T], tree: dict[str, Any], ranks: Mapping[str, int]) -> T:
    if not ranks:
        return validate(tree)
    strongest = {path: ranks[name] for name in sorted(ranks, key=ranks.__getitem__) for path in _with_sections(name)}
    try:
        result = validate(copy.deepcopy(tree))
    except Exception:
        # The weaker layer's value may be a placeholder that is invalid on its own.
        result = validate(_merge([((), tree)], _ALL_TYPED, strongest))
    return validate(_merge([((), tree)], result, strongest))


def _merge(rivals: list[tuple[_Path, Any]], result: object, ranks: Mapping[_Path, int]) -> Any:
    """Merges the values under the spellings of one name. Within one layer, the first of them wins."""
    _, winner = max(rivals, key=lambda rival: ranks.get(rival[0], 0))
    if not isinstance(winner, dict):
        return copy.deepcopy(winner)
    by_key: dict[str, list[tuple[_Path, Any]]] = {}
    for path, section in rivals:
        for key, value in section.items() if isinstance(section, dict) else ():
            by_key.setdefault(key, []).append((path + _split(key), value))
    members = _members(result)
    spellings, fields = _group(by_key), _group(members)
    merged = {}
    for key, own in by_key.items():
        matches = [_ALL_TYPED] if result is _ALL_TYPED else [members[name] for name in fields.get(_fold(key), [])]
        if len(matches) == 1:
            others = [rival for other in spellings[_fold(key)] if other != key for rival in by_key[other]]
            merged[key] = _merge(own + others, matches[0], ranks)
        else:
            merged[key] = _merge(own, members.get(key), ranks)
    return merged


def _members(result: object) -> dict[str, object]:
    if isinstance(result, Mapping):
        return {str(key): value for key, value in result.items()}
    kind = type(result)
    names = [*getattr(result, "__dict__", ()), *getattr(kind, "__slots__", ()), *getattr(kind, "_fields", ())]
    return {name: getattr(result, name, None) for name in names if not name.startswith("__")}


def _group(keys: Iterable[str]) -> dict[str, list[str]]:
    groups: dict[str, list[str]] = {}
    for key in keys:
        groups.setdefault(_fold(key), []).append(key)
    return groups


def _fold(key: str) -> str:
    return key.replace("-", "").replace("_", "").lower()


def _split(name: str) -> _Path:
    return tuple(re.findall(r"[^.\[\]]+", name))


def _with_sections(name: str) -> list[_Path]:
    path = _split(name)
    return [path[: end + 1] for end in range(len(path))]
