"""Locks. Their time counts from when the last successful renewal was sent, so it never ends later than the lease."""

import contextlib
import json
import logging
import threading
import time
import uuid
from collections.abc import Callable

from . import _fork
from ._errors import ConflictError, LockTimeoutError, ParleyError, UnavailableError
from ._failover import Cluster
from ._http import CancelledError, Reply

_log = logging.getLogger("parley")

LEASE_ENDED = ("no-such-lease", "lease-not-found", "fenced")
# The last tenth of the TTL lets the holder stop its work before a successor can start.
_SAFE_SHARE = 0.9
_RETRY_DELAY = 0.2
_WAIT_MAX = 300
_GRANT_GRACE = 2.0


class Lock:
    """A held lock, which is renewed in the background. Get one from `Client.lock`."""

    name: str
    token: int
    """The fencing token, which is greater than that of every earlier holder."""
    lost: threading.Event
    """Is set when the lock is lost, but not when it is released."""

    # An election follows the same protocol under other names.
    _ROUTE, _FENCE_PREFIX = "/v1/locks/", ""
    _OWNER_FIELDS: tuple[str, ...] = ("owner",)

    def __init__(
        self,
        cluster: Cluster,
        name: str,
        ttl: float,
        wait: float,
        on_lost: Callable[[], object],
        cancelled: Callable[[], bool] = lambda: False,
    ) -> None:
        """`cancelled` ends the wait, but not the renewals of a lock that has been granted."""
        self.name, self.lost = name, threading.Event()
        self._cluster, self._ttl, self._on_lost = cluster, ttl, on_lost
        self._lease: str | None = None
        self._safe_until = 0.0
        self._ended = threading.Event()
        self._inherited = False
        try:
            self._acquire(time.monotonic() + wait, cancelled)
        except BaseException:
            # An abandoned place in the queue would get the lock, and block the others until its lease expires.
            self.release()
            raise
        _fork.register(self)
        # A renewal can hang in the resolver, which has no timeout, so another thread watches the clock.
        for task in (self._keep_renewing, self._await_loss):
            threading.Thread(target=task, name=f"parley-lock-{name}", daemon=True).start()

    @property
    def held(self) -> bool:
        """Whether the lease is certain not to have expired, and no node has said that the lock is lost."""
        _fork.notice()
        return not self._ended.is_set() and time.monotonic() < self._safe_until

    @property
    def fence(self) -> str:
        """The value of the header Parley-Fence."""
        _fork.notice()
        if self._inherited:
            raise ConflictError(f"the lock {self.name} belongs to the parent process")
        return f"{self._FENCE_PREFIX}{self.name}:{self.token}"

    def release(self) -> None:
        """If no node can be reached, the lock is released when its TTL ends."""
        _fork.notice()
        self._lease, lease = None, self._lease
        self._ended.set()
        if lease is not None:
            revoke_lease(self._cluster, lease)

    def __enter__(self) -> "Lock":
        return self

    def __exit__(self, *_: object) -> None:
        self.release()

    def _after_fork(self) -> None:
        self._lease, self._inherited = None, True
        self._ended, self.lost = threading.Event(), threading.Event()
        self._ended.set()
        self.lost.set()

    def _acquire(self, deadline: float, cancelled: Callable[[], bool]) -> None:
        """Waits in rounds. The lease holds the place in the queue between them, on any node."""
        has_queued = False
        while not cancelled():
            try:
                reply = self._ask(min(max(deadline - time.monotonic(), 0), _WAIT_MAX), cancelled)
                grant, has_queued = reply.json(), True
                self._lease = grant["lease"]
                if reply.status != 202:
                    self.token = grant["token"]
                    # The grant may have been made long before its response arrived.
                    self._renew(grant["lease"], self.fence, self._cluster.timeout, cancelled)
                    return
            except ParleyError as error:
                is_over = time.monotonic() >= deadline
                if error.type == "lock-held" and is_over:
                    raise LockTimeoutError(f"the lock {self.name} is held by another client") from None
                if is_over or not (
                    error.type in (*LEASE_ENDED, "lock-held") or (has_queued and isinstance(error, UnavailableError))
                ):
                    raise
                if not isinstance(error, UnavailableError):
                    self._lease = None
                time.sleep(_RETRY_DELAY)
        raise CancelledError

    def _ask(self, wait: float, cancelled: Callable[[], bool]) -> Reply:
        claim = dict.fromkeys(self._OWNER_FIELDS, self._cluster.name)
        if self._lease is None:
            hold, headers = 0, {"Idempotency-Key": uuid.uuid4().hex}
            cancelled = after_grace(cancelled)
            claim |= {"ttl": f"{round(self._ttl * 1000)}ms", "wait": f"{int(wait * 1000)}ms"}
        else:
            self._renew(self._lease, "", min(self._cluster.timeout, wait + 4), cancelled)
            hold, headers = max(1, min(int(self._ttl / 4), 10)), {}
            # A request without any wait would not give up the place.
            claim |= {"lease": self._lease, "wait": f"{max(int(wait * 1000), 1)}ms"}
        headers |= {"Content-Type": "application/json", "Prefer": f"respond-async, wait={hold}"}
        # A round ends soon after its node goes silent, so that the next one renews the lease in time.
        timeout = 2 if hold else None
        target, body = self._ROUTE + self.name, json.dumps(claim).encode()
        return self._cluster.send("POST", target, headers, body, hold=hold, timeout=timeout, cancelled=cancelled)

    def _renew(self, lease: str, fence: str, timeout: float, cancelled: Callable[[], bool]) -> None:
        sent_at = renew_lease(self._cluster, lease, self._ttl, fence, timeout, cancelled)
        self._safe_until = sent_at + self._ttl * _SAFE_SHARE

    def _keep_renewing(self) -> None:
        pause = interval = self._ttl / 6
        while not self._ended.wait(pause) and self.held and (lease := self._lease):
            try:
                self._renew(lease, self.fence, self._safe_until - time.monotonic(), self._ended.is_set)
                pause = interval
            except CancelledError:
                return
            except ParleyError as error:
                if error.type in LEASE_ENDED:
                    self._ended.set()
                # Other refusals are retried, because the access file may be about to be replaced.
                pause = _RETRY_DELAY

    def _await_loss(self) -> None:
        while self.held:
            self._ended.wait(self._safe_until - time.monotonic())
        self._ended.set()
        if self._lease is not None:
            self.lost.set()
            _log.warning("lost the lock %s", self._FENCE_PREFIX + self.name)
            self._on_lost()


def after_grace(cancelled: Callable[[], bool]) -> Callable[[], bool]:
    """Delays the cancellation of a request that creates a lease, because only its response names what to revoke."""
    until = time.monotonic() + _GRANT_GRACE
    return lambda: cancelled() and time.monotonic() > until


def renew_lease(
    cluster: Cluster, lease: str, ttl: float, fence: str, timeout: float, cancelled: Callable[[], bool]
) -> float:
    """Returns the time at which the renewal was sent."""
    target, headers = f"/v1/leases/{lease}:keepalive", {"Parley-Fence": fence}
    return cluster.send("POST", target, headers, timeout=timeout, attempt=min(2, ttl / 6), cancelled=cancelled).sent_at


def revoke_lease(cluster: Cluster, lease: str) -> None:
    """If no node can be reached, the lease is left to expire."""
    with contextlib.suppress(ParleyError):
        cluster.send("DELETE", f"/v1/leases/{lease}", timeout=min(5, cluster.timeout))
