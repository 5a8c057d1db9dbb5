#!/usr/bin/env python3
"""Compares the cost of a put with an Idempotency-Key in two builds, each with one node that enforces access control. Needs Linux.

    consistency-tests/benchmarks/remembered-responses/compare.py OTHER_LAUNCHER [rounds, 20 by default]

One user sends the puts, and then 1,000 users send them in turn to fresh nodes. Each case is measured while the node has room for all
responses, and again while every put evicts one. The two nodes take turns in short rounds, so that a drift of the machine affects both.
The figures are totals over all rounds, because a median would hide the flushes and merges.
"""

import contextlib
import http.client
import itertools
import json
import os
import pathlib
import re
import secrets
import selectors
import socket
import subprocess
import sys
import tempfile
import time
from collections.abc import Iterator

PORT = int(os.environ.get("PORT", "24651"))
CONNECTIONS = 64
KEYS = 10_000
VALUE = b"v" * 128
REMEMBERED_MAX = 100_000
REMEMBERED_SECONDS = 600
PUTS_PER_FULL_ROUND = 10_000
ADMIN = f"parley_{secrets.token_hex(6)}_{secrets.token_hex(32)}"


class Node:
    def __init__(self, port: int, pid: int) -> None:
        self.port = port
        self.processor_clock = (~pid << 3) | 2  # as clock_getcpuclockid(3) computes it
        self.tokens: list[bytes] = []
        self.numbers = itertools.count()

    def add_users(self, count: int) -> None:
        with contextlib.closing(http.client.HTTPConnection("127.0.0.1", self.port, timeout=90)) as connection:

            def change(method: str, path: str, body: object) -> bytes:
                connection.request(method, f"/v1/access/{path}", json.dumps(body), {"Authorization": f"Bearer {ADMIN}"})
                response = connection.getresponse()
                content = response.read()
                if response.status >= 300:
                    sys.exit(f"the change of {path} was refused: {content!r}")
                return content

            change("PUT", "roles/writer", {"permissions": ["write key bench/*"]})
            for user in (f"service-{number}" for number in range(count)):
                change("PUT", f"users/{user}", {"roles": ["writer"]})
                self.tokens.append(json.loads(change("POST", "tokens", {"user": user}))["token"].encode())

    def request(self, has_key: bool) -> bytes:
        number = next(self.numbers)
        return b"PUT /v1/kv/bench/%d?timeout=60s HTTP/1.1\r\nHost: 127.0.0.1\r\nAuthorization: Bearer %s\r\n%s%s" % (
            number % KEYS,
            self.tokens[number % len(self.tokens)],
            b"Idempotency-Key: %036d\r\n" % number if has_key else b"",
            b"Content-Length: %d\r\n\r\n%s" % (len(VALUE), VALUE),
        )

    def put(self, count: int, has_key: bool = True) -> None:
        """Keeps one request open on each connection."""
        with selectors.DefaultSelector() as selector, contextlib.ExitStack() as stack:
            requests = (self.request(has_key) for _ in range(count))
            for request in itertools.islice(requests, CONNECTIONS):
                connection = stack.enter_context(socket.create_connection(("127.0.0.1", self.port), timeout=90))
                connection.sendall(request)
                selector.register(connection, selectors.EVENT_READ, connection)
            while count > 0:
                for ready, _ in selector.select():
                    await_success(ready.data)
                    count -= 1
                    ready.data.sendall(next(requests, b""))

    def processor_seconds(self) -> float:
        return time.clock_gettime(self.processor_clock)


def await_success(connection: socket.socket) -> None:
    response = b""
    while not response.rstrip().endswith(b"}"):
        data = connection.recv(1 << 16)
        if not data:
            sys.exit("the node closed a connection")
        response += data
    if not response.startswith(b"HTTP/1.1 20"):
        sys.exit(f"a put was refused: {response!r}")


@contextlib.contextmanager
def started(launcher: str, port: int) -> Iterator[Node]:
    with tempfile.TemporaryDirectory() as work:
        access, log = pathlib.Path(work, "admin.access"), pathlib.Path(work, "log")
        access.touch(0o600)
        access.write_text(f"Authorization: Bearer {ADMIN}\n")
        command = [launcher, "node", "--id", "n1", "--port", str(port), "--data", f"{work}/data"]
        command += ["--zookeeper.embedded.client-port", str(port + 3), "--access.initial-admin-file", str(access)]
        with log.open("w") as output, subprocess.Popen(command, stdout=output, stderr=output) as process:
            try:
                while not re.search("^ready ", log.read_text(), re.MULTILINE):
                    if process.poll() is not None:
                        sys.exit(f"{launcher} did not start: {log.read_text()}")
                    time.sleep(0.1)
                yield Node(port, process.pid)
            finally:
                process.terminate()


def compare(name: str, nodes: list[Node], rounds: int, puts: int) -> None:
    """A node's processor time includes what it does in the background during the other node's turns."""
    before = [node.processor_seconds() for node in nodes]
    elapsed = dict.fromkeys(nodes, 0.0)
    for number in range(rounds):
        for node in nodes if number % 2 else reversed(nodes):
            begun = time.monotonic()
            node.put(puts)
            elapsed[node] += time.monotonic() - begun
    processor = [node.processor_seconds() - seconds for node, seconds in zip(nodes, before, strict=True)]
    for unit, (this, other) in (("processor time", processor), ("elapsed time", list(elapsed.values()))):
        scale = 1e6 / (rounds * puts)
        print(f"{f'{name}, {unit}':<52}{this * scale:>9.1f}{other * scale:>9.1f}{this / other:>7.2f}", flush=True)


def main(other_launcher: str, rounds: int) -> None:
    launcher = str(pathlib.Path(__file__).resolve().parents[3] / "parley")
    print(f"{'microseconds for each put':<52}{'this':>9}{'other':>9}{'ratio':>7}")
    for users in (1, 1_000):
        with started(launcher, PORT) as this, started(other_launcher, PORT + 20) as other:
            both = [this, other]
            name = "1 user" if users == 1 else f"{users:,} users"
            for node in both:
                node.add_users(users)
                node.put(rounds * PUTS_PER_FULL_ROUND, has_key=False)  # warms up the JVM, and remembers nothing
            begun = time.monotonic()
            for node in both:
                node.put(REMEMBERED_MAX * 3 // 10)
            compare(f"{name}, below the limit", both, rounds, REMEMBERED_MAX * 7 // 10 // rounds)
            for node in both:
                node.put(REMEMBERED_MAX * 3 // 10)
            if time.monotonic() - begun > REMEMBERED_SECONDS:
                sys.exit("this machine is too slow to fill the limit before the responses expire")
            compare(f"{name}, at the limit", both, rounds, PUTS_PER_FULL_ROUND)


if __name__ == "__main__":
    if len(sys.argv) not in (2, 3):
        sys.exit(__doc__)
    main(sys.argv[1], int(sys.argv[2]) if len(sys.argv) > 2 else 20)
