"""Measures single requests by HTTP, one at a time and 20 a second, on one cluster after the other."""

import base64
import json
import queue
import sys
import threading
import time
from collections.abc import Callable
from contextlib import suppress
from http.client import HTTPConnection, HTTPException, HTTPResponse
from statistics import median, quantiles

from clusters import NODES, Cluster, Parley, cells
from steady import ETCD_WARMUP_SECONDS

REQUESTS_PER_ROUND = 210
INTERVAL_SECONDS = 0.05
TIMEOUT_SECONDS = 120

Request = tuple[str, str, str | None]  # the method, the path and the body


def encoded(text: str) -> str:
    return base64.b64encode(text.encode()).decode()


def etcd_put(key: str, value: int) -> Request:
    return "POST", "/v3/kv/put", json.dumps({"key": encoded(key), "value": encoded(str(value))})


def requests_of(cluster: Cluster) -> dict[str, Callable[[int], Request]]:
    """On Parley, the change is set_cluster_wide. On etcd, it is a put."""
    if isinstance(cluster, Parley):
        return {
            "get": lambda _: ("GET", "/v1/kv/up", None),
            "put": lambda value: ("PUT", "/v1/kv/a", str(value)),
            "change": lambda value: ("PUT", "/v1/config/shop/prod/setting", str(value)),
        }
    return {
        "get": lambda _: ("POST", "/v3/kv/range", json.dumps({"key": encoded("up")})),
        "put": lambda value: etcd_put("a", value),
        "change": lambda value: etcd_put("setting", value),
    }


def watch_of(cluster: Cluster) -> Request:
    if isinstance(cluster, Parley):
        return "GET", "/v1/config-watch?prefix=shop/", None
    return "POST", "/v3/watch", json.dumps({"create_request": {"key": encoded("setting")}})


def send(connection: HTTPConnection, request: Request) -> HTTPResponse:
    method, path, body = request
    connection.request(method, path, body.encode() if body else None, {"Accept": "text/event-stream"} if "config-watch" in path else {})
    response = connection.getresponse()
    if response.status >= 300:
        sys.exit(f"{method} {path}: {response.status} {response.read().decode()}")
    return response


def follow(stream: HTTPResponse, arrivals: queue.Queue[float]) -> None:
    with suppress(OSError, HTTPException):  # the cluster has been killed
        for line in stream:
            if b'"events":[{' in line:
                arrivals.put(time.perf_counter())


class Client:
    """Sends requests to the nodes in turn. A change ends when the watch on the next node has its event."""

    def __init__(self, cluster: Cluster) -> None:
        def connect(node: int) -> HTTPConnection:
            return HTTPConnection(cluster.address(node), timeout=TIMEOUT_SECONDS)

        self.requests = requests_of(cluster)
        self.connections = [connect(node) for node in NODES]
        self.arrivals = [queue.Queue[float]() for _ in NODES]
        for node, arrivals in zip(NODES, self.arrivals, strict=True):
            threading.Thread(target=follow, args=(send(connect(node), watch_of(cluster)), arrivals), daemon=True).start()
        time.sleep(1)  # lets the watches register

    def millis_of(self, name: str, number: int) -> float:
        began = time.perf_counter()
        send(self.connections[number % len(NODES)], self.requests[name](number)).read()
        ended = time.perf_counter()
        if name == "change":
            ended = [arrivals.get(timeout=TIMEOUT_SECONDS) for arrivals in self.arrivals][(number + 1) % len(NODES)]
        time.sleep(max(INTERVAL_SECONDS / 5, began + INTERVAL_SECONDS - time.perf_counter()))
        return (ended - began) * 1000

    def run_round(self) -> dict[str, list[float]]:
        return {name: [self.millis_of(name, number) for number in range(REQUESTS_PER_ROUND)] for name in self.requests}


def measure(cluster: Cluster, warmup: float, rounds: int) -> list[dict[str, list[float]]]:
    cluster.start()
    cluster.generate("fill")
    cluster.generate("steady-etcd", warmup if isinstance(cluster, Parley) else min(warmup, ETCD_WARMUP_SECONDS))
    client = Client(cluster)
    measured = [client.run_round() for _ in range(rounds)]
    cluster.kill()  # Even an idle cluster would disturb the next one.
    return measured


def report_single_requests(clusters: list[Cluster], warmup: float, rounds: int) -> None:
    measured = [measure(cluster, warmup, rounds) for cluster in clusters]
    print("cells are", " / ".join(cluster.name for cluster in clusters))
    for name in measured[0][0]:
        p50 = cells((median(median(times[name]) for times in of_cluster) for of_cluster in measured), 1)
        p95 = cells((median(quantiles(times[name], n=20)[-1] for times in of_cluster) for of_cluster in measured), 1)
        first = cells(of_cluster[0][name][0] for of_cluster in measured)
        print(f"  {name:6} p50 ms {p50:22} p95 ms {p95:22} first ms {first}")
