"""Tells objects that the process has forked. The child has none of their threads, and shares their sockets."""

import os
import weakref
from typing import Protocol


class _ForkAware(Protocol):
    def _after_fork(self) -> None: ...


# Keeps the order of registration, so that connections are dropped before a binding resumes.
_objects: weakref.WeakKeyDictionary[_ForkAware, None] = weakref.WeakKeyDictionary()


def register(target: _ForkAware) -> None:
    _objects[target] = None


def _notify() -> None:
    for target in list(_objects):
        target._after_fork()


if hasattr(os, "register_at_fork"):
    os.register_at_fork(after_in_child=_notify)
