"""The cases for cluster-wide changes, singletons, periodic jobs and service discovery."""

import signal
from collections import Counter
from collections.abc import Iterator

from cases import mentions
from programs import Adapter, Json
from relay import Relay
from trial import Trial
from waiting import eventually, expect, require

SHORT_TTL = 4
# Outlasts every wait of the suite, so that an expiry cannot pass for a resignation.
LONG_TTL = 300


def try_change(adapter: Adapter, changes: Json, **options: object) -> Json:
    """On a busy machine a vote can time out, which the library rightly reports."""
    for _ in range(5):
        adapter.send("set-cluster-wide", changes=changes, **options)
        if (reply := adapter.reply()).get("type") != "too-few-votes":
            break
    return reply


def commit(adapter: Adapter, changes: Json, **options: object) -> Json:
    reply = try_change(adapter, changes, **options)
    require(reply["ok"], f"the change {changes} failed: {reply}")
    return reply


def refused(kind: str, reply: Json) -> Json:
    expect(f"the refusal in {reply}", (kind, "not-applied"), (reply.get("type"), reply.get("outcome")))
    return reply


def stored_config(trial: Trial) -> object:
    return trial.cluster.call("GET", f"/v1/config-apps/{trial.app}?profiles=prod")


def await_list(adapter: Adapter, addresses: list[str]) -> None:
    eventually(f"the list of {adapter.name}", [sorted(addresses)], lambda: [it["addresses"] for it in adapter.events("instances")[-1:]])


class Fleet:
    """Instances that each have a singleton, a periodic job, a registration and the list of all of them."""

    def __init__(self, trial: Trial, size: int, ttl: int, period: int) -> None:
        self._trial, self._ttl, self._period = trial, ttl, period
        self.all: list[Adapter] = []
        self.running: list[Adapter] = []
        for _ in range(size):
            self.add()

    def add(self) -> None:
        adapter, name = self._trial.adapter(), self._trial.app
        adapter.call("instances", service=name)
        adapter.call("singleton", name=name, ttl=self._ttl)
        adapter.call("once-per", name=f"{name}-job", period=self._period, ttl=self._ttl)
        adapter.call("register", service=name, address=f"http://{adapter.name}:8080", ttl=self._ttl)
        self.all.append(adapter)
        self.running.append(adapter)

    def await_leader(self, after: int = 0) -> tuple[Adapter, int]:
        """Returns the instance with the newest term, once a write with that term has succeeded."""
        terms: dict[int, Adapter] = {}

        def has_written() -> object:
            terms.update({it["token"]: each for each in self.running for it in each.events("term-began") if it["token"] > after})
            if not terms:
                return False
            terms[max(terms)].send("put", key=f"{self._trial.app}/writer", value=str(max(terms)), term=max(terms))
            return terms[max(terms)].reply()["ok"]

        eventually("a new leader has written", True, has_written)
        return terms[max(terms)], max(terms)

    def await_lists(self) -> None:
        for adapter in self.running:
            await_list(adapter, [f"http://{each.name}:8080" for each in self.running])

    def runs(self) -> list[int]:
        return [event["period"] for adapter in self.all for event in adapter.events("ran")]

    def await_run(self, earlier: int) -> None:
        eventually("the job has run", True, lambda: len(self.runs()) > earlier)

    def check_runs(self) -> None:
        expect("the periods that ran twice", [], [period for period, count in Counter(self.runs()).items() if count > 1])
        expect("the starts that begin no period", [], [start for start in self.runs() if start % (self._period * 1000)])


def kills_and_pauses(trial: Trial) -> None:
    fleet = Fleet(trial, 3, SHORT_TTL, period=2)
    fleet.await_lists()
    fleet.await_run(0)
    for fault in (signal.SIGSTOP, signal.SIGKILL):
        victim, token = fleet.await_leader()
        victim.tell(fault)
        fleet.running.remove(victim)
        _, successor = fleet.await_leader(after=token)
        fleet.await_lists()
        fleet.await_run(len(fleet.runs()))
        if fault == signal.SIGSTOP:
            resume_as_stale_leader(trial, victim, token)
            fleet.running.append(victim)
            fleet.await_lists()
        expect("the last fenced write", {f"{trial.app}/writer": str(successor)}, trial.stored_keys())
    # Only the instance that was paused stays, so it must have campaigned again.
    fleet.running.pop(0).stop()
    fleet.await_leader(after=token)
    fleet.await_lists()
    fleet.await_run(len(fleet.runs()))
    fleet.check_runs()


def resume_as_stale_leader(trial: Trial, adapter: Adapter, token: int) -> None:
    # The write is waiting when the process wakes up, before the library can have noticed the loss.
    adapter.send("put", key=f"{trial.app}/writer", value="stale", term=token)
    adapter.tell(signal.SIGCONT)
    refused("fenced", adapter.reply())
    eventually("the function was told to stop", True, lambda: token in [it["token"] for it in adapter.events("term-ended")])


def orderly_handover(trial: Trial) -> None:
    def leads(election: str) -> object:
        return (trial.cluster.call("GET", f"/v1/elections/{election}").get("leader") or {}).get("candidate")

    fleet = Fleet(trial, 1, LONG_TTL, period=86_400)
    first, token = fleet.await_leader()
    fleet.await_run(0)
    fleet.add()
    fleet.await_lists()
    second = fleet.running[1]
    expect("the leader, and the other's terms", (first.name, []), (leads(trial.app), second.events("term-began")))
    first.call("stop", what="once-per")
    eventually("the job's leader", second.name, lambda: leads(f"{trial.app}-job"))
    fleet.running.pop(0).stop()
    eventually("the ended terms", [token], lambda: [event["token"] for event in first.events("term-ended")])
    fleet.await_leader(after=token)
    fleet.await_lists()
    second.call("stop", what="register")
    await_list(second, [])
    second.call("stop", what="singleton")
    eventually("the leader", None, lambda: leads(trial.app))
    fleet.check_runs()


def operator_interferes(trial: Trial) -> None:
    adapter, key = trial.adapter(), f"services/{trial.app}/a:1"
    adapter.call("singleton", name=trial.app, ttl=12)
    adapter.call("register", service=trial.app, address="a:1", ttl=12)
    adapter.call("instances", service=trial.app)
    await_list(adapter, ["a:1"])
    eventually("the number of terms", 1, lambda: len(adapter.events("term-began")))
    trial.cluster.call("DELETE", f"/v1/elections/{trial.app}/holders/{adapter.events('term-began')[0]['token']}")
    trial.cluster.call("DELETE", f"/v1/kv/{key}")
    # A library may skip the empty list, if it receives the deletion together with the new registration.
    eventually("the registrations", [key], lambda: [item["key"] for item in trial.cluster.call("GET", f"/v1/kv?prefix={key}")["items"]])
    await_list(adapter, ["a:1"])
    eventually("the numbers of terms", [2, 1], lambda: [len(adapter.events(kind)) for kind in ("term-began", "term-ended")])


def cluster_wide(trial: Trial) -> None:
    adapter, pool, note = trial.adapter(), f"{trial.app}/prod/pool", f"{trial.app}/prod/a b?ü"
    expect("a missing entry", None, adapter.call("get-config", path=pool)["value"])
    first = commit(adapter, {pool: 20}, if_revision=0, wait_for_all=True)["revision"]
    refused("precondition-failed", try_change(adapter, {pool: 21}, if_revision=0))
    commit(adapter, {pool: 30}, if_revision=first)
    refused("precondition-failed", try_change(adapter, {pool: 31}, if_revision=first))
    value = ["20", "Grüße <✓>", {"on": False}, None]
    both = commit(adapter, {pool: None, note: value})["revision"]
    read = adapter.call("get-config", path=note)
    expect("the entry", (value, both), (read["value"], read["revision"]))
    commit(adapter, {note: None})
    size = f"{trial.app}/prod/max-size"
    commit(adapter, {size: 1})
    commit(adapter, {size: "1MB"})
    eventually("a warning names the value whose type changes", True, lambda: "max-size" in adapter.log())
    commit(adapter, {size: None})

    mentions(refused("rejected", try_change(adapter, {note: "fine", "limits/pool": "thirty"})), "limits/pool.*integer")
    trial.cluster.call("PUT", f"/v1/config-freezes?prefix={trial.app}/prod/&comment=sale")
    refused("frozen", try_change(adapter, {pool: 40}))
    expect("the configuration", {}, stored_config(trial))


def doubtful_change(trial: Trial) -> None:
    adapter, password, note = trial.adapter(), f"{trial.app}/prod/password", f"{trial.app}/prod/note"
    for changes in ({password: "hunter2"}, {password: "hunter3", note: "both"}):
        before = stored_config(trial)
        for allowed in ([], ["would-unseal"]):
            reply = refused("doubtful-change", try_change(adapter, changes, allow=allowed))
            expect("the kind", "plain-password", reply["doubt"])
            mentions(reply, password)
            require("hunter" not in reply["error"], f"the error reveals the value: {reply}")
        expect("the configuration after the refusals", before, stored_config(trial))
        commit(adapter, changes, allow=["would-unseal", "plain-password"])
        expect("the password", changes[password], adapter.call("get-config", path=password)["value"])
    mistyped = refused("malformed-parameter", try_change(adapter, {password: None}, allow=["plain-pasword"]))
    require(not mistyped.get("doubt"), f"another refusal has a kind: {mistyped}")
    commit(adapter, {password: None}, allow=["plain-password"])
    expect("the configuration", {"note": "both"}, stored_config(trial))


def missing_permissions(trial: Trial) -> None:
    adapter = trial.adapter()
    mentions(refused("forbidden", try_change(adapter, {"other/prod/pool": 1})), "write config other/")
    mentions(refused("forbidden", adapter.fails("instances", service="other")), "read key services/other/")
    mentions(refused("forbidden", adapter.fails("singleton", name="other", ttl=15)), "write lock other")
    mentions(refused("forbidden", adapter.fails("once-per", name="other", period=60, ttl=15)), "read key once-per/other")
    mentions(refused("forbidden", adapter.fails("register", service="other", address="a:1", ttl=15)), "write key services/other/")
    adapter.stop()


def list_after_compaction(trial: Trial) -> Iterator[None]:
    keys = f"/v1/kv/services/{trial.app}"
    trial.cluster.call("PUT", f"{keys}/gone", b"a:1")
    with Relay(trial.cluster.endpoints[0]) as relay:
        adapter = trial.adapter(PARLEY_ENDPOINT=relay.endpoint)
        adapter.call("instances", service=trial.app)
        await_list(adapter, ["a:1"])
        with relay.cut():
            trial.cluster.call("DELETE", f"{keys}/gone")
            for name in ("new", "duplicate"):
                trial.cluster.call("PUT", f"{keys}/{name}", b"b:1")
            yield
        await_list(adapter, ["b:1"])
        trial.cluster.call("PUT", f"{keys}/later", b"c:1")
        await_list(adapter, ["b:1", "c:1"])
    yield


def coordination_hung_node(trial: Trial) -> Iterator[None]:
    fleet = Fleet(trial, 1, ttl=30, period=1)
    adapter, token = fleet.await_leader()
    yield
    trial.cluster.call("PUT", f"/v1/kv/services/{trial.app}/other", b"a:1")
    commit(adapter, {f"{trial.app}/prod/pool": 20}, if_revision=0)
    await_list(adapter, ["a:1", f"http://{adapter.name}:8080"])
    fleet.await_run(len(fleet.runs()))
    yield
    expect("the term", token, fleet.await_leader()[1])
    fleet.check_runs()


def coordination_outage(trial: Trial) -> Iterator[None]:
    adapter = trial.adapter(ADAPTER_TIMEOUT="5")
    trial.cluster.call("PUT", f"/v1/kv/services/{trial.app}/other", b"a:1")
    adapter.call("instances", service=trial.app)
    yield
    outcome = adapter.fails("set-cluster-wide", changes={f"{trial.app}/prod/pool": 20})["outcome"]
    adapter.call("singleton", name=trial.app, ttl=SHORT_TTL)
    adapter.call("register", service=trial.app, address="b:1", ttl=15)
    expect("the terms", [], adapter.events("term-began"))
    expect("the lists", [["a:1"]], [event["addresses"] for event in adapter.events("instances")])
    yield
    await_list(adapter, ["a:1", "b:1"])
    eventually("a term has begun", True, lambda: bool(adapter.events("term-began")))
    require(outcome == "unknown" or (outcome, stored_config(trial)) == ("not-applied", {}), f"the outcome {outcome} was wrong")


def guide_calls(trial: Trial) -> None:
    example = trial.program("calls", [])
    for line in ("committed in revision", "indexing in term", "report for 2", "10.0.0.7:8080", "the unit test has passed"):
        eventually(f"the examples have printed '{line}'", True, lambda: line in example.messages())  # noqa: B023
    expect("the flag", True, trial.cluster.call("GET", f"/v1/config/{trial.app}/prod/checkout"))
    eventually("the singleton's write", {f"{trial.app}/index": "building"}, trial.stored_keys)


COORDINATION_CASES = (
    kills_and_pauses,
    operator_interferes,
    orderly_handover,
    cluster_wide,
    doubtful_change,
    missing_permissions,
    guide_calls,
)
