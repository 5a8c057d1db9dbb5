"""The entry point of the library."""

import functools
import weakref
from collections.abc import Callable, Mapping, Sequence
from contextlib import AbstractAsyncContextManager
from datetime import datetime, timedelta
from typing import Any, TypeVar, overload

from . import _fork
from ._asyncio import holding
from ._binding import Binding
from ._cache import Cache
from ._callbacks import synchronous
from ._claim import Claim, check_ttl
from ._config import Config
from ._discovery import Instances, Registration
from ._failover import Cluster
from ._keys import Keys, Watch
from ._lock import Lock
from ._once_per import PeriodicJob
from ._owner import Owner
from ._schedule import ScheduledJob
from ._session import Source
from ._settings import Credentials, File, check_name, identify, parse_endpoints
from ._singleton import Singleton, Term
from ._strict import strict
from ._task import Task
from ._values import Values, converter

T = TypeVar("T")
AnyTask = TypeVar("AnyTask", bound=Task)


@strict
class Client:
    """A connection to one cluster. A program needs only one, which all its threads can share."""

    def __init__(
        self,
        endpoints: str | Sequence[str] | None = None,
        *,
        access_file: File | None = None,
        ca_file: File | None = None,
        name: str | None = None,
        labels: Mapping[str, str] | None = None,
        timeout: float = 30.0,
    ) -> None:
        """Settings that are left out come from the command line's variables. No request is sent yet."""
        # The cluster recognises a repeated write only for a limited time.
        if not 1 <= timeout <= 120:
            raise ValueError(f"the timeout must be 1 to 120 seconds, not {timeout}")
        credentials = Credentials(access_file, ca_file)
        nodes = parse_endpoints(endpoints, credentials.default_scheme())
        self._cluster = Cluster(nodes, credentials, identify(name, labels), timeout)
        self._open: weakref.WeakSet[Binding[Any] | Watch | Lock] = weakref.WeakSet()
        self._tasks: weakref.WeakSet[Task] = weakref.WeakSet()
        self.config = Config(self._cluster)
        self.keys = Keys(self._cluster, self._open.add)

    @overload
    def bind(
        self,
        application: str,
        *profiles: str,
        on_change: Callable[[Values], object] | None = None,
        health_check: Callable[[Values], bool] | None = None,
        cache: File | None = None,
        timeout: float | None = None,
    ) -> Binding[Values]: ...

    @overload
    def bind(
        self,
        application: str,
        *profiles: str,
        validate: Callable[[dict[str, Any]], T],
        keep_dots: bool = False,
        on_change: Callable[[T], object] | None = None,
        health_check: Callable[[T], bool] | None = None,
        cache: File | None = None,
        timeout: float | None = None,
    ) -> Binding[T]: ...

    def bind(
        self,
        application: str,
        *profiles: str,
        validate: Callable[[dict[str, Any]], Any] | None = None,
        keep_dots: bool = False,
        on_change: Callable[[Any], object] | None = None,
        health_check: Callable[[Any], bool] | None = None,
        cache: File | None = None,
        timeout: float | None = None,
    ) -> Binding[Any]:
        """Reads an application's configuration with its secrets, and follows its changes.

        `validate` turns the nested values into the program's own type. `on_change` gets the first value before this
        call returns, and later ones on the binding's thread. If either raises, the change is rejected. `health_check`
        runs during roll-outs. `cache` is a file from which the program can start during an outage. With
        `keep_dots`, `validate` gets a key such as `shop.example` inside a section as one key.
        """
        for profile in profiles:
            check_name("a profile", profile)
        source = Source(check_name("an application", application), profiles, validate is not None)
        binding = Binding(
            self._cluster,
            source,
            converter(validate, keep_dots),
            synchronous(on_change, "value") if on_change else None,
            synchronous(health_check or (lambda _: True), "value"),
            Cache(cache, source.target),
            self._cluster.timeout if timeout is None else timeout,
        )
        self._open.add(binding)
        return binding

    def lock(
        self,
        name: str,
        *,
        wait: float = 0.0,
        ttl: float = 15.0,
        shared: bool = False,
        on_lost: Callable[[], object] | None = None,
    ) -> Lock:
        """Acquires a lock within `wait` seconds, which may be `math.inf`. It outlives a dead holder by `ttl` seconds.

        Any number of holders can have a `shared` lock at once, but not together with an exclusive holder.
        """
        return self._hold(Claim("lock", name, ttl, shared), wait, on_lost)

    def semaphore(
        self,
        name: str,
        limit: int,
        *,
        permits: int = 1,
        wait: float = 0.0,
        ttl: float = 15.0,
        on_lost: Callable[[], object] | None = None,
    ) -> Lock:
        """Acquires some of a semaphore's `limit` permits. The other options are those of `lock`."""
        return self._hold(Claim("semaphore", name, ttl, limit=limit, permits=permits), wait, on_lost)

    def async_lock(
        self,
        name: str,
        *,
        wait: float = 0.0,
        ttl: float = 15.0,
        shared: bool = False,
        on_lost: Callable[[], object] | None = None,
    ) -> AbstractAsyncContextManager[Lock]:
        """Is `lock` for `async with`. The lock belongs to the task, and cancelling the task ends the wait."""
        return self._hold_in_task(Claim("lock", name, ttl, shared), wait, on_lost)

    def async_semaphore(
        self,
        name: str,
        limit: int,
        *,
        permits: int = 1,
        wait: float = 0.0,
        ttl: float = 15.0,
        on_lost: Callable[[], object] | None = None,
    ) -> AbstractAsyncContextManager[Lock]:
        """Is `semaphore` for `async with`."""
        return self._hold_in_task(Claim("semaphore", name, ttl, limit=limit, permits=permits), wait, on_lost)

    def singleton(self, name: str, function: Callable[[Term], object], *, ttl: float = 15.0) -> Task:
        """Runs the function on a thread whenever this instance becomes the leader of the election `name`.

        The function either works until `term.stopping` is set, or starts its work, passes what stops it to
        `term.on_stop`, and returns. The instance keeps its term until it loses it, calls `term.release`, or closes the
        task. If the function raises, the instance resigns. A leader that has died is replaced after `ttl` seconds.
        """
        return self._own(Singleton(self._cluster, Claim("election", name, ttl), synchronous(function, "term")))

    def once_per(
        self, name: str, period: float | timedelta, job: Callable[[datetime, Term], object], *, ttl: float = 15.0
    ) -> Task:
        """Runs the job on one instance, at most once in each period. The job gets the period's start and the term."""
        seconds = period.total_seconds() if isinstance(period, timedelta) else period
        if not 1 <= seconds <= 366 * 86_400 or seconds % 1:
            raise ValueError(f"the period must be whole seconds, from 1 second to 366 days, not {period}")
        claim = Claim("election", name, ttl)
        return self._own(PeriodicJob(self._cluster, claim, int(seconds), synchronous(job, "start", "term")))

    def on_schedule(
        self,
        name: str,
        schedule: str,
        job: Callable[[datetime, Term], object],
        *,
        zone: str | None = None,
        ttl: float = 15.0,
    ) -> Task:
        """Runs the job on one instance, at most once at each time of a cron schedule such as `0 2 * * *`.

        `zone` is a name such as `Europe/Berlin`. The job gets the due time in UTC, and the term.
        """
        claim = Claim("election", name, ttl)
        return self._own(ScheduledJob(self._cluster, claim, schedule, zone, synchronous(job, "start", "term")))

    def register(self, service: str, address: str, *, ttl: float = 15.0) -> Task:
        """Keeps the address among the service's instances. It outlives a process that has died by `ttl` seconds."""
        if not address:
            raise ValueError(f"an address must be a text such as 10.0.0.7:8080, not {address!r}")
        return self._own(Registration(self._cluster, check_name("a service's name", service), address, check_ttl(ttl)))

    def instances(self, service: str, on_change: Callable[[list[str]], object] | None = None) -> Instances:
        """Follows a service's addresses. `on_change` gets the first list in this call, and later ones on a thread."""
        check_name("a service's name", service)
        return self._own(Instances(self._cluster, service, synchronous(on_change or (lambda _: None), "addresses")))

    def _hold(self, claim: Claim, wait: float, on_lost: Callable[[], object] | None) -> Lock:
        self._refuse_deadlock(claim, wait)
        lock = self._acquire(claim, wait, on_lost and synchronous(on_lost), lambda: False)
        Owner.current().add(lock)
        return lock

    def _hold_in_task(
        self, claim: Claim, wait: float, on_lost: Callable[[], object] | None
    ) -> AbstractAsyncContextManager[Lock]:
        acquire = functools.partial(self._acquire, claim, wait, on_lost and synchronous(on_lost))
        return holding(lambda: self._refuse_deadlock(claim, wait), acquire)

    def _refuse_deadlock(self, claim: Claim, wait: float) -> None:
        if wait > 0:
            Owner.current().refuse_deadlock(self._cluster, claim)

    def _acquire(
        self, claim: Claim, wait: float, on_lost: Callable[[], object] | None, cancelled: Callable[[], bool]
    ) -> Lock:
        lock = Lock(self._cluster, claim, wait, on_lost or (lambda: None), cancelled)
        self._open.add(lock)
        return lock

    def _own(self, task: AnyTask) -> AnyTask:
        self._tasks.add(task)
        return task

    def close(self) -> None:
        """Closes the tasks, then the bindings and watches, and releases the locks."""
        _fork.notice()
        tasks = list(self._tasks)
        # A singleton that is slow to stop must not delay the other tasks.
        for task in tasks:
            task._stop()
        for task in tasks:
            task.close()
        for resource in list(self._open):
            resource.__exit__()
        for node in self._cluster.nodes:
            node.close_idle()

    def __enter__(self) -> "Client":
        return self

    def __exit__(self, *_: object) -> None:
        self.close()
