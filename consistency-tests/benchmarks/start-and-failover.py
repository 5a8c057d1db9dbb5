#!/usr/bin/env python3
"""Compares two builds by the time that three nodes need to start, to replace ZooKeeper's killed leader, and to restart that node.

  consistency-tests/benchmarks/start-and-failover.py OTHER_LAUNCHER [THIS_LAUNCHER]

The builds take turns with new clusters. Run "parley train" for both first, or the launchers train in the background.
"""

import http.client
import json
import os
import statistics
import subprocess
import sys
import tempfile
import time
from collections import defaultdict
from collections.abc import Callable

PORTS = {"n1": 24681, "n2": 24682, "n3": 24683}
PEERS = ",".join(f"{node[1]}=127.0.0.1:{port + 10}:{port + 20}:{port + 30}/{port}" for node, port in PORTS.items())
CLUSTERS, KILLS = 3, 3


def ask(node: str, method: str, path: str) -> bytes | None:
    """Returns the body of a successful response."""
    connection = http.client.HTTPConnection("127.0.0.1", PORTS[node], timeout=15)
    try:
        connection.request(method, path)
        response = connection.getresponse()
        return response.read() if response.status < 300 else None
    except (OSError, http.client.HTTPException):
        return None
    finally:
        connection.close()


def seconds_until(condition: Callable[[], object]) -> float:
    began = time.monotonic()
    while not condition():
        if time.monotonic() - began > 120:
            sys.exit("the cluster did not recover within two minutes")
        time.sleep(0.05)
    return time.monotonic() - began


class Cluster:
    def __init__(self, launcher: str, directory: str) -> None:
        self.launcher = launcher
        self.directory = directory
        self.processes: dict[str, subprocess.Popen[bytes]] = {}

    def start(self, *nodes: str) -> float:
        for node in nodes:
            command = [self.launcher, "node", "--id", node, "--port", str(PORTS[node]), "--data", f"{self.directory}/{node}"]
            command += ["--zookeeper.embedded.server-id", node[1], "--zookeeper.embedded.peers", PEERS]
            environment = os.environ | {"PARLEY_CLUSTER_SECRET": "a-secret-for-this-benchmark-0123456789"}
            self.processes[node] = subprocess.Popen(command, env=environment, stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL)
        return seconds_until(lambda: all(ask(node, "GET", "/readyz") for node in nodes))

    def settled_leader(self) -> str:
        seconds_until(lambda: all(b'"healthy"' in (ask(node, "GET", "/v1/health") or b"") for node in PORTS))
        for node in PORTS:
            ask(node, "PUT", "/v1/kv/probe")
        time.sleep(2)
        return str(json.loads(ask("n1", "GET", "/v1/status") or b"{}")["zookeeper"]["leader"])

    def fail_over(self, leader: str) -> float:
        survivor = next(node for node in PORTS if node != leader)
        self.kill(leader)
        return seconds_until(lambda: ask(survivor, "PUT", "/v1/kv/probe") is not None)

    def kill(self, *nodes: str) -> None:
        for node in nodes:
            self.processes[node].kill()
            self.processes[node].wait()


def measure(launcher: str, samples: dict[str, list[float]]) -> None:
    with tempfile.TemporaryDirectory() as directory:
        cluster = Cluster(launcher, directory)
        try:
            samples["first start of three nodes"].append(cluster.start(*PORTS))
            for _ in range(KILLS):
                leader = cluster.settled_leader()
                samples["failover"].append(cluster.fail_over(leader))
                samples["restart of the killed node"].append(cluster.start(leader))
        finally:
            cluster.kill(*cluster.processes)


def summary(seconds: list[float]) -> str:
    return f"{statistics.median(seconds):.2f} s ({min(seconds):.2f} to {max(seconds):.2f})"


def main() -> None:
    if len(sys.argv) not in (2, 3):
        sys.exit(__doc__)
    other: dict[str, list[float]] = defaultdict(list)
    this: dict[str, list[float]] = defaultdict(list)
    for _ in range(CLUSTERS):
        measure(sys.argv[1], other)
        measure(sys.argv[2] if len(sys.argv) == 3 else "./parley", this)
    for name, seconds in this.items():
        ratio = statistics.median(seconds) / statistics.median(other[name])
        print(f"{name}: {summary(seconds)}, the other build {summary(other[name])}, ratio {ratio:.2f}")


if __name__ == "__main__":
    main()
