"""Locks. Their time counts from when the last successful renewal was sent, so it never ends later than the lease."""

import contextlib
import json
import logging
import math
import os
import threading
import time
import uuid
from collections.abc import Callable

from . import _fork
from ._claim import Claim, in_words
from ._errors import ConflictError, LockTimeoutError, ParleyError, UnavailableError
from ._failover import Cluster
from ._http import CancelledError, Reply
from ._strict import strict

_log = logging.getLogger("parley")

LEASE_GONE = ("no-such-lease", "lease-not-found")
LEASE_ENDED = (*LEASE_GONE, "fenced")
# The last tenth of the TTL lets the holder stop its work before a successor can start.
_SAFE_SHARE = 0.9
_RETRY_DELAY = 0.2
_WAIT_MAX = 300
_GRANT_GRACE = 2.0
_OLD_RULE_FOR_NAMES = "1 to 128 letters, digits"


@strict
class Lock:
    """A held lock or share of a semaphore, which is renewed in the background. Get one from `Client.lock`."""

    name: str
    token: int
    """The fencing token, which is greater than that of every earlier holder."""
    lost: threading.Event
    """Is set when the lock is lost, but not when it is released."""

    def __init__(
        self,
        cluster: Cluster,
        claim: Claim,
        wait: float,
        on_lost: Callable[[], object],
        cancelled: Callable[[], bool] = lambda: False,
    ) -> None:
        """`cancelled` ends the wait, but not the renewals of a lock that has been granted."""
        self.name, self.lost = claim.name, threading.Event()
        self._cluster, self._claim, self._ttl, self._on_lost = cluster, claim, claim.ttl, on_lost
        self._lease: str | None = None
        self._safe_until = 0.0
        self._ended = threading.Event()
        self._inherited = self._is_used = False
        try:
            self._acquire(time.monotonic() + wait, cancelled)
        except BaseException:
            # An abandoned place in the queue would get the lock, and block the others until its lease expires.
            self.release()
            raise
        _fork.register(self)
        # A renewal can hang in the resolver, which has no timeout, so another thread watches the clock.
        for task in (self._keep_renewing, self._await_loss):
            threading.Thread(target=task, name=f"parley-lock-{self.name}", daemon=True).start()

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
        return self._claim.fence(self.token)

    def release(self) -> None:
        """If no node can be reached, the lock is released when its TTL ends."""
        _fork.notice()
        self._is_used = True
        self._lease, lease = None, self._lease
        self._ended.set()
        if lease is not None:
            revoke_lease(self._cluster, lease)

    def __enter__(self) -> "Lock":
        # Somebody who knows threading.Lock may expect each block to acquire the lock again.
        if self._is_used:
            raise ParleyError(f"{self.name} is already in use or released; ask the client for it in each with block")
        self._is_used = True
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
        # A wait with an end fails early if no node has ever responded, because the endpoints may be wrong.
        outlasts_outage, has_warned = deadline == math.inf, False
        while not cancelled():
            began, has_lease, is_granted = time.monotonic(), self._lease is not None, False
            try:
                reply = self._ask(min(max(deadline - began, 0), _WAIT_MAX), cancelled)
                grant, outlasts_outage, has_warned = reply.json(), True, False
                self._lease, is_granted = grant["lease"], reply.status != 202
                if is_granted:
                    self.token = grant["token"]
                    if has_lease or time.monotonic() - began > self._ttl / 12:
                        # The grant may have been made long before its response arrived.
                        self._renew(grant["lease"], self.fence, self._cluster.timeout, cancelled)
                    else:
                        self._safe_until = began + self._ttl * _SAFE_SHARE
                    return
            except ParleyError as error:
                is_over, is_outage = time.monotonic() >= deadline, isinstance(error, UnavailableError)
                if error.type == "lock-held" and is_over:
                    raise self._timed_out(error) from None
                if error.type == "malformed-path" and _OLD_RULE_FOR_NAMES in str(error):
                    error.args = (f"{error} The node is too old for other names, which need a version after 1.5.",)
                # Before the grant, only the fence of the program's process can fail, and it never holds again.
                has_lost_place = error.type in (*(LEASE_ENDED if is_granted else LEASE_GONE), "lock-held")
                if is_over or not (has_lost_place or (is_outage and outlasts_outage)):
                    raise
                if not is_outage:
                    self._lease = None
                elif not has_warned:
                    has_warned = True
                    _log.warning("still waiting for the %s %s: %s", self._claim.kind, self.name, error)
                time.sleep(_RETRY_DELAY)
        raise CancelledError

    def _timed_out(self, refusal: ParleyError) -> LockTimeoutError:
        how = f" as {in_words(refusal.held_as)}" if refusal.held_as else ""
        error = LockTimeoutError(f"the {self._claim.kind} {self.name} is already held{how}")
        error.status, error.type, error.held_as = refusal.status, refusal.type, refusal.held_as
        return error

    def _ask(self, wait: float, cancelled: Callable[[], bool]) -> Reply:
        claim = self._claim.fields(self._cluster.name)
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
        process, token = os.environ.get("PARLEY_PROCESS"), os.environ.get("PARLEY_TOKEN", "")
        headers["Parley-Fence"] = self._claim.process_fence(process, token)
        # A round ends soon after its node goes silent, so that the next one renews the lease in time.
        timeout = 2 if hold else None
        target, body = self._claim.path, json.dumps(claim).encode()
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
            _log.warning("lost the lock %s", self._claim.prefix + self.name)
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
