#!/usr/bin/env python3
"""Compares the changes of the configuration in two builds, each with three nodes. Needs Linux.

    consistency-tests/benchmarks/config-changes/compare.py OTHER_LAUNCHER [rounds, 20 by default] [part of the names of rows]

The two clusters take turns in short rounds, so that a drift of the machine affects both. Run `parley train` for both builds first.
"""

import concurrent.futures
import contextlib
import http.client
import itertools
import json
import os
import pathlib
import re
import resource
import select
import socket
import statistics
import subprocess
import sys
import tempfile
import time
from collections.abc import Callable, Iterator

PORT = int(os.environ.get("PORT", "24601"))
WATCHERS = 1_000
PARALLEL = 100
SERVICES = 1_000
LETTERS = str.maketrans("0123456789", "abcdefghij")
VALUES = itertools.count(10**9)


class Cluster:
    def __init__(self, port: int, pids: list[str]) -> None:
        self.port, self.pids = port, pids
        self.watchers: dict[int, socket.socket] = {}
        self.epoll = select.epoll()

    def connect(self, node: int) -> contextlib.closing[http.client.HTTPConnection]:
        connection = http.client.HTTPConnection("127.0.0.1", self.port + node % 3, timeout=90)
        connection.connect()
        return contextlib.closing(connection)

    def change(self, node: int, path: str, value: object) -> float:
        """Returns the time at which the request was sent."""
        with self.connect(node) as connection:
            sent = time.monotonic()
            connection.request("PUT", f"/v1/config/{path}?timeout=60s", str(value).encode())
            response = connection.getresponse()
            body = response.read()
            if response.status >= 300:
                sys.exit(f"the change of {path} was refused: {body!r}")
            return sent

    def add_services(self) -> None:
        for first in range(0, SERVICES, 100):
            names = itertools.product(range(first, first + 100), ("_base", "prod"), "abcde")
            changes = [{"path": f"s{i}/{layer}/{name}", "value": 1} for i, layer, name in names]
            with self.connect(0) as connection:
                connection.request("POST", "/v1/config-releases?timeout=60s", json.dumps({"changes": changes}))
                response = connection.getresponse()
                if response.status >= 300:
                    sys.exit(f"the services were refused: {response.read()!r}")

    def latency_ms(self, path: str, count: int, is_watched: bool = False) -> float:
        """The mean of the three nodes' medians, because ZooKeeper's leader is quicker than the others.

        Each change creates an entry if the path contains {}.
        """
        seconds = []
        for node in range(count):
            value = next(VALUES)
            sent = self.change(node, path.format(str(value).translate(LETTERS)), value)
            if is_watched:
                self.await_all(str(value).encode())
            seconds.append(time.monotonic() - sent)
        return 1000 * statistics.mean(statistics.median(seconds[node::3]) for node in range(3))

    def watch(self, prefix: str) -> None:
        for node in range(WATCHERS):
            watcher = socket.create_connection(("127.0.0.1", self.port + node % 3))
            watcher.sendall(f"GET /v1/config-watch?prefix={prefix} HTTP/1.1\r\nHost: 127.0.0.1\r\n".encode())
            watcher.sendall(b"Accept: text/event-stream\r\n\r\n")
            self.watchers[watcher.fileno()] = watcher
            self.epoll.register(watcher, select.EPOLLIN)
        self.await_all(b"HTTP/1.1 200")

    def await_all(self, text: bytes) -> None:
        waiting = dict.fromkeys(self.watchers, b"")
        deadline = time.monotonic() + 60
        while waiting:
            if time.monotonic() > deadline:
                sys.exit(f"{len(waiting)} watchers did not get {text!r}")
            for descriptor, _ in self.epoll.poll(1):
                data = self.watchers[descriptor].recv(1 << 16)
                if descriptor in waiting:
                    waiting[descriptor] += data
                    if text in waiting[descriptor]:
                        del waiting[descriptor]

    def processor_ms(self) -> float:
        stats = (pathlib.Path(f"/proc/{pid}/stat").read_text().split() for pid in self.pids)
        return 1000 * sum(int(stat[13]) + int(stat[14]) for stat in stats) / os.sysconf("SC_CLK_TCK")

    def cost_ms(self, clients: int) -> float:
        before = self.processor_ms()
        with concurrent.futures.ThreadPoolExecutor(clients) as pool:
            list(pool.map(lambda i: self.change(i, f"checked/prod/k{i}", next(VALUES)), range(PARALLEL)))
        return self.processor_ms() - before


@contextlib.contextmanager
def started(launcher: str, port: int) -> Iterator[Cluster]:
    with tempfile.TemporaryDirectory() as work:
        command = [launcher, "cluster", "--port", str(port), "--data", f"{work}/data"]
        with subprocess.Popen(command, stdout=subprocess.PIPE, text=True) as process:
            try:
                lines = itertools.takewhile(lambda line: not line.startswith("ready"), process.stdout or [])
                cluster = Cluster(port, re.findall(r"pid=(\d+)", "".join(lines)))
                cluster.change(0, "checked/_schema", '{"type":"object"}')
                yield cluster
            finally:
                process.terminate()


def compare(name: str, clusters: list[Cluster], rounds: int, measure: Callable[[Cluster], float]) -> None:
    """Half as many rounds again come first, and only warm up."""
    results: dict[Cluster, list[float]] = {cluster: [] for cluster in clusters}
    for number in range(rounds + rounds // 2):
        for cluster in clusters if number % 2 else reversed(clusters):
            results[cluster].append(measure(cluster))
    this, other = (results[cluster][-rounds:] for cluster in clusters)
    ratio = statistics.median(ours / theirs for ours, theirs in zip(this, other, strict=True))
    print(f"{name:<52}{statistics.median(this):>9.1f}{statistics.median(other):>9.1f}{ratio:>7.2f}", flush=True)


def main(other_launcher: str, rounds: int, part: str) -> None:
    files_max = resource.getrlimit(resource.RLIMIT_NOFILE)[1]
    resource.setrlimit(resource.RLIMIT_NOFILE, (files_max, files_max))
    launcher = str(pathlib.Path(__file__).resolve().parents[3] / "parley")
    with started(launcher, PORT) as this, started(other_launcher, PORT + 20) as other:
        both = [this, other]

        def row(name: str, count: int, measure: Callable[[Cluster], float]) -> None:
            if part in name:
                compare(name, both, count, measure)

        print(f"{'milliseconds':<52}{'this':>9}{'other':>9}{'ratio':>7}")
        row("single change", 2 * rounds, lambda cluster: cluster.latency_ms("plain/prod/k", 21))
        row("single change of a plain path", rounds, lambda cluster: cluster.latency_ms("features/k", 21))
        row("single new entry", rounds, lambda cluster: cluster.latency_ms("plain/test/{}", 21))
        row("single change with a schema", rounds, lambda cluster: cluster.latency_ms("checked/prod/k", 21))
        row(f"processor time of {PARALLEL} such changes in sequence", 3, lambda cluster: cluster.cost_ms(1))
        row(f"processor time of {PARALLEL} such changes at once", 3, lambda cluster: cluster.cost_ms(PARALLEL))
        for cluster in both:
            cluster.add_services()
        shared = f"shared by {SERVICES} services"
        row(f"single change {shared}", rounds, lambda cluster: cluster.latency_ms("application/_base/k", 9))
        row(f"single new entry {shared}", rounds, lambda cluster: cluster.latency_ms("application/prod/{}", 9))
        name = f"one change, until {WATCHERS} watchers have it"
        if part in name:
            for cluster in both:
                cluster.watch("watched/")
            compare(name, both, rounds, lambda cluster: cluster.latency_ms("watched/prod/k", 6, is_watched=True))


if __name__ == "__main__":
    if len(sys.argv) not in (2, 3, 4):
        sys.exit(__doc__)
    main(sys.argv[1], int(sys.argv[2]) if len(sys.argv) > 2 else 20, sys.argv[3] if len(sys.argv) > 3 else "")
