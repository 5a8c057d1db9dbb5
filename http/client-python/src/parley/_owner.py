"""Knows what the current thread or asyncio task holds, so that it does not wait for itself.

A thread-local variable would be wrong for `asyncio.to_thread`, whose threads serve many tasks, each call in a context
of its own. A context variable alone would be wrong too, because a new task inherits it from the task that starts it.
"""

import sys
import threading
import weakref
from contextvars import ContextVar
from typing import Protocol

from ._claim import Claim, in_words
from ._errors import ParleyError
from ._failover import Cluster


class _Held(Protocol):
    _cluster: Cluster
    _claim: Claim

    @property
    def held(self) -> bool: ...


_current: "ContextVar[tuple[weakref.ref[object], Owner]]" = ContextVar("parley.owner")


class Owner:
    def __init__(self) -> None:
        self._locks: list[_Held] = []

    @staticmethod
    def current() -> "Owner":
        known = _current.get(None)
        return known[1] if known and known[0]() is _runner() else Owner().assume()

    def assume(self) -> "Owner":
        """Makes the current thread or task act as this owner."""
        _current.set((weakref.ref(_runner()), self))
        return self

    def add(self, lock: _Held) -> None:
        self._locks = [*(each for each in self._locks if each.held), lock]

    def refuse_deadlock(self, cluster: Cluster, claim: Claim) -> None:
        own = [it._claim for it in self._locks if it._claim.name == claim.name and it._cluster is cluster and it.held]
        if not claim.fits_beside(own):
            holder = "task" if current_task() else "thread"
            error = ParleyError(
                f"this {holder} already holds {claim.name} as {in_words(own[0].kind)}, and would wait for itself"
            )
            error.held_as = None if own[0].kind == claim.kind else own[0].kind
            raise error


def current_task() -> object:
    # asyncio is slow to import, and a program that has not imported it has no task.
    try:
        return sys.modules["asyncio"].current_task()
    except (KeyError, AttributeError, RuntimeError):
        return None


def _runner() -> object:
    return current_task() or threading.current_thread()
