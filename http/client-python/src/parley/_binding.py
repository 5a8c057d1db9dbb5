"""Gives a program its configuration, and judges whether the program runs well with it.

Polls, callbacks and health checks have a thread each, so that none of them can hold up the others. The program's code
never runs under a lock.
"""

import atexit
import contextlib
import json
import logging
import threading
import time
from collections.abc import Callable, Iterator
from typing import Any, Generic, TypeVar

from . import _ending, _fork
from ._cache import Cache
from ._errors import ConfigError, UnavailableError
from ._failover import Cluster
from ._instance import Version, has_vanished
from ._reasons import describe, redact
from ._session import Session, Source
from ._strict import strict

T = TypeVar("T")

_log = logging.getLogger("parley")

_CACHE_AFTER = 5.0
# The waits of the module threading refuse math.inf.
_ENDLESS = threading.TIMEOUT_MAX / 2
_CHECK_INTERVAL = 2.0
_FAILURES_TO_REJECT = 3
# The first delay gives the node time to respond to a rejection, because the last stable version may be out of date.
_RETRY_DELAY_MIN = 2.0
_RETRY_DELAY_MAX = 300.0
_SLOW_CALLBACK = 30.0
_CLOSE_TIMEOUT = 9.0
# A `finally` closes a binding before the ending is known. A much later ending has nothing to do with its values.
_LINGER = 10.0
_CATCH_UP_TIMEOUT = 2.0
# Where threads starve, reads give them this share of the time, but only a little at once.
_YIELD_SHARE = 0.05
_YIELD_MAX = 0.05


def _after(seconds: float, task: Callable[[], None]) -> threading.Timer:
    timer = threading.Timer(seconds, task)
    timer.daemon = True
    # An interpreter that is exiting starts no thread.
    with contextlib.suppress(RuntimeError):
        timer.start()
    return timer


@strict
class Binding(Generic[T]):
    """An application's configuration, kept up to date. Get one from `Client.bind`."""

    def __init__(
        self,
        cluster: Cluster,
        source: Source,
        convert: Callable[[dict[str, Any], dict[str, int]], T],
        on_change: Callable[[T], object] | None,
        health_check: Callable[[T], object],
        cache: Cache,
        timeout: float,
    ) -> None:
        self._cluster, self._application, self._source, self._cache = cluster, source.application, source, cache
        self._convert, self._on_change, self._health_check = convert, on_change, health_check
        self._last_stable = cache.load()
        self._in_use: Version | None = None
        self._failed_late: Version | None = None
        self._value: T
        self._dirty = False
        """Whether the last callback failed, perhaps halfway, so that the program's state is unknown."""
        self._to_retry: Version | None = None
        self._refused: Version | None = None
        self._closed = False
        self._dormant = False
        """Whether this process has no session until it uses the binding."""
        self._stale = False
        """Whether the value may have missed changes while the binding was dormant."""
        self._waking = threading.RLock()
        self._threads: list[threading.Thread] = []
        self._yielded_at = time.monotonic()
        _fork.notice()
        timeout = min(timeout, _CACHE_AFTER if self._last_stable else _ENDLESS)
        self._open_session(timeout, _fork.parent_id())
        try:
            self._start(timeout)
        except BaseException:
            self.close()
            raise
        if _fork.THREADS_STARVE:
            _log.warning("uWSGI runs without enable-threads, so only reads keep %s up to date", source.application)
        if _fork.must_not_poll():
            self._report_ending(_ending.Ending(orderly=True), _CLOSE_TIMEOUT)
            _fork.await_end(self._poller)
            _ending.observer.subscribe(self._report_ending, False)
            self._dormant = self._stale = True
        else:
            self._follow()
        atexit.register(self._at_exit)
        _fork.register(self)

    @property
    def value(self) -> T:
        """The newest configuration that the program has accepted. Only the first read after a fork may block."""
        self._use()
        return self._value

    def reject(self, reason: str) -> bool:
        """Rejects the unfinished roll-outs whose values are in use. Returns False if there are none."""
        self._use()
        version = self._in_use
        return version is not None and self._reject_late(version, redact(reason, version.text))

    def close(self) -> None:
        """Ends the updates, and tells roll-outs that this instance leaves. The value stays."""
        atexit.unregister(self._at_exit)
        if self._close(_ending.so_far()) and self._session.instance.may_be_canary():
            _after(_LINGER, lambda: _ending.observer.subscribe(self._report_ending, False))

    def __enter__(self) -> "Binding[T]":
        return self

    def __exit__(self, *_: object) -> None:
        self.close()

    def _at_exit(self) -> None:
        self._close(_ending.observer.at_exit())

    def _close(self, ending: _ending.Ending) -> bool:
        """Returns whether there was a session to close."""
        _fork.notice()
        with self._waking:
            is_open, self._closed = not self._closed and not self._dormant, True
        if is_open:
            self._report_ending(ending, min(_CLOSE_TIMEOUT, self._cluster.timeout))
        return is_open

    def _report_ending(self, ending: _ending.Ending, timeout: float) -> None:
        reason = ""
        if isinstance(ending.failure, BaseException):
            reason = f"the program ended with an uncaught {self._describe(ending.failure)}"
        elif ending.failure:
            reason = f"the program exited with code {ending.failure}"
        self._session.close(ending.orderly, reason, timeout)

    def _observe_ending(self) -> None:
        _ending.observer.subscribe(self._report_ending, self._session.instance.may_be_canary())

    def _open_session(self, timeout: float, parent: str) -> None:
        self._session = Session(self._cluster, self._source, parent, self._set_access, self._observe_ending)
        self._cache_lock = threading.Lock()
        self._applying: Version | None = None
        self._denied = False
        _ending.observer.install()
        self._observe_ending()
        self._poller = self._spawn("poll", lambda: self._session.run(timeout))

    def _follow(self) -> None:
        self._threads = [self._spawn("config", self._apply_changes), self._spawn("health", self._check_health)]

    def _spawn(self, purpose: str, task: Callable[[], None]) -> threading.Thread:
        thread = threading.Thread(target=task, name=f"parley-{purpose}-{self._application}", daemon=True)
        thread.start()
        return thread

    def _after_fork(self) -> None:
        # A process that a callback has started must not run the callback, which would start another one.
        self._closed |= threading.current_thread() in self._threads
        # A program with a callback may never read the value, and uWSGI's master does not stand in for idle workers.
        is_eager = self._on_change or (_fork.uwsgi and self._dormant and not _fork.THREADS_STARVE)
        self._stale = (self._stale or not is_eager) and not self._session.failure
        self._dormant, self._waking = True, threading.RLock()
        if is_eager:
            self._wake()

    def _wake(self) -> None:
        with self._waking:
            if self._dormant and not self._closed:
                self._to_retry = None
                self._open_session(self._cluster.timeout, (_fork.uwsgi and _fork.parent_id()) or self._session.family)
                self._follow()
                self._dormant = False

    def _use(self) -> None:
        _fork.notice()
        if self._dormant:
            self._wake()
        if self._stale and not self._closed and threading.current_thread() not in self._threads:
            session = self._session
            with session.changed:
                session.changed.wait_for(lambda: session.failure or session.instance.has_verdict(), _CATCH_UP_TIMEOUT)
            self._stale = False
        elif _fork.THREADS_STARVE and (owed := (time.monotonic() - self._yielded_at) * _YIELD_SHARE) > 0.001:
            time.sleep(min(owed, _YIELD_MAX))
            self._yielded_at = time.monotonic()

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
        delay = _RETRY_DELAY_MIN
        while True:
            with session.changed:
                session.changed.wait_for(
                    lambda: instance.leaving or instance.offer or self._to_retry or self._must_restore()
                )
                session.changed.wait_for(lambda: instance.leaving or instance.offer, delay)
                if instance.leaving:
                    return
                version = self._take_offer()
            if version:
                delay = _RETRY_DELAY_MIN
                self._try(version)
                continue
            delay = min(2 * delay, _RETRY_DELAY_MAX)
            if self._to_retry:
                self._try(self._to_retry)
            if self._must_restore():
                self._failed_late = None
                self._fall_back()

    def _must_restore(self) -> bool:
        return self._dirty or self._failed_late is self._in_use

    def _try(self, version: Version) -> str | None:
        """Offers a version to the program, and reports the result. Returns the reason if it is rejected."""
        if has_vanished(version, self._last_stable):
            reason: str | None = f"the application {self._application} has no entries any more"
        else:
            reason = self._apply(version)
        self._to_retry = version if version.stable and self._dirty else None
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
        self._applying = version
        try:
            if self._dirty or self._in_use is None or not self._in_use.has_values_of(version):
                with self._watchdog():
                    value = self._convert(json.loads(version.text), version.ranks)
                    self._dirty = True
                    if self._on_change:
                        self._on_change(value)
                    self._value, self._dirty = value, False
            self._in_use = version
        except KeyboardInterrupt:
            raise
        except BaseException as error:
            # Also SystemExit and asyncio's CancelledError, which would end this thread silently.
            reason, self._refused = self._describe(error), version
            return reason
        finally:
            self._applying = None
        return None

    @contextlib.contextmanager
    def _watchdog(self) -> Iterator[None]:
        instance = self._session.instance

        def report() -> None:
            instance.delay_reason = f"the callback has not returned after {_SLOW_CALLBACK:.0f} s"
            _log.warning("cannot update the configuration of %s: %s", self._application, instance.delay_reason)

        timer = _after(_SLOW_CALLBACK, report)
        try:
            yield
        finally:
            timer.cancel()
            if timer.is_alive():
                timer.join()
            instance.delay_reason = ""

    def _describe(self, error: BaseException) -> str:
        known = (self._applying, self._refused, self._in_use, self._last_stable)
        return describe(error, {each.text for each in known if each})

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
        if self._closed:
            return False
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
            return f"the health check raised {self._describe(error)}"
