"""Refuses a function that the library could not call, or whose body would never run."""

import inspect
from collections.abc import Callable
from typing import ParamSpec, TypeVar

P = ParamSpec("P")
R = TypeVar("R")

_ASYNC = "wrap an async callback in parley.on_loop"
_GENERATOR = "a callback must not yield, because nobody would iterate over it"


def synchronous(function: Callable[P, R], *parameters: str) -> Callable[P, R]:
    """A coroutine that nobody awaits would accept every value, and pass every health check."""
    refuse_generator(function)
    if any(map(inspect.iscoroutinefunction, (function, type(function).__call__))):
        raise TypeError(_ASYNC)
    _check_parameters(function, parameters)

    def call(*args: P.args, **kwargs: P.kwargs) -> R:
        # A lambda or a decorator hides the kind of the function behind it.
        result = function(*args, **kwargs)
        if inspect.iscoroutine(result):
            result.close()
            raise TypeError(_ASYNC)
        if inspect.isgenerator(result) or inspect.isasyncgen(result):
            raise TypeError(_GENERATOR)
        return result

    return call


def refuse_generator(function: Callable[..., object]) -> None:
    for each in (function, type(function).__call__):
        if inspect.isgeneratorfunction(each) or inspect.isasyncgenfunction(each):
            raise TypeError(_GENERATOR)


def _check_parameters(function: Callable[..., object], names: tuple[str, ...]) -> None:
    """Otherwise the mistake would show only when a lock is lost, a roll-out begins or a job is due."""
    try:
        inspect.signature(function, follow_wrapped=False).bind(*names)
    except ValueError:
        pass  # Some built-in functions have no signature.
    except TypeError:
        expected = f"the arguments ({', '.join(names)})" if names else "no arguments"
        raise TypeError(f"the function must take {expected}") from None
