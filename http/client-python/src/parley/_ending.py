"""Finds out how the process ends, without changing its exit code or what it prints.

`atexit` is told nothing about the ending, and `os._exit`, with which the workers of process pools end, skips it. So
`sys.exit` and `os._exit` are wrapped to see their codes.
"""

import atexit
import contextlib
import dis
import functools
import os
import signal
import sys
import threading
import time
import traceback
from collections.abc import Callable
from dataclasses import dataclass
from types import FrameType
from typing import Any, NoReturn

from . import _fork
from ._sigterm import Sigterm

_STOP_SIGNALS = (signal.SIGTERM, signal.SIGINT)
_ORDERLY_CODES = (None, 0, *(128 + number for number in _STOP_SIGNALS))
_CELERY_RECYCLE_CODE = 155
# How long the reports may delay an ending that would otherwise be immediate.
_REPORT_TIMEOUT = 3.0


@dataclass(frozen=True)
class Ending:
    """An ending that is neither orderly nor a failure is unknown."""

    orderly: bool = False
    failure: BaseException | int | None = None
    """The uncaught exception, or the exit code."""


Reporter = Callable[[Ending, float], None]
"""Gets the ending, and the seconds that its report may take."""


def so_far() -> Ending:
    """What a call of `close` can know. An exception that is under way may yet be caught, so it is no failure."""
    return Ending(orderly=_is_handling_stop())


def _is_handling_stop() -> bool:
    error = sys.exc_info()[1]
    if error and any(isinstance(each, KeyboardInterrupt) for each in (error, error.__context__)):
        return True
    return any(_is_stop_handler(frame) for frame, _ in traceback.walk_stack(sys._getframe()))


def _is_stop_handler(frame: FrameType) -> bool:
    return any(frame.f_code is getattr(signal.getsignal(number), "__code__", None) for number in _STOP_SIGNALS)


def _of_code(code: object) -> Ending:
    if code in _ORDERLY_CODES or (code == _CELERY_RECYCLE_CODE and "billiard" in sys.modules):
        return Ending(orderly=True)
    return Ending(failure=code if isinstance(code, int) else 1)


class _Observer:
    def __init__(self) -> None:
        self._reporters: set[Reporter] = set()
        self._sigterm = Sigterm(lambda: self._report(Ending(orderly=True)))
        self._installed = self._stop_requested = False
        self._requested = Ending()
        self._outermost: FrameType | None = None
        _fork.register(self)

    def install(self) -> None:
        self._sigterm.install()
        if self._installed:
            return
        self._installed = True
        if main := sys._current_frames().get(threading.main_thread().ident or 0):
            self._outermost = list(traceback.walk_stack(main))[-1][0]
        sys.exit = _ObservedExit("sys", "exit", self._before_sys_exit)
        os._exit = _ObservedExit("os", "_exit", self._before_os_exit)
        atexit.register(self._finish)

    def subscribe(self, reporter: Reporter, wanted: bool) -> None:
        """A binding subscribes only while a roll-out may need to know how the process ends."""
        (self._reporters.add if wanted else self._reporters.discard)(reporter)
        # A lock could deadlock with the signal's handler, so this repeats if another thread has interfered.
        armed = None
        while armed != bool(self._reporters):
            armed = bool(self._reporters)
            self._sigterm.arm(armed)

    def at_exit(self) -> Ending:
        frame, trace = self._outermost, getattr(sys, "last_traceback", None)
        has_returned = frame and dis.opname[frame.f_code.co_code[frame.f_lasti]].startswith("RETURN")
        # uWSGI survives the exceptions of an application, and ends the interpreter only to stop or recycle a worker.
        if has_returned or self._stop_requested or _fork.uwsgi:
            return Ending(orderly=True)
        if trace and trace.tb_frame is frame:
            is_stop = any(_is_stop_handler(each) for each, _ in traceback.walk_tb(trace))
            if is_stop or isinstance(sys.last_value, KeyboardInterrupt):
                return Ending(orderly=True)
            return Ending(failure=sys.last_value)
        return self._requested

    def _finish(self) -> None:
        ending = self.at_exit()
        # The frame would keep the program's globals from being finalized, and so its files from being flushed.
        self._outermost = None
        self._report(ending)

    def _before_sys_exit(self, status: object = None) -> None:
        # In another thread, sys.exit ends only that thread.
        if threading.current_thread() is threading.main_thread():
            self._stop_requested |= _is_handling_stop()
            self._requested = _of_code(status)

    def _before_os_exit(self, status: int) -> None:
        self._report(Ending(orderly=True) if self._stop_requested or _is_handling_stop() else _of_code(status))

    def _report(self, ending: Ending) -> None:
        _fork.notice()
        deadline = time.monotonic() + _REPORT_TIMEOUT
        for reporter in list(self._reporters):
            reporter(ending, deadline - time.monotonic())

    def _after_fork(self) -> None:
        self._reporters = set()
        self._stop_requested, self._requested = False, Ending()
        self._sigterm.arm(False)


class _ObservedExit:
    """Unlike a function, and like the built-in that it replaces, this does not become a method in a class."""

    def __init__(self, module: str, name: str, before: Callable[..., None]) -> None:
        end: Callable[..., NoReturn] = getattr(sys.modules[module], name)
        functools.update_wrapper(self, end, updated=())
        self.__module__, self._name, self._before, self._end = module, name, before, end

    def __call__(self, *args: Any, **kwargs: Any) -> NoReturn:
        with contextlib.suppress(BaseException):
            self._before(*args, **kwargs)
        self._end(*args, **kwargs)

    def __reduce__(self) -> str:
        """Pickle, which sends a function to a pool's worker, looks the function up by its module and name."""
        return self._name


observer = _Observer()
