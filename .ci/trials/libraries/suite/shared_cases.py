"""The cases that need an event which affects all libraries, such as a fault of the cluster.

Each case is a generator in three parts: before the event, during it, and after it. A part begins when all cases have finished the
previous one.
"""

import re
import time
from collections.abc import Callable, Iterator
from contextlib import AbstractContextManager, contextmanager
from pathlib import Path

from cases import FIRST
from cluster import Cluster
from coordination_cases import coordination_hung_node, coordination_outage, list_after_compaction
from holder_cases import endless_wait
from programs import Adapter
from trial import Trial
from waiting import eventually, expect, require

Parts = Iterator[None]
GUIDES = {"python": "python.md", "node": "nodejs.md", "go": "go.md"}


class WatchedKeys:
    """Changes keys as the administrator, and knows the events that the adapter's watch must deliver."""

    def __init__(self, trial: Trial, adapter: Adapter) -> None:
        self._cluster = trial.cluster
        self._adapter = adapter
        self._prefix = f"{trial.app}/watched/"
        self._expected: list[tuple[int, str, str, str | None]] = []
        self._cluster.call("PUT", f"/v1/kv/{self._prefix}earlier", b"before the watch")
        adapter.call("watch", prefix=self._prefix)

    def change(self, value: str) -> None:
        a, b = self._prefix + "a", self._prefix + "b"
        both = self._cluster.call("POST", "/v1/txn", {"success": [{"put": {"key": key, "value": value}} for key in (a, b)]})["revision"]
        deletion = self._cluster.call("POST", "/v1/txn", {"success": [{"delete": {"key": a}}]})["revision"]
        self._expected += [(both, "put", a, value), (both, "put", b, value), (deletion, "delete", a, None)]

    def await_events(self) -> None:
        def delivered() -> object:
            return [(each["revision"], each["type"], each["key"], each.get("value") or None) for each in self._adapter.events("key")]

        eventually("the watch's events", self._expected, delivered)


def hung_node(trial: Trial) -> Parts:
    adapter = trial.bound(FIRST)
    watched = WatchedKeys(trial, adapter)
    watched.change("before")
    watched.await_events()
    adapter.call("lock", name=trial.app, ttl=30, wait=0)
    yield
    watched.change("during")
    trial.set({"db.pool": 30})
    adapter.call("put", key=f"{trial.app}/job", value="1", if_revision=0, lock=trial.app)
    adapter.await_values(FIRST | {"db.pool": 30})
    watched.await_events()
    yield
    watched.change("after")
    watched.await_events()
    expect("the callbacks for the change", 1, sum(event["values"]["db.pool"] == 30 for event in adapter.events("config")))
    expect("the lost locks", [], adapter.events("lock-lost"))


def service_hung_node(trial: Trial) -> Parts:
    trial.set({"db.pool": 20})
    service = trial.service(trial.cache)
    eventually("the pool", 20, service.pool)
    yield
    trial.set({"db.pool": 30})

    def answered_pool() -> object:
        pool = service.pool()
        require(pool is not None, "the service did not answer")
        return pool

    eventually("the pool", 30, answered_pool)
    yield


def restart(trial: Trial) -> Parts:
    # With a single endpoint, the library has to return to the restarted node. Its watch has had no event from which to resume.
    adapter = trial.bound(FIRST, PARLEY_ENDPOINT=trial.cluster.endpoints[0], ADAPTER_TIMEOUT="120")
    watched = WatchedKeys(trial, adapter)
    yield
    watched.change("during")
    trial.set({"db.pool": 30})
    expect("the values", FIRST, adapter.values())
    yield
    adapter.await_values(FIRST | {"db.pool": 30})
    watched.change("after")
    watched.await_events()


def start_from_cache(trial: Trial) -> Parts:
    adapter = trial.bound(FIRST)
    trial.await_cached("first-note")
    adapter.stop()
    yield
    adapter = trial.adapter()
    expect("the values", FIRST, adapter.call("bind", **trial.binding(cache=str(trial.cache)))["values"])
    eventually("a warning mentions the cache", True, lambda: "cache" in adapter.log().replace(trial.app, "").lower())
    yield
    trial.set({"db.pool": 30})
    adapter.await_values(FIRST | {"db.pool": 30})


def start_without_cache(trial: Trial) -> Parts:
    trial.set(FIRST)
    adapter = trial.adapter(ADAPTER_TIMEOUT="5")
    adapter.call("health", healthy=True)
    yield
    began = time.monotonic()
    error = adapter.fails("bind", **trial.binding(cache=str(trial.cache), timeout=5))["error"]
    require(time.monotonic() - began < 15, f"a timeout of 5 s took {time.monotonic() - began:.0f} s")
    require(re.search(r"127\.0\.0\.1|quorum|leader|ready", error), f"the error names neither a node nor a cause: {error}")
    yield


def write_during_outage(trial: Trial) -> Parts:
    adapter, key = trial.adapter(ADAPTER_TIMEOUT="8"), f"{trial.app}/a"
    adapter.call("get", key=key)
    yield
    outcome = adapter.fails("put", key=key, value="1")["outcome"]
    yield
    require(outcome == "unknown" or (outcome, trial.stored_keys()) == ("not-applied", {}), f"the outcome {outcome} was wrong")


def lock_lost_in_outage(trial: Trial) -> Parts:
    adapter, ttl = trial.adapter(), 12
    adapter.call("lock", name=trial.app, ttl=ttl, wait=0)
    yield
    eventually("the number of lost locks", 1, lambda: len(adapter.events("lock-lost")))
    after = adapter.events("lock-lost")[0]["at"] - trial.cluster.outage_began
    require(0 < after < ttl, f"the holder of a lock with a TTL of {ttl} s learned of the loss after {after:.1f} s")
    yield


def service_outage(trial: Trial) -> Parts:
    trial.set({"db.pool": 20, "note": "first-note"})
    service = trial.service(trial.cache)
    eventually("the pool", 20, service.pool)
    trial.await_cached("first-note")
    service.stop()
    yield
    service = trial.service(trial.cache)
    eventually("the pool", 20, service.pool)
    yield
    trial.set({"db.pool": 30})
    eventually("the pool", 30, service.pool)


def guide_example(trial: Trial) -> Parts:
    code = Path("docs/guides", GUIDES[trial.library]).read_text().split("```")[1].splitlines()[1:]
    # A Go program has to handle its signals and report its ending itself.
    require(len(code) <= (20 if trial.library == "go" else 10), f"the guide's first example has {len(code)} lines")
    example = trial.program("example", [])
    eventually("the example has printed 'pool 20'", True, lambda: "pool 20" in example.lines)
    yield
    eventually("the example's last line", "pool 30", lambda: example.lines[-1])
    yield


@contextmanager
def change_of_orders(cluster: Cluster) -> Iterator[None]:
    cluster.call("PUT", "/v1/config/orders/prod/db/pool", 30)
    yield


@contextmanager
def compaction(cluster: Cluster) -> Iterator[None]:
    cluster.call("POST", "/v1/compact", {"revision": cluster.call("PUT", "/v1/kv/compacted", b"")["revision"]})
    yield


EVENTS: dict[Callable[[Cluster], AbstractContextManager[None]], tuple[Callable[[Trial], Parts], ...]] = {
    change_of_orders: (guide_example,),
    compaction: (list_after_compaction,),
    Cluster.hung_node: (hung_node, service_hung_node, coordination_hung_node),
    Cluster.restart: (restart,),
    Cluster.outage: (
        start_from_cache,
        start_without_cache,
        write_during_outage,
        lock_lost_in_outage,
        endless_wait,
        service_outage,
        coordination_outage,
    ),
}
