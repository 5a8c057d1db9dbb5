"""The cases for the rule that one name has one holder."""

import signal
import time
from collections.abc import Iterator
from typing import Any
from urllib.parse import quote

from cases import mentions
from coordination_cases import LONG_TTL, refused
from job_cases import leader
from programs import Adapter
from trial import Trial
from waiting import eventually, expect, require


def claims(trial: Trial, route: str, name: str) -> Any:
    return trial.cluster.call("GET", f"/v1/{route}/{quote(name, safe='')}")


def await_waiter(trial: Trial, route: str, name: str) -> None:
    eventually(f"the number that wait for {route}/{name}", 1, lambda: len(claims(trial, route, name)["waiting"]))


def tokens(adapter: Adapter, event: str) -> list[int]:
    return [each["token"] for each in adapter.events(event)]


def await_term(adapter: Adapter, number: int = 1) -> int:
    eventually(f"{adapter.name} has begun its term number {number}", True, lambda: len(tokens(adapter, "term-began")) >= number)
    return tokens(adapter, "term-began")[number - 1]


def require_grant(adapter: Adapter) -> None:
    reply = adapter.reply()
    require(reply["ok"], f"{adapter.name} did not get the lock: {reply}")


def held_as(adapter: Adapter, name: str, **kind: object) -> object:
    return adapter.fails("lock", name=name, ttl=LONG_TTL, wait=0, **kind).get("held_as")


def kinds_exclude_each_other(trial: Trial) -> None:
    script, service, name = trial.adapter(), trial.adapter(), trial.app
    script.call("lock", name=name, ttl=LONG_TTL, wait=0)
    expect("the kind that holds the name", "lock", held_as(service, name, limit=1))
    service.call("singleton", name=name, ttl=LONG_TTL)
    await_waiter(trial, "elections", name)
    expect("the terms beside the lock", [], tokens(service, "term-began"))
    script.call("unlock", name=name)
    await_term(service)

    expect("the kind that holds the name", "election", held_as(script, name))
    script.send("lock", name=name, ttl=LONG_TTL, wait=50, limit=2)
    await_waiter(trial, "semaphores", name)
    service.call("stop", what="singleton")
    require_grant(script)
    expect("the kind that holds the name", "semaphore", held_as(service, name, shared=True))


def job_waits_for_a_lock(trial: Trial) -> None:
    script, service, name = trial.adapter(), trial.adapter(), f"{trial.app}-job"
    script.call("lock", name=name, ttl=LONG_TTL, wait=0)
    service.call("once-per", name=name, period=1, ttl=LONG_TTL)
    await_waiter(trial, "elections", name)
    expect("the runs beside the lock", [], service.events("ran"))
    script.call("unlock", name=name)
    eventually("the job has run", True, lambda: bool(service.events("ran")))


def process_holds_its_name(trial: Trial) -> None:
    name, process = trial.app, f"/v1/processes/{trial.app}"
    trial.cluster.call("POST", "/v1/singletons", {"name": name, "kind": "heartbeat", "arguments": {"key": f"{name}/beat"}})
    eventually("the process has written", True, lambda: f"{name}/beat" in trial.stored_keys())
    expect("the kind that holds the name", "process", held_as(trial.adapter(), name))
    program = trial.adapter(PARLEY_PROCESS=name, PARLEY_TOKEN=str(trial.cluster.call("GET", process)["token"]))
    program.call("lock", name=name, ttl=LONG_TTL, wait=0)
    program.call("unlock", name=name)
    trial.cluster.call("DELETE", process)


def singleton_is_found_and_guarded(trial: Trial) -> None:
    adapter, name, key = trial.adapter(), trial.app, f"{trial.app}/position"
    trial.cluster.call("PUT", f"/v1/locks/{name}/guards/all", {"prefix": f"{name}/"})
    adapter.call("singleton", name=name, ttl=LONG_TTL)
    token = await_term(adapter)
    expect("the singleton's token", token, trial.cluster.call("GET", f"/v1/singletons/{name}")["token"])
    require(name in [item["name"] for item in trial.cluster.call("GET", "/v1/singletons")["items"]], "the list lacks the singleton")
    adapter.call("put", key=key, value="fenced", term=token)
    expect("a write without the term", "not-applied", adapter.fails("put", key=key, value="unfenced")["outcome"])
    expect("the stored keys", {key: "fenced"}, trial.stored_keys())


def returning_singleton(trial: Trial) -> None:
    first, second, name = trial.adapter(), trial.adapter(), trial.app
    first.call("singleton", name=name, ttl=LONG_TTL, style="returning")
    token = await_term(first)
    second.call("singleton", name=name, ttl=6, style="returning")
    eventually("the election shows the return", True, lambda: leader(trial, name).get("returned"))
    # An instance that resigned would do so at once, and campaign again after a second.
    time.sleep(3)
    first.call("put", key=f"{name}/writer", value="first", term=token)
    expect("the terms", ([token], [], []), (tokens(first, "term-began"), tokens(first, "term-ended"), tokens(second, "term-began")))
    expect("how often the log mentions the return", 1, sum("return" in line for line in first.log().replace(name, "").splitlines()))

    first.call("stop", what="singleton")
    successor = await_term(second)
    eventually("the terms that closing has ended", [token], lambda: tokens(first, "term-ended"))
    trial.cluster.call("DELETE", f"/v1/elections/{name}/holders/{successor}")
    await_term(second, 2)
    expect("the terms that a loss has ended", [successor], tokens(second, "term-ended"))


def paused_returning_singleton(trial: Trial) -> None:
    first, second = trial.adapter(), trial.adapter()
    first.call("singleton", name=trial.app, ttl=6, style="returning")
    await_term(first)
    second.call("singleton", name=trial.app, ttl=LONG_TTL, style="returning")
    await_waiter(trial, "elections", trial.app)
    first.tell(signal.SIGSTOP)
    await_term(second)
    first.tell(signal.SIGCONT)
    eventually("the work has stopped", True, lambda: tokens(first, "term-ended") == tokens(first, "term-began"))


def resigning_singleton(trial: Trial) -> None:
    adapter = trial.adapter()
    adapter.call("singleton", name=trial.app, ttl=LONG_TTL, style="resigning")
    await_term(adapter, 3)
    expect("the first terms that ended", tokens(adapter, "term-began")[:2], tokens(adapter, "term-ended")[:2])


def nested_locks(trial: Trial) -> None:
    adapter = trial.adapter()
    for outer in ("lock", "singleton"):
        for inner in ("lock", "semaphore"):
            name = f"{trial.app}-{outer}-{inner}"
            reply = adapter.fails("nested-lock", name=name, outer=outer, inner=inner, elsewhere=False)
            mentions(reply, "already holds")
            adapter.call("nested-lock", name=name, outer=outer, inner=inner, elsewhere=True)


def shared_locks(trial: Trial) -> None:
    readers, writer, name = [trial.adapter(), trial.adapter()], trial.adapter(), trial.app
    for reader in readers:
        reader.call("lock", name=name, ttl=LONG_TTL, wait=0, shared=True)
        reader.call("put", key=f"{name}/reader", value=reader.name, lock=name)
    writer.send("lock", name=name, ttl=LONG_TTL, wait=50)
    await_waiter(trial, "locks", name)
    for reader in readers:
        reader.call("unlock", name=name)
    require_grant(writer)
    readers[0].fails("lock", name=name, ttl=LONG_TTL, wait=0, shared=True)


def semaphores(trial: Trial) -> None:
    large, small, name = trial.adapter(), trial.adapter(), trial.app
    token = large.call("lock", name=name, ttl=10, wait=0, limit=3, permits=2)["token"]
    small.fails("lock", name=name, ttl=LONG_TTL, wait=0, limit=3, permits=2)
    mentions(small.fails("lock", name=name, ttl=LONG_TTL, wait=50, limit=4), "limit")
    small.call("lock", name=name, ttl=LONG_TTL, wait=0, limit=3)
    large.call("put", key=f"{name}/work", value="in time", lock=name)
    trial.cluster.call("DELETE", f"/v1/semaphores/{name}/holders/{token}")
    expect("a fenced write", "not-applied", large.fails("put", key=f"{name}/work", value="late", lock=name)["outcome"])
    eventually("the lost locks", [name], lambda: [event["name"] for event in large.events("lock-lost")])
    small.call("unlock", name=name)
    expect("the holders", [], claims(trial, "semaphores", name)["holders"])
    expect("the stored keys", {f"{name}/work": "in time"}, trial.stored_keys())


def ordinary_names(trial: Trial) -> None:
    adapter, key = trial.adapter(), f"{trial.app}/work"
    # These look like each other's encodings, like the routes below a lock, and like lists of fences.
    names = [f"{trial.app}-{end}" for end in ("a", "a/7", "a%2F7", "a:7", "a/holders/7", "a:1,b", "b+c@example.com", "Grüße 7?#")]
    held = {name: adapter.call("lock", name=name, ttl=LONG_TTL, wait=0)["token"] for name in names}
    for name, token in held.items():
        lock = claims(trial, "locks", name)
        expect("the lock", (name, [token]), (lock["name"], [holder["token"] for holder in lock["holders"]]))
        adapter.call("put", key=key, value=name, lock=name)
        trial.cluster.call("DELETE", f"/v1/locks/{quote(name, safe='')}/holders/{token}")
        expect(f"a write under the lost {name}", "not-applied", adapter.fails("put", key=key, value="late", lock=name)["outcome"])
    mentions(refused("forbidden", adapter.fails("lock", name=f"{trial.app}/7", ttl=LONG_TTL, wait=0)), "write lock")

    adapter.call("singleton", name=f"{trial.app}-eu/indexer", ttl=LONG_TTL)
    adapter.call("put", key=key, value="by the singleton", term=await_term(adapter))
    adapter.call("once-per", name=f"{trial.app}-eu/report:1", period=1, ttl=LONG_TTL)
    eventually("the job has run twice", True, lambda: len(adapter.events("ran")) >= 2)


def endless_wait(trial: Trial) -> Iterator[None]:
    token = trial.cluster.call("POST", f"/v1/locks/{trial.app}", {"owner": "administrator", "ttl": "1h"})["token"]
    early, late = trial.adapter(ADAPTER_TIMEOUT="3"), trial.adapter(ADAPTER_TIMEOUT="3")
    late.call("health", healthy=True)
    early.send("lock", name=trial.app, ttl=10, wait="forever")
    await_waiter(trial, "locks", trial.app)
    yield
    late.send("lock", name=f"{trial.app}-free", ttl=10, wait="forever")
    # Outlasts the clients' timeout several times.
    time.sleep(10)
    yield
    trial.cluster.call("DELETE", f"/v1/locks/{trial.app}/holders/{token}")
    require_grant(early)
    require_grant(late)


HOLDER_CASES = (
    paused_returning_singleton,
    returning_singleton,
    nested_locks,
    semaphores,
    kinds_exclude_each_other,
    job_waits_for_a_lock,
    process_holds_its_name,
    singleton_is_found_and_guarded,
    resigning_singleton,
    shared_locks,
    ordinary_names,
)
