"""Reports a SIGTERM that the program does not handle, and then lets the signal end the process.

Python runs a handler only when the main thread returns from native code, whereas the default action is immediate. The
handler is therefore armed only during roll-outs. These begin on another thread, where `signal.signal` is not allowed,
so the handler is registered once, and the interpreter's C API switches between it and the default action.
"""

import _signal  # type: ignore[import-not-found]
import contextlib
import os
import signal
import threading
from collections.abc import Callable


class _Handler(int):
    """Equals SIG_DFL, so `signal.signal` and `signal.getsignal` return SIG_DFL in its place.

    Programs decide by the previous handler whether to install their own, and whether theirs must end the process.
    """

    report: Callable[[], None]

    def __call__(self, *_: object) -> None:
        signal.signal(signal.SIGTERM, signal.SIG_DFL)
        try:
            self.report()
        finally:
            os.kill(os.getpid(), signal.SIGTERM)


class Sigterm:
    def __init__(self, report: Callable[[], None]) -> None:
        self._handler = _Handler(signal.SIG_DFL)
        self._handler.report = report
        self._native_handler: int | None = None

    def install(self) -> None:
        # The first process of a container ignores a signal that it does not handle.
        if os.name != "posix" or os.getpid() == 1 or threading.current_thread() is not threading.main_thread():
            return
        # Some interpreters lack the C API, and a subinterpreter has no signals.
        with contextlib.suppress(ImportError, AttributeError, ValueError):
            from ctypes import PYFUNCTYPE, c_int, c_void_p, pythonapi

            self._get = PYFUNCTYPE(c_void_p, c_int)(("PyOS_getsig", pythonapi))
            self._set = PYFUNCTYPE(c_void_p, c_int, c_void_p)(("PyOS_setsig", pythonapi))
            if self._get(signal.SIGTERM) is None:
                _signal.signal(signal.SIGTERM, self._handler)
                self._native_handler = self._set(signal.SIGTERM, None)

    def arm(self, armed: bool) -> None:
        if self._is_ours() and self._get(signal.SIGTERM) in (None, self._native_handler):
            self._set(signal.SIGTERM, self._native_handler if armed else None)
            # The main thread may have installed the program's handler in the meantime.
            if not self._is_ours():
                handler = signal.getsignal(signal.SIGTERM)
                self._set(signal.SIGTERM, self._native_handler if callable(handler) else handler)

    def _is_ours(self) -> bool:
        return _signal.getsignal(signal.SIGTERM) is self._handler
