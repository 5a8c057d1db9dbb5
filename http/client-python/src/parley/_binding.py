"""Gives a program its configuration, and judges whether the program runs well with it.

Polls, callbacks and health checks have a thread each, so that none of them can hold up the others. The program's code
never runs under a lock.
"""

import atexit
import json
import logging
import threading
import time
from collections.abc import Callable
from typing import Any, Generic, TypeVar

from . import _fork
from ._cache import Cache
from ._errors import ConfigError, UnavailableError
from ._failover import Cluster
from ._instance import Version, has_vanished
from ._reasons import describe, redact
from ._session import Session

T = TypeVar("T")

_log = logging.getLogger("parley")

_CACHE_AFTER = 5.0
_CHECK_INTERVAL = 2.0
_FAILURES_TO_REJECT = 3
# After a late rejection the node's response is preferred, because the last stable version may be out of date.
_REVERT_AFTER = 2.0


class Binding(Generic[T]):
    """An application's configuration, kept up to date. Get one from `Client.bind`."""

    def __init__(
        self,
        cluster: Cluster,
        application: str,
        target: str,
        convert: Callable[[dict[str, Any]], T],
        on_change: Callable[[T], object],
        health_check: Callable[[T], object],
        cache: Cache,
        timeout: float,
    ) -> None:
        self._cluster, self._application, self._target, self._cache = cluster, application, target, cache
        self._convert, self._on_change, self._health_check = convert, on_change, health_check
        self._last_stable = cache.load()
        self._in_use: Version | None = None
        self._failed_late: Version | None = None
        self._value: T
        timeout = min(timeout, _CACHE_AFTER) if self._last_stable else timeout
        self._open_session(timeout)
        try:
            self._start(timeout)
        except BaseException:
            self.close()
            raise
        self._follow()
        atexit.register(self.close)
        _fork.register(self)

    @property
    def value(self) -> T:
        """The newest configuration that the program has accepted. Never blocks."""
        return self._value

    def reject(self, reason: str) -> bool:
        """Rejects the unfinished roll-outs whose values are in use. Returns False if there are none. Never blocks."""
        version = self._in_use
        return version is not None and self._reject_late(version, redact(reason, version.text))

    def close(self) -> None:
        """Ends the updates, and tells roll-outs that this is an orderly stop. The value stays."""
        self._session.close()
        atexit.unregister(self.close)

    def __enter__(self) -> "Binding[T]":
        return self

    def __exit__(self, *_: object) -> None:
        self.close()

    def _open_session(self, timeout: float) -> None:
        self._session = Session(self._cluster, self._application, self._target, self._set_access)
        self._cache_lock = threading.Lock()
        self._applying = self._denied = False
        self._spawn("poll", lambda: self._session.run(timeout))

    def _follow(self) -> None:
        self._threads = [self._spawn("config", self._apply_changes), self._spawn("health", self._check_health)]

    def _spawn(self, purpose: str, task: Callable[[], None]) -> threading.Thread:
        thread = threading.Thread(target=task, name=f"parley-{purpose}-{self._application}", daemon=True)
        thread.start()
        return thread

    def _after_fork(self) -> None:
        # A process that a callback has started must not run the callback, which would start another one.
        if self._session.instance.leaving or threading.current_thread() in self._threads:
            self._session.changed = threading.Condition()
            self._session.instance.leaving = self._session.closed = True
        else:
            self._open_session(self._cluster.timeout)
            self._follow()

    def _start(self, timeout: float) -> None:
        session, deadline = self._session, time.monotonic() + timeout + 1
        refusal = None
        while True:
            with session.changed:
                session.changed.wait_for(lambda: session.instance.offer or session.failure, deadline - time.monotonic())
                version, failure = self._take_offer(), session.failure
            if version is None:
                break
            if (refusal := self._try(version)) is None:
                return
            # After the rejection of a roll-out, the node responds with the values without it.
            if version.stable:
                break
        if failure and not isinstance(failure, UnavailableError):
            raise failure
        if self._fall_back():
            return
        if refusal:
            hint = f"; there are no entries for {' or '.join(session.missing)}" if session.missing else ""
            raise ConfigError(f"the configuration of {self._application} was rejected: {refusal}{hint}")
        raise failure or UnavailableError(f"no node sent the configuration of {self._application} in time")

    def _take_offer(self) -> Version | None:
        offer, self._session.instance.offer = self._session.instance.offer, None
        return offer

    def _apply_changes(self) -> None:
        session, instance = self._session, self._session.instance
        while True:
            with session.changed:
                session.changed.wait_for(
                    lambda: instance.leaving or instance.offer or self._failed_late is self._in_use
                )
                session.changed.wait_for(lambda: instance.leaving or instance.offer, _REVERT_AFTER)
                if instance.leaving:
                    return
                version = self._take_offer()
            if version:
                self._try(version)
            else:
                self._failed_late = None
                self._fall_back()

    def _try(self, version: Version) -> str | None:
        """Offers a version to the program, and reports the result. Returns the reason if it is rejected."""
        if has_vanished(version, self._last_stable):
            reason: str | None = f"the application {self._application} has no entries any more"
        else:
            reason = self._apply(version)
        if reason:
            _log.warning("rejected the configuration of %s: %s", self._application, reason)
        elif version.stable:
            # This precedes the report, so that a restart has at least what the cluster shows as applied.
            self._last_stable = version
            self._save()
        with self._session.changed:
            if reason:
                self._session.instance.rejected(version, reason)
            else:
                self._session.instance.accepted(version)
            self._session.changed.notify_all()
        return reason

    def _apply(self, version: Version) -> str | None:
        self._applying = True
        try:
            if self._in_use is None or self._in_use.text != version.text:
                value = self._convert(json.loads(version.text))
                self._on_change(value)
                self._value = value
            self._in_use = version
        except KeyboardInterrupt:
            raise
        except BaseException as error:
            # Also SystemExit and asyncio's CancelledError, which would end this thread silently.
            return describe(error)
        finally:
            self._applying = False
        return None

    def _fall_back(self) -> bool:
        if self._last_stable is None:
            return False
        if reason := self._apply(self._last_stable):
            _log.warning("cannot use the cached configuration of %s: %s", self._application, reason)
        else:
            _log.warning("using the cached configuration of %s", self._application)
        return reason is None

    def _set_access(self, granted: bool) -> None:
        # A program whose access was revoked must not get its secrets back by starting during an outage.
        self._denied = not granted
        self._save()

    def _save(self) -> None:
        with self._cache_lock:
            self._cache.save(None if self._denied else self._last_stable)

    def _reject_late(self, version: Version, reason: str) -> bool:
        with self._session.changed:
            if version.stable or self._session.instance.leaving:
                return False
            if self._failed_late is version:
                return True
            self._session.instance.rejected(version, reason)
            self._failed_late = version
            self._session.changed.notify_all()
        _log.warning("rejected a roll-out for %s: %s", self._application, reason)
        return True

    def _check_health(self) -> None:
        session, instance = self._session, self._session.instance
        failures, judged = 0, ""
        while True:
            with session.changed:
                session.changed.wait_for(lambda: instance.leaving or instance.is_on_trial())
                version = instance.running
                if instance.leaving or version is None:
                    return
            reason = self._health_failure()
            # A check may fail while the callback is putting the next value into use.
            if reason is None or self._applying or version is not self._in_use:
                failures = 0
            else:
                failures = failures + 1 if version.text == judged else 1
            judged = version.text
            if reason and failures == _FAILURES_TO_REJECT:
                failures = 0
                self._reject_late(version, reason)
            with session.changed:
                instance.checked(version, reason is None)
                session.changed.notify_all()
                if reason:
                    session.changed.wait_for(lambda: instance.leaving, _CHECK_INTERVAL)
                else:
                    session.changed.wait_for(lambda: instance.leaving or instance.needs_check(), _CHECK_INTERVAL)

    def _health_failure(self) -> str | None:
        try:
            return None if self._health_check(self._value) else "the health check failed"
        except BaseException as error:
            return f"the health check raised {describe(error)}"
