"""The cases for the record of a periodic job, and for work that outlives its term."""

import json
import time
from typing import Any

from coordination_cases import LONG_TTL
from programs import Adapter, Json
from relay import Relay
from trial import Trial
from waiting import eventually, expect, require

YEAR = 366 * 86_400


def leader(trial: Trial, election: str) -> Any:
    return trial.cluster.call("GET", f"/v1/elections/{election}").get("leader") or {}


def periods(adapter: Adapter) -> list[int]:
    return [event["period"] // 1000 for event in adapter.events("ran")]


def await_runs(adapter: Adapter, count: int) -> None:
    eventually(f"{adapter.name} has had {count} runs", True, lambda: len(periods(adapter)) >= count)


class Job:
    def __init__(self, trial: Trial) -> None:
        self._trial = trial
        self.name = f"{trial.app}-job"
        self.key = f"once-per/{self.name}"

    def start(self, adapter: Adapter, period: int, style: str = "", ttl: int = LONG_TTL) -> Adapter:
        adapter.call("once-per", name=self.name, period=period, ttl=ttl, style=style)
        return adapter

    def record(self) -> Any:
        items = self._trial.cluster.call("GET", f"/v1/kv?prefix={self.key}")["items"]
        return json.loads(items[0]["value"]) if items else {}

    def store(self, record: Json) -> None:
        self._trial.cluster.call("PUT", f"/v1/kv/{self.key}", record)

    def await_record(self, **expected: object) -> Json:
        seen = []

        def fields() -> Json:
            seen.append(self.record())
            return {name: seen[-1].get(name) for name in expected}

        eventually("the job's record", expected, fields)
        return dict(seen[-1])


def job_results(trial: Trial) -> None:
    job = Job(trial)
    adapter = job.start(trial.adapter(), YEAR, "failing")
    failed = job.await_record(state="failed", instance=adapter.name)
    expect("the fields", {"start", "instance", "claim", "term", "state", "next"}, set(failed))
    expect("the next due time", failed["start"] + YEAR, failed["next"])
    eventually("the instance has resigned and won again", True, lambda: leader(trial, job.name).get("token", 0) > failed["term"])
    adapter.call("stop", what="once-per")
    expect("the runs", [failed["start"]], periods(adapter))

    job.start(adapter, 1, "long")
    await_runs(adapter, 2)
    running = job.await_record(state="running", previous="failed", term=leader(trial, job.name)["token"])
    adapter.call("stop", what="once-per")
    done = job.await_record(**running | {"state": "done"})

    job.start(adapter, YEAR)
    job.await_record(**done | {"next": failed["next"]})
    adapter.call("stop", what="once-per")

    # A node whose clock was ahead leaves such a record.
    job.store({"start": int(time.time()) + 30 * 86_400})
    job.start(adapter, 1, "long")
    eventually("a warning names the remedy", True, lambda: f"delete the key {job.key}" in adapter.log())
    expect("the number of runs", 2, len(periods(adapter)))
    trial.cluster.call("DELETE", f"/v1/kv/{job.key}")
    await_runs(adapter, 3)

    successor = {"start": job.record()["start"] + 1, "instance": "other", "claim": "other"}
    job.store(successor)
    adapter.call("stop", what="once-per")
    expect("a successor's claim after a late result", successor, job.record())


def broken_instance(trial: Trial) -> None:
    job = Job(trial)
    broken = job.start(trial.adapter(), 2, "failing")
    await_runs(broken, 2)
    healthy = job.start(trial.adapter(), 2)
    job.await_record(state="done", instance=healthy.name, previous=None)
    expect("the periods that ran twice", set(), set(periods(broken)) & set(periods(healthy)))


def result_after_outage(trial: Trial) -> None:
    job = Job(trial)
    with Relay(trial.cluster.endpoints[0]) as relay:
        adapter = job.start(trial.adapter(PARLEY_ENDPOINT=relay.endpoint), YEAR, "long", ttl=8)
        await_runs(adapter, 1)
        with relay.cut():
            eventually("the leader", {}, lambda: leader(trial, job.name))
            # This outlasts the first attempt to write the result.
            time.sleep(6)
            job.await_record(state="running")
        job.await_record(state="done")
    expect("the number of runs", 1, len(periods(adapter)))


def stubborn_work(trial: Trial) -> None:
    ttl = 15
    with Relay(trial.cluster.endpoints[0]) as relay:
        first, second = trial.adapter(PARLEY_ENDPOINT=relay.endpoint), trial.adapter()
        first.call("singleton", name=trial.app, ttl=ttl, style="stubborn")
        eventually("the number of terms", 1, lambda: len(first.events("term-began")))
        second.call("singleton", name=trial.app, ttl=8, style="stubborn")
        lease = leader(trial, trial.app)["lease"]

        def keep_lease() -> int:
            """No lease expires during an outage of the cluster, for which the relay stands in."""
            trial.cluster.call("POST", f"/v1/leases/{lease}:keepalive")
            return len(first.events("term-ended"))

        with relay.cut():
            eventually("the number of lost terms", 1, keep_lease)
            time.sleep(ttl / 3)
            reconnected = time.monotonic()
        eventually("the number of the successor's terms", 1, lambda: len(second.events("term-began")))
    waited = second.events("term-began")[0]["at"] - reconnected
    require(ttl - 1 < waited < 2 * ttl, f"with a TTL of {ttl} s, the successor began after {waited:.1f} s")
    require("lost" in first.log(), "the loss was not logged")
    second.call("stop", what="singleton")
    eventually("the leader", {}, lambda: leader(trial, trial.app))


JOB_CASES = (job_results,)
SLOW_JOB_CASES = (stubborn_work, result_after_outage, broken_instance)
