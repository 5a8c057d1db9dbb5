"""Background work that is retried until it is closed."""

import atexit
import contextlib
import logging
import threading
from concurrent import futures

from . import _fork
from ._errors import UnavailableError
from ._failover import Cluster
from ._http import CancelledError
from ._strict import strict

_log = logging.getLogger("parley")

RETRY_DELAY_MIN = 1.0
RETRY_DELAY_MAX = 30.0
_START_TIMEOUT = 5.0


@strict
class Task:
    """A singleton, a periodic job, a registration or a list of instances. It runs on a thread until it is closed."""

    def __init__(self, cluster: Cluster, subject: str, close_timeout: float) -> None:
        """Raises a refusal of the first request, which usually means that the program is set up wrongly."""
        self._cluster, self._subject, self._close_timeout = cluster, subject, close_timeout
        self._closed = threading.Event()
        self._started: futures.Future[None] = futures.Future()
        self._failures = 0
        self._thread: threading.Thread | None = None
        _fork.register(self)
        atexit.register(self.close)
        try:
            self._spawn()
            self._await_start()
        except BaseException:
            self.close()
            raise

    def close(self) -> None:
        """Ends the work. Waits until it has ended, unless the caller is the task's own callback."""
        _fork.notice()
        self._stop()
        if self._is_calling():
            # A function that closes its own task and then goes on must not keep its term either.
            threading.Thread(target=self.close, name=f"parley: closing {self._subject}", daemon=True).start()
            return
        if thread := self._thread:
            thread.join(self._close_timeout)
            self._thread = None
            if thread.is_alive():
                _log.warning("%s has not stopped after %.0f s", self._subject, self._close_timeout)
                self._release()
        atexit.unregister(self.close)

    def __enter__(self) -> "Task":
        return self

    def __exit__(self, *_: object) -> None:
        self.close()

    def _step(self) -> None:
        """Is called again whenever it returns or raises. It calls `_succeeded` once a node has served it."""
        raise NotImplementedError

    def _is_calling(self) -> bool:
        """Whether the end of the task waits for the current thread."""
        return self._thread is threading.current_thread()

    def _release(self) -> None:
        """Gives up what the task holds in the cluster."""

    def _stop(self) -> None:
        self._closed.set()

    def _after_fork(self) -> None:
        self._thread, self._closed, self._started = None, threading.Event(), futures.Future()
        self._closed.set()

    def _spawn(self) -> None:
        self._thread = threading.Thread(target=self._run, name=f"parley: {self._subject}", daemon=True)
        self._thread.start()

    def _await_start(self) -> None:
        futures.wait([self._started], min(_START_TIMEOUT, self._cluster.timeout))
        if self._settle_start():
            _log.warning("%s is still waiting for a node", self._subject)
        self._started.result()

    def _settle_start(self, error: BaseException | None = None) -> bool:
        """Returns False if the outcome of the start was decided before."""
        with contextlib.suppress(futures.InvalidStateError):
            if error:
                self._started.set_exception(error)
            else:
                self._started.set_result(None)
            return True
        return False

    def _succeeded(self) -> None:
        self._failures = 0
        self._settle_start()

    def _run(self) -> None:
        while not self._closed.is_set():
            try:
                self._step()
            except CancelledError:
                pass
            except Exception as error:
                is_outage = isinstance(error, UnavailableError)
                if self._settle_start(None if is_outage else error) and not is_outage:
                    break
                if not self._failures:
                    _log.warning("%s will try again: %s", self._subject, error)
                self._closed.wait(retry_delay(0 if is_outage else self._failures))
                self._failures += 1
        self._release()
        atexit.unregister(self.close)


def retry_delay(earlier_failures: int) -> float:
    return min(RETRY_DELAY_MIN * (1 << min(earlier_failures, 5)), RETRY_DELAY_MAX)
