"""Measures the latencies of an ordinary client, which sends 300 requests a second, on one cluster after the other."""

import json
import sys
import time
from dataclasses import dataclass
from statistics import median

from clusters import NODES, Cluster, Parley, cells

SITUATIONS = ["calm", "calm-http", "lister", "rolling-restart", "loader"]
NEIGHBOURS = ("lister", "loader")
ETCD_WARMUP_SECONDS = 10


@dataclass(frozen=True)
class Window:
    requests: dict[str, dict[str, float]]  # the figures of each request in steady.go
    totals: dict[str, float]
    failed: int


def traffic_of(situation: str) -> str:
    return "steady-http" if situation == "calm-http" else "steady-etcd"


def restart_in_turn(cluster: Cluster, seconds: float) -> None:
    began = time.monotonic()
    for turn, node in enumerate(NODES):
        time.sleep(max(1, began + turn * seconds / (len(NODES) + 1) - time.monotonic()))
        cluster.processes[0].terminate()
        cluster.processes[0].wait()
        del cluster.processes[0]
        cluster.start([node])
    if time.monotonic() - began > seconds:
        sys.exit("the restarts took longer than the traffic; raise WINDOW")


def measure(cluster: Cluster, situation: str, seconds: float) -> Window:
    totals = {}
    failed = 0
    with cluster.generator(traffic_of(situation), seconds) as (_, output):
        before = cluster.processor_seconds()
        if situation == "rolling-restart":
            restart_in_turn(cluster, seconds)
        elif situation in NEIGHBOURS:
            neighbour = cluster.measure(situation, seconds)
            totals["neighbour's requests a second"] = neighbour.rate
            failed = neighbour.failed
        requests = json.loads(output.readline())
    if situation != "rolling-restart":
        totals["% of a core"] = (cluster.processor_seconds() - before) * 100 / seconds
    totals["MB of a node"] = cluster.megabytes("RssAnon")
    return Window(requests, totals, failed + sum(figures["failed"] for figures in requests.values()))


def measure_all(cluster: Cluster, situations: list[str], warmup: float, seconds: float, rounds: int) -> dict[str, list[Window]]:
    if not isinstance(cluster, Parley):
        situations = [situation for situation in situations if situation != "calm-http"]
        warmup = min(warmup, ETCD_WARMUP_SECONDS)
    if not situations:
        return {}
    cluster.start()
    cluster.generate("fill")
    warm = set()
    windows = {}
    for situation in situations:
        if (traffic := traffic_of(situation)) not in warm:
            cluster.generate(traffic, warmup)
            warm.add(traffic)
        windows[situation] = [measure(cluster, situation, seconds) for _ in range(rounds)]
    cluster.kill()  # Even an idle cluster would disturb the next one.
    return windows


def report(situation: str, by_cluster: dict[str, list[Window]]) -> None:
    series = list(by_cluster.values())
    first = series[0][0]
    totals = [f"{name} {cells(median(window.totals[name] for window in windows) for windows in series)}" for name in first.totals]
    failed = cells(sum(window.failed for window in windows) for windows in series)
    print(f"{situation}, {' / '.join(by_cluster)}: {'; '.join(totals)}; failed {failed}")
    for request in first.requests:
        figures = [[window.requests[request] for window in windows] for windows in series]
        p50, p99 = (cells((median(each[name] for each in rounds) for rounds in figures), 1) for name in ("p50", "p99"))
        slowest = cells(max(each["max"] for each in rounds) for rounds in figures)
        print(f"  {request:6} p50 ms {p50:22} p99 ms {p99:26} slowest ms {slowest}")


def report_steady_traffic(clusters: list[Cluster], situations: list[str], warmup: float, seconds: float, rounds: int) -> bool:
    """Returns whether all requests to the first cluster succeeded."""
    measured = {cluster.name: measure_all(cluster, situations, warmup, seconds, rounds) for cluster in clusters}
    for situation in situations:
        report(situation, {name: windows[situation] for name, windows in measured.items() if situation in windows})
    return not any(window.failed for windows in measured[clusters[0].name].values() for window in windows)
