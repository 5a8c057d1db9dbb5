"""Puts each load on the clusters in turn, and prints the results. The script "run" describes the options."""

import os
import sys
import tempfile
import time
from collections.abc import Iterable
from pathlib import Path
from statistics import geometric_mean, median

from clusters import Cluster, Etcd, Parley

WARMUP = float(os.environ.get("WARMUP", "20"))
WINDOW = float(os.environ.get("WINDOW", "3"))
ROUNDS = int(os.environ.get("ROUNDS", "3"))
AIM = float(os.environ.get("AIM", "1"))
PORT = int(os.environ.get("PORT", "8100"))
IDLE_SECONDS = 10
LOADS = [
    "put-64",
    "get-64",
    "stale-get-64",
    "put-8",
    "put-1",
    "get-1",
    "list-500",
    "page-of-many",
    "counter-8",
    "watch-1",
    "watch-1000",
    "lock-8",
    "register-16",
    "renew-64",
    "queue-8",
    "put-32kB-8",
    "put-watched",
]
ALLOWANCES = {"renew-64": 0.7}  # Parley replicates a renewal, and etcd does not.


def cells(values: Iterable[float], digits: int = 0) -> str:
    return " / ".join(f"{value:.{digits}f}" for value in values)


def report_idle(clusters: list[Cluster], when: str) -> None:
    time.sleep(IDLE_SECONDS)  # lets background work finish
    before = {cluster: cluster.processor_seconds() for cluster in clusters}
    time.sleep(IDLE_SECONDS)
    percent = cells(((cluster.processor_seconds() - before[cluster]) * 100 / IDLE_SECONDS for cluster in clusters), 1)
    private = cells(cluster.megabytes("RssAnon") for cluster in clusters)
    resident = cells(cluster.megabytes("VmRSS") for cluster in clusters)
    print(f"idle {when}: % of a core {percent}; MB of a node: private {private}, resident {resident}", flush=True)


def report_restart(clusters: list[Cluster]) -> None:
    for cluster in clusters:
        cluster.kill()
    seconds = []
    for cluster in clusters:
        seconds.append(cluster.start())
        cluster.kill()
    print("start after killing all nodes, seconds:", cells(seconds, 1))


def compare(clusters: list[Cluster], load: str) -> tuple[float, bool]:
    """Prints the line of a load, and returns its ratio and whether it meets the aim."""
    for cluster in clusters:
        cluster.generate(load, WARMUP if isinstance(cluster, Parley) else 1)
    rounds = [[cluster.measure(load, WINDOW) for cluster in clusters] for _ in range(ROUNDS)]
    ratios = sorted(parley.rate / etcd.rate for parley, etcd, *_ in rounds)
    by_cluster = list(zip(*rounds, strict=True))
    rates = cells(median(result.rate for result in results) for results in by_cluster)
    latencies = cells((median(result.p99_millis for result in results) for results in by_cluster), 1)
    costs = cells(median(result.server_micros for result in results) for results in by_cluster)
    failed = [sum(result.failed for result in results) for results in by_cluster]
    ratio = median(ratios)
    line = f"{load:13} {ratio:5.2f} ({ratios[0]:.2f} to {ratios[-1]:.2f})  per second {rates:22} p99 ms {latencies:22} servers' µs {costs}"
    print(f"{line}  FAILED {cells(failed)}" if any(failed) else line, flush=True)
    return ratio, ratio >= AIM * ALLOWANCES.get(load, 1) and not failed[0]


def run(clusters: list[Cluster], chosen: list[str]) -> bool:
    """Returns whether every load meets its aim."""
    print("cells are", " / ".join(cluster.name for cluster in clusters))
    print("first start, seconds:", cells((cluster.start() for cluster in clusters), 1), flush=True)
    if "idle" in chosen:
        report_idle(clusters, "when empty")
    for cluster in clusters:
        cluster.generate("fill")
        if isinstance(cluster, Parley):
            cluster.generate("put-64", 4 * WARMUP)
    results = {load: compare(clusters, load) for load in chosen if load in LOADS}
    if "idle" in chosen:
        report_idle(clusters, "after the loads")
    if "restart" in chosen:
        report_restart(clusters)
    short = [load for load, (_, met) in results.items() if not met]
    if results:
        mean = geometric_mean(ratio for ratio, _ in results.values())
        print(f"geometric mean {mean:.2f}; loads below their aim:", " ".join(short) or "none")
    return not short


def main() -> int:
    names = [*LOADS, "idle", "restart"]
    chosen = sys.argv[1:] or names
    if unknown := set(chosen) - set(names):
        sys.exit(f"unknown: {' '.join(unknown)}; choose among {' '.join(names)}")
    with tempfile.TemporaryDirectory() as work:
        clusters = [Parley(Path(work, "parley"), PORT, Path.cwd()), Etcd(Path(work, "etcd"), PORT + 40)]
        if "BEFORE" in os.environ:
            clusters.append(Parley(Path(work, "before"), PORT + 80, Path(os.environ["BEFORE"])))
        try:
            return 0 if run(clusters, chosen) else 1
        finally:
            for cluster in clusters:
                cluster.kill()


if __name__ == "__main__":
    sys.exit(main())
