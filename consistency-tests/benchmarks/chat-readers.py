#!/usr/bin/env python3
"""Compares two builds by the time from posting a chat message until the last of 1,000 readers of its room has received it.

  consistency-tests/benchmarks/chat-readers.py OTHER_LAUNCHER [THIS_LAUNCHER]

One node of each build runs at the same time, and the two get their messages in turn. It takes about 90 seconds, and needs Linux. PORT is
the first of eight ports. Run "parley train" for both builds first, or the launchers train in the background.
"""

import http.client
import os
import resource
import select
import socket
import statistics
import subprocess
import sys
import tempfile
import time
from contextlib import ExitStack

PORT = int(os.environ.get("PORT", "24801"))
READERS, PAIRS = 1_000, 3
WARM_UP_SECONDS, MEASURE_SECONDS = 12, 10
# Lets the readers return to their wait, so that each message has to wake all of them.
PAUSE_SECONDS = 0.01
ROOM = "/v1/chat/rooms/lobby"


class Node:
    def __init__(self, launcher: str, port: int, stack: ExitStack) -> None:
        self.port = port
        self.stack = stack
        self.readers: dict[int, socket.socket] = {}
        self.events = stack.enter_context(select.epoll())
        self.poster = http.client.HTTPConnection("127.0.0.1", port, timeout=30)
        self.posted = 0
        command = [launcher, "node", "--id", "n1", "--port", str(port), "--data", stack.enter_context(tempfile.TemporaryDirectory())]
        command += ["--zookeeper.embedded.server-id=1", f"--zookeeper.embedded.peers=1=127.0.0.1:{port + 1}:{port + 2}:{port + 3}/{port}"]
        environment = os.environ | {"PARLEY_CLUSTER_SECRET": "a-secret-for-this-benchmark-0123456789"}
        process = stack.enter_context(subprocess.Popen(command, env=environment, stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL))
        stack.callback(process.kill)

    def is_ready(self) -> bool:
        try:
            self.poster.request("GET", "/readyz")
            return self.poster.getresponse().status == 200
        except OSError:
            return False
        finally:
            self.poster.close()

    def connect_readers(self) -> None:
        deadline = time.monotonic() + 60
        while not self.is_ready():
            if time.monotonic() > deadline:
                sys.exit("a node did not start within a minute")
            time.sleep(0.1)
        for _ in range(READERS):
            reader = self.stack.enter_context(socket.create_connection(("127.0.0.1", self.port), timeout=30))
            reader.sendall(f"GET {ROOM}/events HTTP/1.1\r\nHost: 127.0.0.1\r\nAccept: text/event-stream\r\n\r\n".encode())
            reader.recv(4096)
            reader.settimeout(None)
            self.readers[reader.fileno()] = reader
            self.events.register(reader, select.EPOLLIN)

    def deliver(self) -> float:
        """Posts a message, and returns the milliseconds until every reader has it."""
        time.sleep(PAUSE_SECONDS)
        self.posted += 1
        text = f'"message {self.posted}"'.encode()
        waiting = set(self.readers)
        began = time.perf_counter()
        self.poster.request("POST", f"{ROOM}/messages", b'{"text":' + text + b"}")
        while waiting:
            if time.perf_counter() - began > 30:
                sys.exit(f"{len(waiting)} readers did not get a message")
            for descriptor, _ in self.events.poll(1):
                if text in self.readers[descriptor].recv(4096):
                    waiting.discard(descriptor)
        seconds = time.perf_counter() - began
        self.poster.getresponse().read()
        return seconds * 1000


def alternate(nodes: list[Node], seconds: float) -> list[list[float]]:
    samples: list[list[float]] = [[] for _ in nodes]
    end = time.monotonic() + seconds
    while time.monotonic() < end:
        for node, own in zip(nodes, samples, strict=True):
            own.append(node.deliver())
    return samples


def main() -> None:
    if len(sys.argv) not in (2, 3):
        sys.exit(__doc__)
    launchers = [sys.argv[1], sys.argv[2] if len(sys.argv) == 3 else "./parley"]
    files_max = resource.getrlimit(resource.RLIMIT_NOFILE)[1]
    resource.setrlimit(resource.RLIMIT_NOFILE, (files_max, files_max))
    ratios = []
    for _ in range(PAIRS):
        with ExitStack() as stack:
            nodes = [Node(launcher, PORT + 4 * n, stack) for n, launcher in enumerate(launchers)]
            for node in nodes:
                node.connect_readers()
            alternate(nodes, WARM_UP_SECONDS)
            other, this = alternate(nodes, MEASURE_SECONDS)
        ratios.append(statistics.median(this) / statistics.median(other))
        print(
            f"{len(this)} messages: median {statistics.median(this):.1f} ms, the other build {statistics.median(other):.1f} ms", flush=True
        )
    print(f"a message for {READERS} readers: ratio {statistics.median(ratios):.2f} ({min(ratios):.2f} to {max(ratios):.2f})")


if __name__ == "__main__":
    main()
