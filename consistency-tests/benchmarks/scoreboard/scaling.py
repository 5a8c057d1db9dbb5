"""Measures how Parley's costs grow with the number of watches and nodes."""

import json
import sys
import time
from collections.abc import Callable, Iterable
from itertools import pairwise
from statistics import mean, median
from urllib.error import HTTPError

from clusters import NODES, Cost, Parley

WATCH_APIS = ("etcd", "keys", "config")
FAN_OUT_FACTOR_MAX = 12
IDLE_WATCHES_PERCENT_MAX = 5
CLUSTER_SIZES = (9, 6, 3)
SETTLE_SECONDS = 1


def median_and_range(values: Iterable[float]) -> str:
    ordered = sorted(values)
    return f"{median(ordered):.1f} ({ordered[0]:.1f} to {ordered[-1]:.1f})"


def wait_until(condition: Callable[[], bool], failure: str) -> None:
    deadline = time.monotonic() + 60
    while not condition():
        if time.monotonic() > deadline:
            sys.exit(failure)
        time.sleep(0.25)


def await_closed_watches(parley: Parley) -> None:
    wait_until(lambda: not any(json.loads(parley.request(node, "GET", "/v1/watches"))["count"] for node in NODES), "watches stay open")


def report_fan_out(parley: Parley, warmup: float, window: float, rounds: int) -> bool:
    """Prints what ten times the watchers of one key cost, and returns whether every API meets the aim."""

    def cost(api: str, watchers: int, seconds: float) -> Cost:
        await_closed_watches(parley)
        return parley.cost(f"fan-out-{api}-{watchers}", seconds)

    met = True
    for api in WATCH_APIS:
        cost(api, 100, warmup)
        pairs = [(cost(api, 100, window), cost(api, 1000, window)) for _ in range(rounds)]
        work = [sum(many.node_micros) / sum(few.node_micros) for few, many in pairs]
        delay = [few.rate / many.rate for few, many in pairs]
        millis = " and ".join(f"{median(1000 / cost.rate for cost in costs):.1f}" for costs in zip(*pairs, strict=True))
        print(
            f"100 and 1,000 watchers, {api:6}  ms per change {millis}, factor {median_and_range(delay)}"
            f"  factor of the servers' time {median_and_range(work)}",
            flush=True,
        )
        met &= max(median(work), median(delay)) <= FAN_OUT_FACTOR_MAX
    return met


def report_idle_watches(parley: Parley, window: float, rounds: int) -> bool:
    """Prints what 10,000 idle watches add to the cost of a put, and returns whether every API meets the aim.

    A window should last 15 s, in which each stream of Parley's own API gets one bookmark. The machine's speed can change by more than the
    aim within that time. The generator does the same work for every put, so its processor time in the same window serves as the unit.
    """

    def puts() -> Cost:
        parley.generate("put-64", SETTLE_SECONDS)
        return parley.cost("put-64", window)

    def unwatched() -> Cost:
        await_closed_watches(parley)
        return puts()

    def watched(api: str) -> Cost:
        await_closed_watches(parley)
        with parley.generator(f"hold-{api}", window):
            return puts()

    baselines = [unwatched()]
    results = []
    for number in range(rounds):
        first = number % len(WATCH_APIS)
        results.append({api: watched(api) for api in WATCH_APIS[first:] + WATCH_APIS[:first]})
        baselines.append(unwatched())

    def percent_more(api: str, figure: Callable[[Cost], float]) -> list[float]:
        return [100 * figure(result[api]) / mean(map(figure, baselines[i : i + 2])) - 100 for i, result in enumerate(results)]

    def corrected(cost: Cost) -> float:
        return sum(cost.node_micros) / cost.generator_micros

    met = True
    for api in WATCH_APIS:
        print(
            f"10,000 idle watches, {api:6}  % more servers' time per put {median_and_range(percent_more(api, corrected))}"
            f"  uncorrected {median_and_range(percent_more(api, lambda cost: sum(cost.node_micros)))}"
            f"  % change of the rate {median_and_range(percent_more(api, lambda cost: cost.rate))}"
        )
        met &= median(percent_more(api, corrected)) < IDLE_WATCHES_PERCENT_MAX
    noise = [abs(100 * corrected(later) / corrected(earlier) - 100) for earlier, later in pairwise(baselines)]
    print(f"noise: % between consecutive windows without watches {median_and_range(noise)}", flush=True)
    if median(noise) / 2 > IDLE_WATCHES_PERCENT_MAX:  # a round is compared with the middle between two such windows
        print("the noise is too high to tell whether idle watches meet their aim")
        return False
    return met


def remove_last_node(parley: Parley) -> None:
    name = f"n{len(parley.processes)}"
    process = parley.processes.pop()
    process.terminate()
    process.wait()

    def removed() -> bool:
        try:
            parley.request(1, "DELETE", f"/v1/members/{name}")
            return True
        except HTTPError:  # the node's session has not ended yet
            return False

    wait_until(removed, f"{name} was not removed from the members")


def report_further_nodes(parley: Parley, warmup: float, window: float, rounds: int) -> None:
    """Prints the cost of puts that are sent to the voters. The cluster shrinks between measurements, so all nodes share one warm-up."""
    voters, loads = len(NODES), ("put-64", "put-1")
    parley.start()
    parley.start(range(voters + 1, max(CLUSTER_SIZES) + 1))
    for load in loads:
        parley.generate(load, warmup)
    for size in CLUSTER_SIZES:
        while len(parley.processes) > size:
            remove_last_node(parley)
        for load in loads:
            costs = [parley.cost(load, window) for _ in range(rounds)]
            line = f"{size} nodes, {load:6}  per second {median(cost.rate for cost in costs):5.0f}"
            line += f"  µs per put: generator {median(cost.generator_micros for cost in costs):.0f}"
            line += f", each voter {median_and_range(mean(cost.node_micros[:voters]) for cost in costs)}"
            if size > voters:
                line += f", each other node {median_and_range(mean(cost.node_micros[voters:]) for cost in costs)}"
            print(line, flush=True)
