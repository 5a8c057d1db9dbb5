"""The entry point of the library."""

import inspect
import weakref
from collections.abc import Callable, Mapping, Sequence
from datetime import datetime, timedelta
from typing import Any, TypeVar, overload

from . import _fork
from ._asyncio import synchronous
from ._binding import Binding
from ._cache import Cache
from ._config import Config
from ._discovery import Instances, Registration
from ._failover import Cluster
from ._keys import Keys, Watch
from ._lock import Lock
from ._once_per import PeriodicJob
from ._session import Source
from ._settings import Credentials, File, check_name, identify, parse_endpoints
from ._singleton import Singleton, Term
from ._task import Task
from ._values import Values, converter

T = TypeVar("T")
AnyTask = TypeVar("AnyTask", bound=Task)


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
            synchronous(on_change) if on_change else None,
            synchronous(health_check or (lambda _: True)),
            Cache(cache, source.target),
            self._cluster.timeout if timeout is None else timeout,
        )
        self._open.add(binding)
        return binding

    def lock(
        self, name: str, *, wait: float = 0.0, ttl: float = 15.0, on_lost: Callable[[], object] | None = None
    ) -> Lock:
        """Acquires a lock within `wait` seconds. It outlives a holder that has died by `ttl` seconds."""
        _check_ttl(ttl)
        lock = Lock(self._cluster, check_name("a lock's name", name), ttl, wait, synchronous(on_lost or (lambda: None)))
        self._open.add(lock)
        return lock

    def singleton(self, name: str, function: Callable[[Term], object], *, ttl: float = 15.0) -> Task:
        """Runs the function on a thread whenever this instance leads the election `name`.

        The function must return once `term.stopping` is set. After it has returned or raised, the instance resigns
        and campaigns again. A leader that has died is replaced after `ttl` seconds.
        """
        check_name("a singleton's name", name)
        _check_parameters(function, "term")
        return self._own(Singleton(self._cluster, name, synchronous(function), _check_ttl(ttl)))

    def once_per(
        self, name: str, period: float | timedelta, job: Callable[[datetime, Term], object], *, ttl: float = 15.0
    ) -> Task:
        """Runs the job on one instance, at most once in each period. The job gets the period's start and the term."""
        check_name("a job's name", name)
        _check_parameters(job, "start", "term")
        seconds = period.total_seconds() if isinstance(period, timedelta) else period
        if not 1 <= seconds <= 366 * 86_400 or seconds % 1:
            raise ValueError(f"the period must be whole seconds, from 1 second to 366 days, not {period}")
        return self._own(PeriodicJob(self._cluster, name, int(seconds), synchronous(job), _check_ttl(ttl)))

    def register(self, service: str, address: str, *, ttl: float = 15.0) -> Task:
        """Keeps the address among the service's instances. It outlives a process that has died by `ttl` seconds."""
        if not isinstance(address, str) or not address:
            raise ValueError(f"an address must be a text such as 10.0.0.7:8080, not {address!r}")
        return self._own(Registration(self._cluster, check_name("a service's name", service), address, _check_ttl(ttl)))

    def instances(self, service: str, on_change: Callable[[list[str]], object] | None = None) -> Instances:
        """Follows a service's addresses. `on_change` gets the first list in this call, and later ones on a thread."""
        check_name("a service's name", service)
        return self._own(Instances(self._cluster, service, synchronous(on_change or (lambda _: None))))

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


def _check_parameters(function: Callable[..., object], *names: str) -> None:
    """Otherwise the mistake would show only when this instance leads, and would use up a job's period."""
    try:
        inspect.signature(function, follow_wrapped=False).bind(*names)
    except ValueError:
        pass  # Some built-in functions have no signature.
    except TypeError:
        raise TypeError(f"the function must take the arguments ({', '.join(names)})") from None


def _check_ttl(ttl: float) -> float:
    if not 3 <= ttl <= 86_400:
        raise ValueError(f"the TTL must be 3 to 86400 seconds, not {ttl}")
    return ttl
