"""Three nodes that enforce access control, and their users' connections."""

import asyncio
import json
import re
import secrets
import subprocess
import time
from collections.abc import Awaitable, Callable
from dataclasses import dataclass
from pathlib import Path
from typing import Any

from cluster import NODES, clean_environment
from waiting import expect, require

# Both only end what hangs, because the trial judges results and not latency.
TIMEOUT = "timeout=60s"
WAIT_SECONDS = 180


@dataclass(frozen=True)
class User:
    name: str
    token: str


@dataclass
class Response:
    status: int
    headers: dict[str, str]
    body: Any


class Refused(Exception):
    def __init__(self, request: str, response: Response) -> None:
        super().__init__(f"{request}: {response.status} {response.body}")
        self.status = response.status
        self.is_full = str(response.body.get("type")).endswith(("limit-reached", "node-full", "too-many-open"))


class Client:
    """One user's connection to one node. The standard library's client is too slow for hundreds of thousands of requests."""

    def __init__(self, user: User, port: int) -> None:
        self.user = user
        self.port = port
        self._streams: tuple[asyncio.StreamReader, asyncio.StreamWriter] | None = None

    async def send(self, method: str, path: str, body: object = None, headers: dict[str, str] | None = None) -> Response:
        """Raises Refused for an error. The response to a request for a stream has no body."""
        if self._streams is None or self._streams[0].at_eof():
            self.close()
            self._streams = await asyncio.open_connection("127.0.0.1", self.port)
        reader, writer = self._streams
        content = b"" if body is None else json.dumps(body).encode()
        lines = [f"{method} /v1/{path} HTTP/1.1", "Host: 127.0.0.1", f"Authorization: Bearer {self.user.token}"]
        lines += [f"Content-Length: {len(content)}", *(f"{name}: {value}" for name, value in (headers or {}).items()), "", ""]
        try:
            writer.write("\r\n".join(lines).encode() + content)
            response = await read_response(reader)
        except (OSError, EOFError) as failure:
            self.close()
            raise ConnectionError(f"{method} {path}: {failure!r}") from failure
        if response.headers.get("connection") == "close":
            self.close()
        if response.status >= 400:
            raise Refused(f"{method} {path}", response)
        return response

    async def call(self, method: str, path: str, body: object = None, headers: dict[str, str] | None = None) -> Any:
        """For requests that accept a timeout."""
        return (await self.send(method, f"{path}{'&' if '?' in path else '?'}{TIMEOUT}", body, headers)).body

    def close(self) -> None:
        if self._streams:
            self._streams[1].close()
        self._streams = None


async def read_head(reader: asyncio.StreamReader) -> tuple[str, dict[str, str]]:
    first, *lines = (await reader.readuntil(b"\r\n\r\n")).decode().strip().split("\r\n")
    return first, {name.lower(): value.strip() for name, _, value in (line.partition(":") for line in lines)}


async def read_response(reader: asyncio.StreamReader) -> Response:
    first, headers = await read_head(reader)
    status, content_type, content = int(first.split()[1]), headers.get("content-type", ""), b""
    if status in (204, 304) or content_type.startswith("text/event-stream"):
        return Response(status, headers, None)
    if "content-length" in headers:
        content = await reader.readexactly(int(headers["content-length"]))
    elif "transfer-encoding" in headers:
        while chunk := (await reader.readexactly(int(await reader.readline() or b"0", 16) + 2))[:-2]:
            content += chunk
    else:
        content = await reader.read()
    return Response(status, headers, json.loads(content) if "json" in content_type and "ndjson" not in content_type else content)


async def until(what: str, condition: Callable[[], Awaitable[bool]]) -> None:
    deadline = time.monotonic() + WAIT_SECONDS
    while not await condition():
        require(time.monotonic() < deadline, f"timed out waiting for {what}")
        await asyncio.sleep(0.5)


class Nodes:
    def __init__(self, directory: Path, first_port: int) -> None:
        self.directory = directory
        self.ports = {node: first_port + node for node in NODES}
        self.receiver_port = first_port
        self.root = User("admin", f"parley_{secrets.token_hex(6)}_{secrets.token_hex(32)}")
        self._processes: dict[int, subprocess.Popen[bytes]] = {}
        for name, text in ("secret", secrets.token_hex(24)), ("admin", f"Authorization: Bearer {self.root.token}\n"):
            (directory / name).touch(0o600)
            (directory / name).write_text(text)

    def client(self, user: User, number: int) -> Client:
        """Consecutive numbers take turns among the nodes."""
        return Client(user, self.ports[NODES[(number - 1) % len(NODES)]])

    async def get(self, node: int, path: str) -> Any:
        client = self.client(self.root, node)
        try:
            return (await client.send("GET", path)).body
        finally:
            client.close()

    async def start(self, program: list[str]) -> None:
        for node in NODES:
            self._launch(node, program)
        await self._await_ready()

    async def restart(self, node: int, program: list[str], *flags: str) -> None:
        self.require_running()
        self._processes[node].terminate()
        expect(f"the exit code of n{node}", 0, await asyncio.to_thread(self._processes[node].wait, WAIT_SECONDS))
        self._launch(node, program, *flags)
        await self._await_ready()

    def kill(self) -> None:
        for process in self._processes.values():
            process.kill()
            process.wait()

    def require_running(self) -> None:
        for node, process in self._processes.items():
            require(process.poll() is None, f"n{node} exited with {process.returncode}; see {self.directory}/n{node}.log")

    async def require_same_digest(self) -> int:
        """Returns the revision at which the nodes were compared."""
        revision: int = (await self.get(1, f"digest?{TIMEOUT}"))["revision"]
        digests = [(await self.get(node, f"digest?revision={revision}&{TIMEOUT}"))["digest"] for node in NODES]
        require(len(set(digests)) == 1, f"the digests at revision {revision} differ: {digests}")
        return revision

    async def gauges(self, node: int) -> dict[str, Any]:
        load = await self.get(node, "load")
        return {each["limit"]: each for each in load["limits"] + load.get("evicting_limits", [])}

    async def leader(self) -> int:
        return [node for node in NODES if (await self.get(node, "status"))["role"] == "leader"][0]

    async def live_heap(self, node: int) -> int:
        """In MiB, after a full collection. The classes that take the heap are written to a file beside the node's log."""
        pid = self._processes[node].pid
        command = [str(Path(f"/proc/{pid}/exe").resolve().with_name("jcmd")), str(pid), "GC.class_histogram"]
        histogram = (await asyncio.to_thread(subprocess.check_output, command)).decode()
        with (self.directory / f"n{node}.heap").open("a") as file:
            file.write(histogram)
        # A filler is free space that the collector has not compacted.
        return sum(int(size) for size, name in re.findall(r"\d+: +\d+ +(\d+) +(\S+)", histogram) if "Filler" not in name) >> 20

    def _launch(self, node: int, program: list[str], *flags: str) -> None:
        peers = (f"{each}=127.0.0.1:{port + 10}:{port + 20}:{port + 30}/{port}" for each, port in self.ports.items())
        settings = {
            "id": f"n{node}",
            "port": self.ports[node],
            "data": f"n{node}",
            "secret-file": "secret",
            "access.initial-admin-file": "admin",
            "hooks.networks": "127.0.0.1/32",
            # Three overloaded nodes share one machine, and a pause must not look like a failure.
            "zookeeper.session-timeout": "30s",
            "zookeeper.embedded.election-timeout": "7s",
            "zookeeper.embedded.server-id": node,
            "zookeeper.embedded.peers": ",".join(peers),
        }
        command = [*program, "node", *(f"--{name}={value}" for name, value in settings.items()), *flags]
        environment = clean_environment()
        environment["PARLEY_JAVA_OPTIONS"] = environment.get("PARLEY_JAVA_OPTIONS", "") + " -Xmx512m"
        with (self.directory / f"n{node}.log").open("a") as log:
            self._processes[node] = subprocess.Popen(command, cwd=self.directory, env=environment, stdout=log, stderr=log)

    async def _await_ready(self) -> None:
        async def are_ready() -> bool:
            self.require_running()
            try:
                return all([(await self.get(node, "status"))["ready"] for node in NODES])
            except (OSError, Refused):
                return False

        await until("the nodes' readiness", are_ready)
