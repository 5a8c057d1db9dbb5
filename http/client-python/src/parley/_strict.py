"""Checks the arguments of the public calls against their signatures, because most programs run without a type checker.

Python itself accepts a string for a list, or None for a condition, and before 3.13 suggests nothing for a misspelt
option. No message quotes an argument, because it may be a secret.
"""

import difflib
import functools
import inspect
import math
import numbers
import types
import typing
from collections import abc
from collections.abc import Callable
from typing import Any, NamedTuple, TypeVar, cast

T = TypeVar("T", bound=Callable[..., Any])


class _NotGiven:
    def __repr__(self) -> str:
        return "<not given>"


NOT_GIVEN: Any = _NotGiven()
"""The default of a condition or a fence. None cannot serve, because it usually comes from a lookup that has failed."""

# What people call these parameters, if the spelling is too different to be recognised.
_SYNONYMS = {
    "lock": ("term", "fence", "token"),
    "profiles": ("env", "environment"),
    "ttl": ("expire", "expires", "lease"),
    "wait": ("timeout", "blocking"),
    "when": ("compare", "conditions"),
    "then": ("success",),
    "otherwise": ("failure",),
    "zone": ("tz", "tzinfo"),
}


class _Rule(NamedTuple):
    description: str
    accepts: Callable[[Any], bool]


def _is_integer(value: object) -> bool:
    return type(value) is int or (isinstance(value, numbers.Integral) and not isinstance(value, bool))


_ANYTHING = _Rule("anything", lambda _: True)
_RULES: dict[object, _Rule] = {
    type(None): _Rule("None", lambda it: it is None),
    bool: _Rule("True or False", lambda it: isinstance(it, bool)),
    int: _Rule("an integer", _is_integer),
    float: _Rule("a number", lambda it: not math.isnan(it) if isinstance(it, float) else _is_integer(it)),
    abc.Callable: _Rule("a function", callable),
}


def strict(target: T) -> T:
    """Decorates a function, or the constructor and the public methods of a class."""
    if not isinstance(target, type):
        return cast(T, _checked(target, target.__name__, 0))
    for name, member in list(vars(target).items()):
        if inspect.isfunction(member) and (name == "__init__" or not name.startswith("_")):
            setattr(target, name, _checked(member, target.__name__ if name == "__init__" else name, 1))
    return cast(T, target)


def _checked(function: Callable[..., Any], title: str, skipped: int) -> Callable[..., Any]:
    parameters = list(inspect.signature(function).parameters.values())[skipped:]
    rules = {each.name: _rule(each.annotation) for each in parameters}
    positional = [each for each in parameters if each.kind is each.POSITIONAL_OR_KEYWORD]
    rest = next((each for each in parameters if each.kind is each.VAR_POSITIONAL), None)
    named = {each.name: each for each in parameters if each is not rest}

    def check(parameter: inspect.Parameter, value: object) -> None:
        rule = rules[parameter.name]
        if not rule.accepts(value) and value is not parameter.default:
            subject = f"each of {parameter.name}" if parameter is rest else parameter.name
            hint = "; leave it out if you want none" if value is None and parameter.default is NOT_GIVEN else ""
            raise TypeError(f"{title}(): {subject} must be {rule.description}, not {_describe(value)}{hint}")

    @functools.wraps(function)
    def call(*args: Any, **kwargs: Any) -> Any:
        for name, value in kwargs.items():
            if name not in named:
                raise TypeError(f"{title}() has no option {name!r}{_suggest(name, parameters)}")
            check(named[name], value)
        for index, value in enumerate(args[skipped:]):
            if (parameter := positional[index] if index < len(positional) else rest) is None:
                taken = ", ".join(each.name for each in positional)
                raise TypeError(f"{title}({taken}) has got an extra argument{_list_options(parameters)}")
            check(parameter, value)
        return function(*args, **kwargs)

    return call


def _suggest(unknown: str, parameters: list[inspect.Parameter]) -> str:
    by_name = {each.name: each for each in parameters}
    nearest = [name for name in by_name if unknown in _SYNONYMS.get(name, ())]
    nearest += difflib.get_close_matches(unknown.lower(), by_name, 1)
    if not nearest:
        return _list_options(parameters)
    if by_name[nearest[0]].kind is inspect.Parameter.VAR_POSITIONAL:
        return f"; pass the {nearest[0]} as further arguments, without a name"
    return f"; did you mean {nearest[0]!r}?"


def _list_options(parameters: list[inspect.Parameter]) -> str:
    options = [f"{each.name}=" for each in parameters if each.default is not each.empty]
    return f"; its options are {', '.join(options)}" if options else ""


def _rule(annotation: Any) -> _Rule:
    kind, arguments = typing.get_origin(annotation) or annotation, typing.get_args(annotation)
    if kind in _RULES:
        return _RULES[kind]
    if kind in (types.UnionType, typing.Union):
        choices = [_rule(each) for each in arguments]
        description = " or ".join(each.description for each in choices)
        return _Rule(description, lambda it: any(each.accepts(it) for each in choices))
    if kind is abc.Sequence or (kind is tuple and arguments[-1] is ...):
        item = _rule(arguments[0])
        return _Rule(f"a list (each item {item.description})", lambda it: _is_list_of(it, item))
    if kind is tuple:
        parts = [_rule(each) for each in arguments]
        return _Rule(f"({', '.join(each.description for each in parts)})", lambda it: _is_tuple_of(it, parts))
    if kind is abc.Mapping:
        key = _rule(arguments[0])
        return _Rule(f"a dict (each key {key.description})", lambda it: isinstance(it, kind) and _is_list_of(it, key))
    if isinstance(kind, type) and kind is not Any:
        return _Rule(kind.__name__, lambda it: isinstance(it, kind))
    return _ANYTHING


def _is_list_of(value: object, item: _Rule) -> bool:
    if isinstance(value, str | bytes) or not isinstance(value, abc.Iterable):
        return False
    # Checking an iterator would use it up.
    return isinstance(value, abc.Iterator) or all(map(item.accepts, value))


def _is_tuple_of(value: object, parts: list[_Rule]) -> bool:
    if not isinstance(value, tuple | list) or len(value) != len(parts):
        return False
    return all(part.accepts(each) for part, each in zip(parts, value, strict=True))


def _describe(value: object) -> str:
    if isinstance(value, list | tuple) and value:
        kinds = dict.fromkeys("None" if each is None else type(each).__name__ for each in value)
        return f"{type(value).__name__} of {' and '.join(kinds)}"
    if isinstance(value, float) and math.isnan(value):
        return "NaN"
    return "None" if value is None else type(value).__name__
