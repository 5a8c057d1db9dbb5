"""Tells objects that the process has forked. The child has none of their threads, and shares their sockets."""

import contextlib
import os
import sys
import threading
import time
import traceback
import weakref
from collections.abc import Callable, Iterator
from pathlib import Path
from typing import Any, Protocol

# A process that runs inside one of these modules is a worker, which its parent replaces.
_WORKER_MODULES = {"gunicorn.workers.base", "billiard.process", "multiprocessing.process"}

uwsgi: Any = sys.modules.get("uwsgi")
"""The module that uWSGI provides to its applications, or None."""

THREADS_STARVE = not getattr(uwsgi, "has_threads", True)
"""Without `enable-threads`, uWSGI keeps the interpreter's lock between requests."""


class _ForkAware(Protocol):
    def _after_fork(self) -> None: ...


# Keeps the order of registration, so that connections are dropped before a binding resumes.
_objects: weakref.WeakKeyDictionary[_ForkAware, None] = weakref.WeakKeyDictionary()
_busy_threads: set[int] = set()
_pid = os.getpid()
# By process id, because an inherited lock may be held by a thread that the child does not have.
_locks: "dict[int, threading.RLock]" = {}


def register(target: _ForkAware) -> None:
    notice()
    _objects[target] = None


def notice() -> None:
    """Must precede each use of inherited state, because a server that forks in C does not run Python's hooks."""
    global _pid  # noqa: PLW0603
    if (pid := os.getpid()) != _pid:
        with _locks.setdefault(pid, threading.RLock()):
            if pid != _pid:
                _busy_threads.clear()
                try:
                    for target in list(_objects):
                        target._after_fork()
                finally:
                    _pid = pid


@contextlib.contextmanager
def postponed() -> Iterator[None]:
    """Makes `os.fork` wait briefly. A child that is forked while a thread holds one of OpenSSL's locks hangs on it."""
    _busy_threads.add(threading.get_ident())
    try:
        yield
    finally:
        _busy_threads.discard(threading.get_ident())


def await_end(thread: threading.Thread) -> None:
    """`join` returns before the thread has run OpenSSL's destructors, which take a lock too."""
    _wait_while(lambda: thread.is_alive() or os.path.exists(f"/proc/self/task/{thread.native_id}"), 10)


def _wait_while(condition: Callable[[], object], seconds: float) -> None:
    deadline = time.monotonic() + seconds
    while condition() and time.monotonic() < deadline:
        time.sleep(0.002)


def must_not_poll() -> bool:
    """Whether this process only loads an application for uWSGI's workers.

    A master ends without telling Python, which looks like a crash. And a thread that is waiting for the interpreter's
    lock during uWSGI's fork makes the worker hang.
    """
    return bool(uwsgi) and (uwsgi.masterpid() == os.getpid() or (THREADS_STARVE and not uwsgi.worker_id()))


def parent_id() -> str:
    """Returns a name that all workers of one parent share, or an empty string if this process is not a worker."""
    main = sys._current_frames().get(threading.main_thread().ident or 0)
    modules = {frame.f_globals.get("__name__") for frame, _ in traceback.walk_stack(main)}
    if not (modules & _WORKER_MODULES or (uwsgi and uwsgi.masterpid() == os.getppid())):
        return ""
    # A restarted container has the same process ids, but other start times.
    started = ""
    with contextlib.suppress(OSError, IndexError):
        started = Path(f"/proc/{os.getppid()}/stat").read_bytes().rpartition(b")")[2].split()[19].decode()
    return f"{os.getppid()}-{started}"


def _hook_into_uwsgi() -> None:
    previous = getattr(uwsgi, "post_fork_hook", None)

    def hook() -> None:
        notice()
        if previous:
            previous()

    uwsgi.post_fork_hook = hook


if hasattr(os, "register_at_fork"):
    os.register_at_fork(before=lambda: _wait_while(lambda: _busy_threads, 0.25), after_in_child=notice)
if uwsgi:
    _hook_into_uwsgi()
