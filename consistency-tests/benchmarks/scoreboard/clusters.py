"""Starts local clusters of Parley and etcd, and measures their processes."""

import json
import math
import os
import re
import ssl
import subprocess
import sys
import time
import urllib.request
from abc import ABC, abstractmethod
from collections.abc import Iterable, Iterator, Sequence
from contextlib import contextmanager, suppress
from dataclasses import dataclass
from pathlib import Path
from statistics import mean
from typing import IO

TOOLS = Path(os.environ["TOOLS"])
WRK_SCRIPT = Path(__file__).parent.parent / "load.lua"
FSYNC_MICROS = round(float(os.environ.get("FSYNC", "0")) * 1000)
SLOW_DISK = [str(TOOLS / "slow-fsync"), str(FSYNC_MICROS)] if FSYNC_MICROS else []
NODES = (1, 2, 3)
START_TIMEOUT_SECONDS = 120


@dataclass(frozen=True)
class Measurement:
    rate: float
    p99_millis: float
    failed: int
    server_micros: float  # the processor time of all servers for one operation


@dataclass(frozen=True)
class Cost:
    """The processor time of one operation, without the time for connecting and for opening or closing watches."""

    rate: float
    node_micros: list[float]  # without the JVM's compilers
    generator_micros: float


def cells(values: Iterable[float], digits: int = 0) -> str:
    return " / ".join(f"{value:.{digits}f}" for value in values)


def processor_seconds(process_or_thread: Path) -> float:
    user, system = (process_or_thread / "stat").read_text().rpartition(")")[2].split()[11:13]
    return (int(user) + int(system)) / os.sysconf("SC_CLK_TCK")


def seconds_without_compilers(pid: int) -> float:
    seconds = processor_seconds(Path(f"/proc/{pid}"))
    for thread in Path(f"/proc/{pid}/task").iterdir():
        with suppress(FileNotFoundError, ProcessLookupError):  # the thread has ended
            if "CompilerThre" in (thread / "comm").read_text():
                seconds -= processor_seconds(thread)
    return seconds


def create_certificates(launcher: Path, pki: Path) -> Path:
    subprocess.check_output([launcher, "cert", "create", f"--out={pki}", *(f"n{n}=127.0.0.{n}" for n in NODES), "--host=127.0.0.1"])
    # etcd's gateway connects to its own member with the member's certificate, so etcd must trust both authorities.
    (pki / "both-cas.pem").write_text("".join((pki / "n1/tls" / name).read_text() for name in ("nodes-ca.pem", "clients-ca.pem")))
    return pki


class Cluster(ABC):
    dialect: str  # of load.lua

    def __init__(self, directory: Path, port: int, pki: Path | None) -> None:
        directory.mkdir()
        self.name = directory.name
        self.directory = directory
        self.port = port
        self.pki = pki
        self.tls = None
        if pki:
            self.tls = ssl.create_default_context(cafile=pki / "ca.pem")
            self.tls.load_cert_chain(pki / "client.pem")
        self.processes: list[subprocess.Popen[bytes]] = []

    @abstractmethod
    def command(self, node: int) -> list[str]: ...

    def address(self, offset: int) -> str:
        return f"127.0.0.1:{self.port + offset}"

    def url(self, offset: int) -> str:
        return f"{'https' if self.pki else 'http'}://{self.address(offset)}"

    def request(self, node: int, method: str, path: str, body: bytes | None = None, timeout: float = 30) -> bytes:
        request = urllib.request.Request(self.url(node) + path, body, {"Content-Type": "application/json"}, method=method)
        with urllib.request.urlopen(request, timeout=timeout, context=self.tls) as response:
            return bytes(response.read())

    def start(self, nodes: Sequence[int] = NODES) -> float:
        """Returns the seconds until every node has accepted a write."""
        began = time.monotonic()
        for node in nodes:
            with (self.directory / f"{node}.out").open("a") as log:
                self.processes.append(subprocess.Popen([*SLOW_DISK, *self.command(node)], stdin=subprocess.DEVNULL, stdout=log, stderr=log))
        for node, process in zip(nodes, self.processes[-len(nodes) :], strict=True):
            while not self.accepts_write(node):
                if process.poll() is not None or time.monotonic() - began > START_TIMEOUT_SECONDS:
                    sys.exit(f"{self.name} did not start:\n" + (self.directory / f"{node}.out").read_text()[-1000:])
                time.sleep(0.05)
        return time.monotonic() - began

    def accepts_write(self, node: int) -> bool:
        try:
            self.request(node, "POST", "/v3/kv/put", b'{"key":"dXA="}', timeout=1)
            return True
        except OSError:
            return False

    def kill(self) -> None:
        for process in self.processes:
            process.kill()
            process.wait()
        self.processes.clear()

    def processor_seconds(self) -> float:
        return sum(processor_seconds(Path(f"/proc/{process.pid}")) for process in self.processes)

    def megabytes(self, field: str) -> float:
        """The highest value of any node for a field of /proc/PID/status."""
        lines = "".join(Path(f"/proc/{process.pid}/status").read_text() for process in self.processes).splitlines()
        return max(int(line.split()[1]) for line in lines if line.startswith(field)) / 1024

    @contextmanager
    def generator(self, load: str, seconds: float) -> Iterator[tuple[int, IO[bytes]]]:
        """Runs the load generator, and yields its process id and its output once it has prepared the load."""
        command = [str(TOOLS / "loads"), ",".join(map(self.address, NODES)), load, str(seconds)]
        environment = {**os.environ, "PKI": str(self.pki or "")}
        with subprocess.Popen(command, stdin=subprocess.PIPE, stdout=subprocess.PIPE, env=environment) as process:
            assert process.stdout
            process.stdout.readline()
            yield process.pid, process.stdout
        if process.returncode:
            sys.exit(f"{load} failed on {self.name}")

    def generate(self, load: str, seconds: float = 0) -> bytes:
        with self.generator(load, seconds) as (_, output):
            return output.readline()

    def measure(self, load: str, seconds: float) -> Measurement:
        before = self.processor_seconds()
        result = self.run_wrk(load.removeprefix("http-"), seconds) if load.startswith("http-") else json.loads(self.generate(load, seconds))
        micros = (self.processor_seconds() - before) * 1e6 / result["count"]
        return Measurement(result["rate"], result["p99"], int(result["failed"]), micros)

    def run_wrk(self, operation: str, seconds: float) -> dict[str, float]:
        """Opens 64 connections to each node in turn, so that the result does not depend on which node leads."""
        command = ["wrk", "-t1", "-c64", f"-d{math.ceil(seconds / len(NODES))}s", "--timeout=9s", f"--script={WRK_SCRIPT}"]
        output = "".join(subprocess.check_output([*command, self.url(node), "--", self.dialect, operation], text=True) for node in NODES)

        def figures(pattern: str) -> list[int]:
            return [int(figure) for figure in re.findall(pattern, output)]

        return {
            "count": sum(figures(r"(\d+) requests in")),
            "rate": mean(figures(r"rate=(\d+)")),
            "p99": max(figures(r"p99_us=(\d+)")) / 1000,
            "failed": sum(figures(r"errors=(\d+)")),
        }

    def cost(self, load: str, seconds: float) -> Cost:
        with self.generator(load, seconds) as (generator, output):
            pids = [generator, *(process.pid for process in self.processes)]
            before = [seconds_without_compilers(pid) for pid in pids]
            line = output.readline()
            after = [seconds_without_compilers(pid) for pid in pids]
        result = json.loads(line)
        if result["failed"]:
            sys.exit(f"{result['failed']} operations of {load} failed on {self.name}")
        micros = [(end - start) * 1e6 / result["count"] for start, end in zip(before, after, strict=True)]
        return Cost(result["rate"], micros[1:], micros[0])


class Parley(Cluster):
    dialect = "parley"

    def __init__(self, directory: Path, port: int, pki: Path | None, launcher: Path) -> None:
        super().__init__(directory, port, pki)
        self.launcher = launcher
        self.secret = directory / "secret"
        self.secret.touch(0o600)
        self.secret.write_text(os.urandom(24).hex())

    def command(self, node: int) -> list[str]:
        options = [f"--id=n{node}", f"--data={self.directory}/{node}", f"--port={self.port + node}", f"--secret-file={self.secret}"]
        if node in NODES:
            peers = ",".join(f"{n}={self.address(10 + n)}:{self.port + 20 + n}:{self.port + 30 + n}/{self.port + n}" for n in NODES)
            options += [f"--zookeeper.embedded.server-id={node}", f"--zookeeper.embedded.peers={peers}"]
        else:
            options += [f"--join={self.url(1)}"]
        if self.pki:
            options += [f"--tls.directory={self.pki}/n{node}/tls", "--tls.mode=require", "--tls.common-name-as-user=true"]
        return [str(self.launcher), "node", *options]


class Etcd(Cluster):
    dialect = "etcd"

    def command(self, node: int) -> list[str]:
        options = [
            f"--name=n{node}",
            f"--data-dir={self.directory}/{node}",
            f"--listen-client-urls={self.url(node)}",
            f"--advertise-client-urls={self.url(node)}",
            f"--listen-peer-urls={self.url(10 + node)}",
            f"--initial-advertise-peer-urls={self.url(10 + node)}",
            "--initial-cluster=" + ",".join(f"n{n}={self.url(10 + n)}" for n in NODES),
            f"--quota-backend-bytes={8 << 30}",
            "--log-level=error",
        ]
        if self.pki:
            pem = self.pki / f"n{node}/tls/node.pem"
            tls = [f"cert-file={pem}", f"key-file={pem}", f"trusted-ca-file={self.pki}/both-cas.pem", "client-cert-auth"]
            options += [prefix + option for prefix in ("--", "--peer-") for option in tls]
        return [str(TOOLS / "usr/bin/etcd"), *options]
