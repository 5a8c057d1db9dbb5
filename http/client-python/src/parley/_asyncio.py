"""Lets a coroutine function serve as a callback."""

import inspect
import threading
from collections.abc import Callable, Coroutine
from typing import Any, ParamSpec, TypeVar

P = ParamSpec("P")
R = TypeVar("R")

_LOOP_CHECK_INTERVAL = 1.0


class _Default(float):
    """Tells the default timeout from an equal one that the program has set."""


_CALLBACK_TIMEOUT = _Default(60)


class _ThreadState(threading.local):
    works_under_term = False


this_thread = _ThreadState()


def on_loop(function: Callable[P, Coroutine[Any, Any, R]], timeout: float = _CALLBACK_TIMEOUT) -> Callable[P, R]:
    """Returns a callback that runs the coroutine function on the current event loop, and waits for its result.

    The coroutine is cancelled after `timeout` seconds. The default does not apply to a singleton or a job.
    """
    import asyncio  # Slow to import, and most programs do not need it.

    loop, loop_thread = asyncio.get_running_loop(), threading.current_thread()

    def run_to_end(work: Coroutine[Any, Any, R]) -> R:
        """Also waits for the clean-up after a timeout, because the term must outlast the coroutine."""
        limited = asyncio.wait_for(work, None if timeout is _CALLBACK_TIMEOUT else timeout)
        future, ended = asyncio.run_coroutine_threadsafe(limited, loop), threading.Event()
        future.add_done_callback(lambda _: ended.set())
        while not ended.wait(_LOOP_CHECK_INTERVAL):
            if loop.is_closed():
                raise RuntimeError("the event loop has been closed")
        return future.result()

    def call(*args: P.args, **kwargs: P.kwargs) -> R:
        if threading.current_thread() is loop_thread:
            raise RuntimeError("this call would block the event loop; use asyncio.to_thread")
        if this_thread.works_under_term:
            return run_to_end(function(*args, **kwargs))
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
