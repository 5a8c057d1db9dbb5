"""Connects the library's threads with an event loop."""

import contextlib
import inspect
import threading
from collections.abc import AsyncIterator, Callable, Coroutine
from concurrent.futures import Future
from typing import Any, ParamSpec, TypeVar

from ._callbacks import refuse_generator
from ._lock import Lock
from ._owner import Owner
from ._strict import strict

P = ParamSpec("P")
R = TypeVar("R")

_LOOP_CHECK_INTERVAL = 1.0


class _Default(float):
    """Tells the default timeout from an equal one that the program has set."""


_CALLBACK_TIMEOUT = _Default(60)


class _ThreadState(threading.local):
    works_under_term = False


this_thread = _ThreadState()


@strict
def on_loop(function: Callable[P, Coroutine[Any, Any, R]], timeout: float | None = _CALLBACK_TIMEOUT) -> Callable[P, R]:
    """Returns a callback that runs the coroutine function on the current event loop, and waits for its result.

    The coroutine is cancelled after `timeout` seconds. The default does not apply to a singleton or a job.
    """
    import asyncio  # Slow to import, and most programs do not need it.

    refuse_generator(function)
    loop, loop_thread = asyncio.get_running_loop(), threading.current_thread()
    is_endless = timeout is None or timeout > threading.TIMEOUT_MAX

    def run_to_end(work: Coroutine[Any, Any, R]) -> R:
        """Also waits for the clean-up after a timeout, because the term must outlast the coroutine."""
        limited = asyncio.wait_for(work, None if is_endless or timeout is _CALLBACK_TIMEOUT else timeout)
        future, ended = asyncio.run_coroutine_threadsafe(limited, loop), threading.Event()
        future.add_done_callback(lambda _: ended.set())
        while not ended.wait(_LOOP_CHECK_INTERVAL):
            if loop.is_closed():
                raise RuntimeError("the event loop has been closed")
        return future.result()

    def call(*args: P.args, **kwargs: P.kwargs) -> R:
        if threading.current_thread() is loop_thread:
            raise RuntimeError("this call would block the event loop; use asyncio.to_thread")
        work = _on_behalf_of(Owner.current(), function(*args, **kwargs))
        if this_thread.works_under_term or is_endless:
            return run_to_end(work)
        future = asyncio.run_coroutine_threadsafe(work, loop)
        try:
            return future.result(timeout)
        finally:
            future.cancel()

    # The calls that take a callback check its parameters.
    with contextlib.suppress(ValueError):
        vars(call)["__signature__"] = inspect.signature(function, follow_wrapped=False)
    return call


async def _on_behalf_of(owner: Owner, work: Coroutine[Any, Any, R]) -> R:
    owner.assume()
    return await work


@contextlib.asynccontextmanager
async def holding(check: Callable[[], None], acquire: Callable[[Callable[[], bool]], Lock]) -> AsyncIterator[Lock]:
    """`check` runs in the task. `acquire` blocks, and gets a function that says whether the task has been cancelled."""
    import asyncio

    check()
    abandoned = threading.Event()
    grant = _on_new_thread(lambda: acquire(abandoned.is_set))
    try:
        lock = await asyncio.wrap_future(grant)
    except asyncio.CancelledError:
        abandoned.set()
        _on_new_thread(lambda: grant.result().release())
        raise
    Owner.current().add(lock)
    try:
        yield lock
    finally:
        await asyncio.wrap_future(_on_new_thread(lock.release))


def _on_new_thread(function: Callable[[], R]) -> Future[R]:
    """In the loop's executor, the waiters could occupy all threads, so that the holder could never release the lock."""
    future: Future[R] = Future()
    future.set_running_or_notify_cancel()

    def run() -> None:
        try:
            future.set_result(function())
        except BaseException as error:
            future.set_exception(error)

    threading.Thread(target=run, name="parley-asyncio", daemon=True).start()
    return future
