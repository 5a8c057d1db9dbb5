"""Starts local clusters of Parley and etcd, and measures their processes."""

import json
import os
import subprocess
import sys
import time
import urllib.request
from abc import ABC, abstractmethod
from dataclasses import dataclass
from pathlib import Path

TOOLS = Path(os.environ["TOOLS"])
NODES = (1, 2, 3)
START_TIMEOUT_SECONDS = 120


@dataclass(frozen=True)
class Measurement:
    rate: float
    p99_millis: float
    failed: int
    server_micros: float  # the processor time of all servers for one operation


class Cluster(ABC):
    def __init__(self, directory: Path, port: int) -> None:
        directory.mkdir()
        self.name = directory.name
        self.directory = directory
        self.port = port
        self.processes: list[subprocess.Popen[bytes]] = []

    @abstractmethod
    def command(self, node: int) -> list[str]: ...

    def address(self, offset: int) -> str:
        return f"127.0.0.1:{self.port + offset}"

    def start(self) -> float:
        """Returns the seconds until every node has accepted a write."""
        began = time.monotonic()
        for node in NODES:
            with (self.directory / f"{node}.out").open("a") as log:
                self.processes.append(subprocess.Popen(self.command(node), stdin=subprocess.DEVNULL, stdout=log, stderr=log))
        for node, process in zip(NODES, self.processes, strict=True):
            while not self.accepts_write(node):
                if process.poll() is not None or time.monotonic() - began > START_TIMEOUT_SECONDS:
                    sys.exit(f"{self.name} did not start:\n" + (self.directory / f"{node}.out").read_text()[-1000:])
                time.sleep(0.05)
        return time.monotonic() - began

    def accepts_write(self, node: int) -> bool:
        request = urllib.request.Request(f"http://{self.address(node)}/v3/kv/put", b'{"key":"dXA="}', {"Content-Type": "application/json"})
        try:
            with urllib.request.urlopen(request, timeout=1):
                return True
        except OSError:
            return False

    def kill(self) -> None:
        for process in self.processes:
            process.kill()
            process.wait()
        self.processes.clear()

    def process_files(self, name: str) -> list[str]:
        return [Path(f"/proc/{process.pid}/{name}").read_text() for process in self.processes]

    def processor_seconds(self) -> float:
        user_and_system = (stat.rpartition(")")[2].split()[11:13] for stat in self.process_files("stat"))
        return sum(int(user) + int(system) for user, system in user_and_system) / os.sysconf("SC_CLK_TCK")

    def megabytes(self, field: str) -> float:
        """The highest value of any node for a field of /proc/PID/status."""
        lines = "".join(self.process_files("status")).splitlines()
        return max(int(line.split()[1]) for line in lines if line.startswith(field)) / 1024

    def generate(self, load: str, seconds: float = 0) -> bytes:
        return subprocess.check_output([TOOLS / "loads", ",".join(map(self.address, NODES)), load, str(seconds)])

    def measure(self, load: str, seconds: float) -> Measurement:
        before = self.processor_seconds()
        result = json.loads(self.generate(load, seconds))
        return Measurement(result["rate"], result["p99"], result["failed"], (self.processor_seconds() - before) * 1e6 / result["count"])


class Parley(Cluster):
    def __init__(self, directory: Path, port: int, checkout: Path) -> None:
        super().__init__(directory, port)
        self.launcher = checkout.resolve() / "parley"
        self.secret = directory / "secret"
        self.secret.touch(0o600)
        self.secret.write_text(os.urandom(24).hex())

    def command(self, node: int) -> list[str]:
        peers = ",".join(f"{n}={self.address(10 + n)}:{self.port + 20 + n}:{self.port + 30 + n}/{self.port + n}" for n in NODES)
        return [
            str(self.launcher),
            "node",
            f"--id=n{node}",
            f"--data={self.directory}/{node}",
            f"--port={self.port + node}",
            f"--secret-file={self.secret}",
            f"--zookeeper.embedded.server-id={node}",
            f"--zookeeper.embedded.peers={peers}",
        ]


class Etcd(Cluster):
    def command(self, node: int) -> list[str]:
        return [
            str(TOOLS / "usr/bin/etcd"),
            f"--name=n{node}",
            f"--data-dir={self.directory}/{node}",
            f"--listen-client-urls=http://{self.address(node)}",
            f"--advertise-client-urls=http://{self.address(node)}",
            f"--listen-peer-urls=http://{self.address(10 + node)}",
            f"--initial-advertise-peer-urls=http://{self.address(10 + node)}",
            "--initial-cluster=" + ",".join(f"n{n}=http://{self.address(10 + n)}" for n in NODES),
            f"--quota-backend-bytes={8 << 30}",
            "--log-level=error",
        ]
