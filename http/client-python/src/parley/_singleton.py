"""Runs a function on the one instance that leads an election."""

import contextlib
import logging
import math
import threading
import time
from collections.abc import Callable

from . import _fork
from ._asyncio import this_thread
from ._callbacks import synchronous
from ._claim import Claim
from ._errors import LockTimeoutError, ParleyError, UnavailableError
from ._failover import Cluster
from ._http import CancelledError
from ._lock import Lock
from ._owner import Owner
from ._stop_callbacks import StopCallbacks
from ._strict import strict
from ._task import RETRY_DELAY_MAX, RETRY_DELAY_MIN, Task, retry_delay

_log = logging.getLogger("parley")

_MARK_TIMEOUT = 2.0


@strict
class Term(Lock):
    """One period of leadership. It fences a write as a lock does."""

    stopping: threading.Event
    """Is set when the work must stop, because the term is lost or is about to end."""

    def __init__(self, cluster: Cluster, claim: Claim, wait: float, cancelled: Callable[[], bool]) -> None:
        self.stopping = threading.Event()
        self._stop_callbacks = StopCallbacks(claim.name, self.stopping, claim.ttl)
        super().__init__(cluster, claim, wait, self._wind_down, cancelled)

    def on_stop(self, callback: Callable[[], object]) -> None:
        """Registers what stops the work. The callbacks run once `stopping` is set, the last one first.

        The instance resigns only after they have returned, or after one TTL. A late callback runs at once.
        """
        _fork.notice()
        self._stop_callbacks.add(synchronous(callback))

    def release(self) -> None:
        """Runs the stop callbacks and resigns. The instance campaigns again once its function has returned."""
        _fork.notice()
        self.stopping.set()
        if self._lease:
            self._stop_callbacks.finish()
        super().release()

    def _mark_returned(self) -> None:
        """The mark only informs operators, and older clusters refuse it."""
        with contextlib.suppress(ParleyError, CancelledError):
            target = f"{self._claim.path}/holders/{self.token}/returned"
            self._cluster.send("PUT", target, timeout=_MARK_TIMEOUT, cancelled=self.stopping.is_set)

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
        self._stop_callbacks = StopCallbacks(self.name, self.stopping, self._ttl)


class Candidate(Task):
    """Campaigns for an election again and again, and works during each of its terms."""

    def __init__(self, cluster: Cluster, claim: Claim) -> None:
        self._election, self._name = claim, claim.name
        self._term: Term | None = None
        self._crashes = 0
        super().__init__(cluster, f"the singleton {claim.name}", claim.ttl)

    def _lead(self, term: Term) -> None:
        """The term ends when this returns or raises."""
        raise NotImplementedError

    def _step(self) -> None:
        term = self._term = self._campaign()
        this_thread.works_under_term = True
        Owner.current().add(term)
        began = time.monotonic()
        try:
            if not self._closed.is_set():
                self._lead(term)
            self._crashes = 0
        except BaseException:
            # Also SystemExit, which would end this thread silently while the term is still being renewed.
            _log.exception("%s has failed", self._subject)
            self._crashes = self._crashes + 1 if time.monotonic() - began < RETRY_DELAY_MAX else 1
        term.stopping.set()
        if term.held:
            term.release()
        # The lease of a lost term expires by itself. The next term must not begin while this one's work may be running.
        term._stop_callbacks.wait()
        term.release()
        self._closed.wait(retry_delay(max(self._crashes - 1, 0)))

    def _campaign(self) -> Term:
        try:
            term = Term(self._cluster, self._election, 0, self._closed.is_set)
        except LockTimeoutError:
            term = None
        self._succeeded()
        return term or Term(self._cluster, self._election, math.inf, self._closed.is_set)

    def _stop(self) -> None:
        super()._stop()
        if self._term:
            self._term.stopping.set()

    def _is_calling(self) -> bool:
        return super()._is_calling() or (self._term is not None and self._term._stop_callbacks.is_calling())

    def _release(self) -> None:
        if self._term:
            self._term.release()


class Singleton(Candidate):
    def __init__(self, cluster: Cluster, claim: Claim, function: Callable[[Term], object]) -> None:
        self._function, self._has_logged_return = function, False
        super().__init__(cluster, claim)

    def _lead(self, term: Term) -> None:
        self._function(term)
        if term.held and not term.stopping.is_set():
            if not self._has_logged_return:
                self._has_logged_return = True
                remedy = "call term.on_stop to stop its work when the term ends, or term.release to resign"
                _log.warning("the function of %s has returned, and keeps its term; %s", self._subject, remedy)
            term._mark_returned()
            term.stopping.wait()
