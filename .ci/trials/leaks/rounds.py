"""Runs the rounds, and compares what the node holds after the last two. The earlier rounds fill the bounded caches."""

import argparse
import os
import re
import secrets
import subprocess
import sys
import tempfile
import time
from collections import Counter
from concurrent.futures import ThreadPoolExecutor
from contextlib import closing
from dataclasses import dataclass
from pathlib import Path

from kinds import KINDS, Client

TOKEN = f"parley_{secrets.token_hex(6)}_{secrets.token_hex(32)}"
CLIENTS = 12
# The number of tables, the untrimmed log and the pools of threads vary from one moment to the next.
TOLERANCE = {"heap KiB": 4096, "files": 30, "descriptors": 30, "threads": 30}
# What remains in a cluster without items: its member, its administrator, and its own channels and group.
PERMANENT = {"members": 1, "users": 1, "tokens": 1, "channels": 4, "group-members": 1, "connections": 40}
# The bounded cache of blocks fills as the ledgers and the history grow. Each of its frames has one object of each of these classes.
CACHE_FRAME = "dev.parley.store.table.file.BlockCache$Frame"
PARTS_OF_FRAME = re.compile(r"BlockCache\$Frame|DirectByteBuffer|\.ref\.Cleaner$|StampedLock")


@dataclass
class Node:
    pid: int
    port: int
    data: Path

    def leftovers(self) -> list[str]:
        with closing(Client(self.port, TOKEN)) as client:
            fluctuating = ("descriptors", "connection-bytes", "body-bytes", "used-tickets")
            limits = [each for each in client.call("GET", "load")["limits"] if each["limit"] not in fluctuating]
        items = [f"{each['used']} {each['limit']}" for each in limits if each["used"] > PERMANENT.get(each["limit"], 0)]
        return items + [f"the output of {path.name}" for path in self.data.glob("processes/*")][:1]

    def measure(self) -> Counter[str]:
        """The totals in TOLERANCE, and the number of live objects of each class."""
        jcmd = Path(f"/proc/{self.pid}/exe").resolve().with_name("jcmd")
        histogram = subprocess.check_output([jcmd, str(self.pid), "GC.class_histogram"], text=True)
        held: Counter[str] = Counter()
        for count, size, name in re.findall(r"\d+: +(\d+) +(\d+) +(\S+)", histogram):
            if "Filler" not in name:  # free space that the collector has not compacted
                held[name] += int(count)
                held["heap KiB"] += int(size)
        held -= Counter({name: held[CACHE_FRAME] for name in held if PARTS_OF_FRAME.search(name)})
        held["heap KiB"] //= 1024
        held["files"] = sum(len(folders) + len(files) for _, folders, files in os.walk(self.data))
        held["descriptors"] = len(os.listdir(f"/proc/{self.pid}/fd"))
        held["threads"] = len(os.listdir(f"/proc/{self.pid}/task"))
        return held


def churn(node: Node, kind: str, names: list[str]) -> None:
    def work(number: int) -> None:
        with closing(Client(node.port, TOKEN)) as client:
            for name in names[number::CLIENTS]:
                KINDS[kind](client, name)

    began = time.monotonic()
    with ThreadPoolExecutor(CLIENTS) as pool:
        list(pool.map(work, range(CLIENTS)))
    print(f"  {len(names)} {kind} in {time.monotonic() - began:.1f} s", flush=True)


def await_cleanup(node: Node) -> None:
    # The node's own channels retain thousands of notices, which are history rather than leaks.
    with closing(Client(node.port, TOKEN)) as client:
        for channel in ("config", "events"):
            client.call("DELETE", f"channels/{channel}")
    deadline = time.monotonic() + 120
    while leftovers := node.leftovers():
        if time.monotonic() > deadline:
            sys.exit(f"never freed: {', '.join(leftovers)}")
        time.sleep(1)


def growth(before: Counter[str], after: Counter[str], count: int) -> list[str]:
    """A leak of one object for each item of a single kind adds `count` objects."""
    return [f"{what}: {before[what]} -> {now}" for what, now in after.items() if now - before[what] > TOLERANCE.get(what, count * 3 // 4)]


def run(node: Node, kinds: list[str], rounds: int, count: int) -> list[str]:
    held: Counter[str] = Counter()
    findings: list[str] = []
    for number in range(1, rounds + 1):
        for kind in kinds:
            churn(node, kind, [f"{kind}-{number}-{item}" for item in range(count)])
        await_cleanup(node)
        before = held
        # The log is trimmed and the memtables are flushed within seconds, so only growth that lasts is a leak.
        for _ in range(6 if number == rounds else 1):
            time.sleep(8)
            held = node.measure()
            findings = growth(before, held, count)
            if not findings:
                break
        print(f"round {number}: " + ", ".join(f"{held[what]} {what}" for what in TOLERANCE), flush=True)
    return findings


def start(work: Path, port: int) -> subprocess.Popen[bytes]:
    command = [os.environ.get("PARLEY", "./parley"), "node", "--id", "n1", "--port", str(port), "--data", f"{work}/n1"]
    command += ["--access.initial-admin-file", f"{work}/admin", "--zookeeper.embedded.client-port", str(port + 10)]
    environment = {**os.environ, "PARLEY_CLUSTER_SECRET": TOKEN[::-1]}
    environment["PARLEY_JAVA_OPTIONS"] = environment.get("PARLEY_JAVA_OPTIONS", "") + " -Xmx384m"
    with (work / "n1.log").open("w") as log:
        return subprocess.Popen(command, env=environment, stdout=log, stderr=log)


def await_ready(node: Node, process: subprocess.Popen[bytes]) -> None:
    deadline = time.monotonic() + 180
    while process.poll() is None and time.monotonic() < deadline:
        try:
            with closing(Client(node.port, TOKEN)) as client:
                client.call("GET", "kv")
            return
        except (OSError, RuntimeError):
            time.sleep(0.5)
    sys.exit(f"{node.data.name} did not start:\n{node.data.with_suffix('.log').read_text()}")


def main() -> None:
    parser = argparse.ArgumentParser()
    for option, default in (("--count", 2000), ("--rounds", 3), ("--port", 24771)):
        parser.add_argument(option, type=int, default=default)
    parser.add_argument("kinds", nargs="*", default=list(KINDS))
    options = parser.parse_args()
    if options.rounds < 2 or not set(options.kinds) <= set(KINDS):
        parser.error(f"at least two rounds are needed, and the kinds are {', '.join(KINDS)}")
    with tempfile.TemporaryDirectory() as directory:
        work = Path(directory)
        (work / "admin").touch(0o600)
        (work / "admin").write_text(f"Authorization: Bearer {TOKEN}\n")
        with start(work, options.port) as process:
            try:
                node = Node(process.pid, options.port, work / "n1")
                await_ready(node, process)
                findings = run(node, options.kinds, options.rounds, options.count)
            finally:
                process.kill()
    if findings:
        sys.exit("still growing in the last round:\n  " + "\n  ".join(findings))
    print("nothing grew in the last round")


if __name__ == "__main__":
    main()
