"""Puts each load on the clusters in turn, and prints the results. The script "run" describes the options."""

import os
import shutil
import signal
import sys
import tempfile
import time
from pathlib import Path
from statistics import geometric_mean, median

from clusters import Cluster, Etcd, Parley, cells, create_certificates
from resuming import report_resumed_watches
from scaling import report_fan_out, report_further_nodes, report_idle_watches
from single import report_single_requests
from steady import SITUATIONS, report_steady_traffic

WARMUP = float(os.environ.get("WARMUP", "20"))
WINDOW = float(os.environ.get("WINDOW", "3"))
STEADY_WARMUP = float(os.environ.get("WARMUP", "60"))
STEADY_WINDOW = float(os.environ.get("WINDOW", "50"))
ROUNDS = int(os.environ.get("ROUNDS", "3"))
AIM = float(os.environ.get("AIM", "1"))
PORT = int(os.environ.get("PORT", "8100"))
SECURE = os.environ.get("SECURE") == "1"
LAUNCHER = Path(os.environ.get("PARLEY", "parley")).resolve()
IDLE_SECONDS = 10
CORE_LOADS = [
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
GROUPS = {
    "core": CORE_LOADS,
    "extra": ["mix-64", "txn-16", "renew-stream-64", "delete-prefix-8"],
    "http": ["http-put", "http-get"],
}
ALLOWANCES = {"renew-64": 0.7, "renew-stream-64": 0.7}  # Parley replicates a renewal, and etcd does not.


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
        cluster.measure(load, WARMUP if isinstance(cluster, Parley) else 1)
    rounds = [[cluster.measure(load, WINDOW) for cluster in clusters] for _ in range(ROUNDS)]
    ratios = sorted(parley.rate / etcd.rate for parley, etcd, *_ in rounds)
    by_cluster = list(zip(*rounds, strict=True))
    rates = cells(median(result.rate for result in results) for results in by_cluster)
    latencies = cells((median(result.p99_millis for result in results) for results in by_cluster), 1)
    costs = cells(median(result.server_micros for result in results) for results in by_cluster)
    failed = [sum(result.failed for result in results) for results in by_cluster]
    ratio = median(ratios)
    line = f"{load:15} {ratio:5.2f} ({ratios[0]:.2f} to {ratios[-1]:.2f})  per second {rates:22} p99 ms {latencies:22} servers' µs {costs}"
    print(f"{line}  FAILED {cells(failed)}" if any(failed) else line, flush=True)
    return ratio, ratio >= AIM * ALLOWANCES.get(load, 1) and not failed[0]


def compare_group(clusters: list[Cluster], group: str, loads: list[str]) -> bool:
    """Prints the lines of some loads with their mean, and returns whether every load meets its aim."""
    if group == "http":
        for cluster in clusters:
            cluster.generate("fill-for-wrk")
    results = {load: compare(clusters, load) for load in loads}
    short = [load for load, (_, met) in results.items() if not met]
    mean = geometric_mean(ratio for ratio, _ in results.values())
    print(f"{group}: geometric mean {mean:.2f}; loads below their aim:", " ".join(short) or "none", flush=True)
    return not short


def run(parley: Parley, clusters: list[Cluster], chosen: list[str]) -> bool:
    """Returns whether every measurement meets its aim."""
    print("cells are", " / ".join(cluster.name for cluster in clusters))
    print("first start, seconds:", cells((cluster.start() for cluster in clusters), 1), flush=True)
    if "idle" in chosen:
        report_idle(clusters, "when empty")
    for cluster in clusters:
        if SECURE:
            cluster.generate("enforce-access")
        cluster.generate("fill")
        if isinstance(cluster, Parley):
            cluster.measure("http-put" if set(chosen) <= set(GROUPS["http"]) else "put-64", 4 * WARMUP)
    met = []
    for group, members in GROUPS.items():
        if loads := [name for name in chosen if name in members]:
            met.append(compare_group(clusters, group, loads))
    if "idle" in chosen:
        report_idle(clusters, "after the loads")
    if "fan-out" in chosen:
        met.append(report_fan_out(parley, WARMUP / 2, WINDOW, ROUNDS))
    if "idle-watches" in chosen:
        met.append(report_idle_watches(parley, 5 * WINDOW, ROUNDS))
    if "restart" in chosen:
        report_restart(clusters)
    return all(met)


def choose(arguments: list[str]) -> list[str]:
    """Replaces the groups by their loads, and refuses what cannot be measured."""
    if alone := {"nodes", "resume", "single"} & set(arguments):
        if SECURE or len(arguments) > 1:
            sys.exit(f"{min(alone)} needs a cluster of its own, so it cannot be combined with other names or with SECURE")
        return arguments
    if set(arguments) & {"steady", *SITUATIONS}:
        if SECURE or set(arguments) - {"steady", *SITUATIONS}:
            sys.exit("steady traffic needs clusters of its own, so it cannot be combined with other names or with SECURE")
        return SITUATIONS if "steady" in arguments else arguments
    names = GROUPS["core"] + GROUPS["extra"]
    if not SECURE:
        names += [*GROUPS["http"], "fan-out", "idle-watches", "idle", "restart"]
    chosen = [name for argument in arguments for name in GROUPS.get(argument, [argument])] or names
    if unknown := set(chosen) - set(names):
        sys.exit(f"cannot measure {' '.join(unknown)}; choose among {' '.join(names)}")
    if set(chosen) & set(GROUPS["http"]) and not shutil.which("wrk"):
        sys.exit("the HTTP loads need the program wrk")
    return chosen


def main() -> int:
    chosen = choose(sys.argv[1:])
    signal.signal(signal.SIGTERM, lambda *_: sys.exit("terminated"))  # so that the clusters are removed
    with tempfile.TemporaryDirectory() as work:
        pki = create_certificates(LAUNCHER, Path(work, "pki")) if SECURE else None
        parley = Parley(Path(work, "parley"), PORT, pki, LAUNCHER)
        clusters = [parley, Etcd(Path(work, "etcd"), PORT + 40, pki)]
        if "BEFORE" in os.environ:
            clusters.append(Parley(Path(work, "before"), PORT + 80, pki, Path(os.environ["BEFORE"], "parley").resolve()))
        try:
            if chosen == ["nodes"]:
                report_further_nodes(parley, WARMUP, WINDOW, ROUNDS)
                return 0
            if chosen == ["single"]:
                report_single_requests(clusters, STEADY_WARMUP, ROUNDS)
                return 0
            if chosen == ["resume"]:
                return 0 if report_resumed_watches(parley, ROUNDS) else 1
            if chosen[0] in SITUATIONS:
                return 0 if report_steady_traffic(clusters, chosen, STEADY_WARMUP, STEADY_WINDOW, ROUNDS) else 1
            return 0 if run(parley, clusters, chosen) else 1
        finally:
            for cluster in clusters:
                cluster.kill()


if __name__ == "__main__":
    sys.exit(main())
