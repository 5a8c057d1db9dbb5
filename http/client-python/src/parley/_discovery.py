"""Service discovery. Each instance has the key `services/<service>/<address>` under a lease."""

import logging
import threading
from collections.abc import Callable

from . import _fork
from ._entry import TEXT
from ._errors import ParleyError
from ._failover import Cluster
from ._keys import Watch, locate, read_pages, write_headers
from ._lock import LEASE_ENDED, after_grace, renew_lease, revoke_lease
from ._strict import strict
from ._task import Task

_log = logging.getLogger("parley")

_CLOSE_TIMEOUT = 10.0


class Registration(Task):
    def __init__(self, cluster: Cluster, service: str, address: str, ttl: float) -> None:
        self._address, self._ttl = address, ttl
        self._target, self._headers = locate("/v1/kv/", f"services/{service}/{address}")
        self._lease: str | None = None
        self._may_read = True
        super().__init__(cluster, f"the registration with {service}", _CLOSE_TIMEOUT)

    def _step(self) -> None:
        if not (self._lease and self._renew(self._lease) and self._has_key()):
            target = f"{self._target}?ttl={round(self._ttl * 1000)}ms"
            headers = self._headers | write_headers() | {"Content-Type": TEXT}
            cancelled = after_grace(self._closed.is_set)
            reply = self._cluster.send("PUT", target, headers, self._address.encode(), cancelled=cancelled)
            self._lease = reply.json()["lease"]
        self._succeeded()
        self._closed.wait(self._ttl / 3)

    def _renew(self, lease: str) -> bool:
        try:
            renew_lease(self._cluster, lease, self._ttl, "", self._cluster.timeout, self._closed.is_set)
        except ParleyError as error:
            if error.type in LEASE_ENDED:
                return False
            raise
        return True

    def _has_key(self) -> bool:
        """A lease outlives the deletion of its key. Only a definite answer counts, and it must not delay a renewal."""
        try:
            if self._may_read:
                timeout = self._ttl / 6
                self._cluster.send("GET", self._target, self._headers, timeout=timeout, cancelled=self._closed.is_set)
        except ParleyError as error:
            self._may_read = error.status != 403
            return error.type != "no-such-key"
        return True

    def _release(self) -> None:
        # Deleting the key instead could remove the registration of a successor with the same address.
        if self._lease:
            revoke_lease(self._cluster, self._lease)


@strict
class Instances(Task):
    """The addresses of a service's instances, kept up to date. Get one from `Client.instances`."""

    def __init__(self, cluster: Cluster, service: str, on_change: Callable[[list[str]], object]) -> None:
        self._cluster, self._prefix, self._on_change = cluster, f"services/{service}/", on_change
        self._read_all(lambda: False)
        self._value = self._addresses()
        on_change(self.value)
        super().__init__(cluster, f"the list of the instances of {service}", _CLOSE_TIMEOUT)

    @property
    def value(self) -> list[str]:
        """The sorted addresses. During an outage, the last known ones stay."""
        _fork.notice()
        return list(self._value)

    def __enter__(self) -> "Instances":
        return self

    def _spawn(self) -> None:
        # The constructor has made the first request.
        self._settle_start()
        super()._spawn()

    def _read_all(self, cancelled: Callable[[], bool]) -> None:
        pages = list(read_pages(self._cluster, self._prefix, cancelled))
        self._by_key = {entry.key: entry.value for _, entries in pages for entry in entries}
        self._listed_at: int | None = pages[0][0]

    def _addresses(self) -> list[str]:
        return sorted({address.decode(errors="replace") for address in self._by_key.values()})

    def _step(self) -> None:
        """A listing serves one watch. Listing again after any failure also recovers from a compaction."""
        revision, self._listed_at = self._listed_at, None
        if revision is None:
            self._read_all(self._closed.is_set)
            self._succeeded()
            self._publish()
            return
        watch = Watch(self._cluster, self._prefix, revision + 1, self._closed.is_set)
        for change in watch:
            if change.type == "put":
                self._by_key[change.key] = change.value
            else:
                self._by_key.pop(change.key, None)
            if watch._is_between_revisions():
                self._publish()

    def _publish(self) -> None:
        if (addresses := self._addresses()) != self._value:
            self._value = addresses
            try:
                self._on_change(self.value)
            except BaseException:
                _log.exception("the callback for %s has failed", self._subject)

    def _after_fork(self) -> None:
        # A process that the callback has started must not run the callback, which would start another one.
        resumes = not self._closed.is_set() and self._thread is not threading.current_thread()
        super()._after_fork()
        if resumes:
            self._closed.clear()
            self._spawn()
