"""Runs a function on the one instance that leads an election."""

import logging
import math
import threading
import time
from collections.abc import Callable

from ._asyncio import this_thread
from ._errors import LockTimeoutError, ParleyError, UnavailableError
from ._failover import Cluster
from ._http import CancelledError
from ._lock import Lock
from ._task import RETRY_DELAY_MAX, RETRY_DELAY_MIN, Task, retry_delay

_log = logging.getLogger("parley")


class Term(Lock):
    """One period of leadership. It fences a write as a lock does."""

    stopping: threading.Event
    """Is set when the function must return, because the term is lost or the singleton is being closed."""

    _ROUTE, _FENCE_PREFIX, _OWNER_FIELDS = "/v1/elections/", "election/", ("candidate", "value")

    def __init__(self, cluster: Cluster, name: str, ttl: float, wait: float, cancelled: Callable[[], bool]) -> None:
        self.stopping = threading.Event()
        super().__init__(cluster, name, ttl, wait, self._wind_down, cancelled)

    def release(self) -> None:
        self.stopping.set()
        super().release()

    def _wind_down(self) -> None:
        """Stops the function after a loss, and renews the lease one more time as soon as a node responds.

        The cluster may have kept the lease through an outage. The function then has one TTL to return, and cannot block
        a successor for longer.
        """
        self.stopping.set()
        while lease := self._lease:
            try:
                self._renew(lease, self.fence, self._cluster.timeout, lambda: self._lease is None)
                return
            except UnavailableError:
                time.sleep(RETRY_DELAY_MIN)
            except (ParleyError, CancelledError):
                return

    def _after_fork(self) -> None:
        super()._after_fork()
        self.stopping = self.lost


class Singleton(Task):
    def __init__(self, cluster: Cluster, name: str, function: Callable[[Term], object], ttl: float) -> None:
        self._name, self._function, self._ttl = name, function, ttl
        self._term: Term | None = None
        self._crashes = 0
        super().__init__(cluster, f"the singleton {name}", ttl)

    def _step(self) -> None:
        term = self._term = self._campaign()
        this_thread.works_under_term = True
        began = time.monotonic()
        try:
            if not self._closed.is_set():
                self._function(term)
            self._crashes = 0
        except BaseException:
            # Also SystemExit, which would end this thread silently while the term is still being renewed.
            _log.exception("%s has failed", self._subject)
            self._crashes = self._crashes + 1 if time.monotonic() - began < RETRY_DELAY_MAX else 1
        self._release()
        self._closed.wait(retry_delay(max(self._crashes - 1, 0)))

    def _campaign(self) -> Term:
        try:
            term = Term(self._cluster, self._name, self._ttl, 0, self._closed.is_set)
        except LockTimeoutError:
            term = None
        self._succeeded()
        return term or Term(self._cluster, self._name, self._ttl, math.inf, self._closed.is_set)

    def _stop(self) -> None:
        super()._stop()
        if self._term:
            self._term.stopping.set()

    def _release(self) -> None:
        if self._term:
            self._term.release()
