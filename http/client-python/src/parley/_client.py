"""The entry point of the library."""

import weakref
from collections.abc import Callable, Mapping, Sequence
from typing import Any, TypeVar, overload

from ._asyncio import synchronous
from ._binding import Binding
from ._cache import Cache
from ._failover import Cluster
from ._keys import Keys, Watch
from ._lock import Lock
from ._settings import Credentials, File, check_name, identify, parse_endpoints
from ._values import Values, split_dots

T = TypeVar("T")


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
        self._cluster = Cluster(parse_endpoints(endpoints), credentials, identify(name, labels), timeout)
        self._open: weakref.WeakSet[Binding[Any] | Watch | Lock] = weakref.WeakSet()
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
        on_change: Callable[[Any], object] | None = None,
        health_check: Callable[[Any], bool] | None = None,
        cache: File | None = None,
        timeout: float | None = None,
    ) -> Binding[Any]:
        """Reads an application's configuration with its secrets, and follows its changes.

        `validate` turns the nested values into the program's own type. `on_change` gets the first value before this
        call returns, and later ones on the binding's thread. If either raises, the change is rejected. `health_check`
        runs during roll-outs. `cache` is a file from which the program can start during an outage.
        """
        target = f"/v1/config-apps/{check_name('an application', application)}?secrets=open"
        if profiles:
            target += "&profiles=" + ",".join(check_name("a profile", profile) for profile in profiles)
        # Only the node knows which layer wins where one has a value and another has a section.
        target += "&as=tree" if validate else ""
        checked = validate and synchronous(validate)
        binding = Binding(
            self._cluster,
            application,
            target,
            (lambda tree: checked(split_dots(tree))) if checked else Values,
            synchronous(on_change) if on_change else None,
            synchronous(health_check or (lambda _: True)),
            Cache(cache, target),
            self._cluster.timeout if timeout is None else timeout,
        )
        self._open.add(binding)
        return binding

    def lock(
        self, name: str, *, wait: float = 0.0, ttl: float = 15.0, on_lost: Callable[[], object] | None = None
    ) -> Lock:
        """Acquires a lock within `wait` seconds. It outlives a holder that has died by `ttl` seconds."""
        if not 3 <= ttl <= 86_400:
            raise ValueError(f"the TTL must be 3 to 86400 seconds, not {ttl}")
        lock = Lock(self._cluster, check_name("a lock's name", name), ttl, wait, synchronous(on_lost or (lambda: None)))
        self._open.add(lock)
        return lock

    def close(self) -> None:
        """Closes the bindings and watches, and releases the locks."""
        for resource in list(self._open):
            resource.__exit__()
        for node in self._cluster.nodes:
            node.close_idle()

    def __enter__(self) -> "Client":
        return self

    def __exit__(self, *_: object) -> None:
        self.close()
