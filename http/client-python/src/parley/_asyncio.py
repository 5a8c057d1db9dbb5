"""Lets a coroutine function serve as a callback."""

import inspect
import threading
from collections.abc import Callable, Coroutine
from typing import Any, ParamSpec, TypeVar

P = ParamSpec("P")
R = TypeVar("R")


def on_loop(function: Callable[P, Coroutine[Any, Any, R]], timeout: float = 60.0) -> Callable[P, R]:
    """Returns a callback that runs the coroutine function on the current event loop, and waits for its result."""
    import asyncio  # Slow to import, and most programs do not need it.

    loop, loop_thread = asyncio.get_running_loop(), threading.current_thread()

    def call(*args: P.args, **kwargs: P.kwargs) -> R:
        if threading.current_thread() is loop_thread:
            raise RuntimeError("this call would block the event loop; use asyncio.to_thread")
        future = asyncio.run_coroutine_threadsafe(function(*args, **kwargs), loop)
        try:
            return future.result(timeout)
        finally:
            future.cancel()

    return call


def synchronous(function: Callable[P, R]) -> Callable[P, R]:
    """A coroutine that nobody awaits would accept every value, and pass every health check."""
    if not callable(function):
        raise TypeError(f"a callback must be a function, not {type(function).__name__}")
    if inspect.iscoroutinefunction(function):
        raise TypeError("wrap an async callback in parley.on_loop")

    def call(*args: P.args, **kwargs: P.kwargs) -> R:
        result = function(*args, **kwargs)
        if inspect.iscoroutine(result):
            result.close()
            raise TypeError("wrap an async callback in parley.on_loop")
        return result

    return call
