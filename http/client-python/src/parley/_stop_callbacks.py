"""Runs what stops the work of a term. It has a thread of its own, because the singleton's function may be blocked."""

import logging
import threading
import time
from collections.abc import Callable

from ._asyncio import this_thread
from ._owner import current_task

_log = logging.getLogger("parley")


class StopCallbacks:
    def __init__(self, name: str, stopping: threading.Event, grace: float) -> None:
        self._name, self._stopping, self._grace = name, stopping, grace
        self._changed = threading.Condition()
        self._pending: list[Callable[[], object]] = []
        self._thread: threading.Thread | None = None
        self._deadline: float | None = None

    def add(self, callback: Callable[[], object]) -> None:
        with self._changed:
            # The thread of an event loop cannot run a callback that waits for that loop.
            if not self._stopping.is_set() or current_task():
                self._pending.append(callback)
                if self._thread is None:
                    self._thread = threading.Thread(target=self._run, name=f"parley-stop-{self._name}", daemon=True)
                    self._thread.start()
                return
        self._call(callback)

    def finish(self) -> None:
        """Returns when all callbacks have run, or their grace is over. `stopping` must be set."""
        if self.is_calling():
            while callback := self._take():
                self._call(callback)
        elif not self.wait(self._start_grace() - time.monotonic()):
            _log.warning("the stop callbacks of %s have not returned after %.0f s", self._name, self._grace)

    def is_calling(self) -> bool:
        return self._thread is threading.current_thread()

    def wait(self, timeout: float | None = None) -> bool:
        with self._changed:
            return self._changed.wait_for(lambda: self._thread is None, timeout)

    def _start_grace(self) -> float:
        with self._changed:
            self._deadline = self._deadline or time.monotonic() + self._grace
            return self._deadline

    def _run(self) -> None:
        this_thread.works_under_term = True
        self._stopping.wait()
        self._start_grace()
        while True:
            with self._changed:
                if (callback := self._take()) is None:
                    self._thread = None
                    self._changed.notify_all()
                    return
            self._call(callback)

    def _take(self) -> Callable[[], object] | None:
        with self._changed:
            return self._pending.pop() if self._pending else None

    def _call(self, callback: Callable[[], object]) -> None:
        try:
            callback()
        except KeyboardInterrupt:
            raise
        except BaseException:
            # Also SystemExit, which would end the thread before the other callbacks have run.
            _log.exception("a stop callback of %s has failed", self._name)
