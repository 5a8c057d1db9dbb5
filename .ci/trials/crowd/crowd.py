"""Starts a node, fills it with waiting clients, and checks that it stays responsive. The script "try" describes the options."""

import argparse
import asyncio
import json
import os
import resource
import subprocess
import sys
import tempfile
import time
from collections.abc import Callable
from pathlib import Path

CHAT_CLIENTS, OTHERS = 5_000, 1_000
# Each client of a room is told of every other one, so one room for all would need 12 million notices.
ROOMS = 100
BATCH = 100
IDLE_SECONDS = 15
# A frozen node exceeds any limit, so these limits leave room for a busy machine.
PROBE_SECONDS_MAX, JOB_DELAY_SECONDS_MAX, PHASE_SECONDS_MAX = 3, 4, 60

NEWS = "the-awaited-news"
STREAM = "Accept: text/event-stream"
WAIT = "Prefer: wait=280"
UPGRADE = "Connection: Upgrade\r\nUpgrade: websocket\r\nSec-WebSocket-Version: 13\r\nSec-WebSocket-Key: AAAAAAAAAAAAAAAAAAAAAA=="
PONG = b"\x8a\x80\0\0\0\0"


class Client(asyncio.Protocol):
    """Sends one request, and keeps reading."""

    def __init__(self) -> None:
        self.received = b""
        self.is_closed = False
        self.transport: asyncio.Transport

    def data_received(self, data: bytes) -> None:
        self.received += data

    def connection_lost(self, exc: Exception | None) -> None:
        self.is_closed = True

    def status(self) -> int:
        return int(self.received[9:12] or 0)

    def has_news(self) -> bool:
        return NEWS.encode() in self.received


async def until(what: str, condition: Callable[[], bool]) -> None:
    deadline = time.monotonic() + PHASE_SECONDS_MAX
    while not condition():
        if time.monotonic() > deadline:
            raise RuntimeError(f"timed out waiting for {what}")
        await asyncio.sleep(0.02)


class Node:
    def __init__(self, port: int) -> None:
        self.port = port

    async def open(self, request: str, headers: str, body: str = "") -> Client:
        transport, client = await asyncio.get_running_loop().create_connection(Client, "127.0.0.1", self.port)
        client.transport = transport
        transport.write(f"{request} HTTP/1.1\r\nHost: 127.0.0.1\r\n{headers}\r\nContent-Length: {len(body)}\r\n\r\n{body}".encode())
        return client

    async def call(self, request: str, body: object = None) -> bytes:
        client = await self.open(request, "Connection: close", "" if body is None else json.dumps(body))
        await until(request, lambda: client.is_closed)
        if not 200 <= client.status() < 300:
            raise RuntimeError(f"{request}: {client.received!r}")
        return client.received.partition(b"\r\n\r\n")[2]

    async def await_ready(self) -> None:
        for _ in range(PHASE_SECONDS_MAX * 4):
            try:
                await self.call("GET /readyz")
                return
            except (OSError, RuntimeError):
                await asyncio.sleep(0.25)
        raise RuntimeError("the node did not become ready")

    async def crowd(self, count: int, status: int, request: Callable[[int], str], headers: str, body: str = "") -> list[Client]:
        """Connects clients in batches, which the node's backlog holds. A status of 0 means that no response is due yet."""
        clients: list[Client] = []

        def have_status() -> bool:
            return all(client.status() == status for client in clients[-BATCH:])

        for first in range(0, count, BATCH):
            clients.extend(await asyncio.gather(*(self.open(request(first + n), headers, body) for n in range(BATCH))))
            await until(f"status {status} from {request(0)}", have_status)
        return clients


async def probe(node: Node, delays: list[float]) -> None:
    while True:
        began = time.monotonic()
        await node.call("GET /livez")
        delays.append(time.monotonic() - began)
        await asyncio.sleep(0.2)


async def keep_alive(sockets: list[Client]) -> None:
    while True:
        for client in sockets:
            client.transport.write(PONG)
        await asyncio.sleep(10)


async def gather_crowd(node: Node) -> dict[str, list[Client]]:
    wish = json.dumps({"owner": NEWS, "ttl": "10m", "mode": "shared", "wait": "280s"})
    key = await node.open("PUT /v1/kv/awaited", "Connection: close", "old")
    await until("the key", lambda: key.is_closed)
    etag = key.received.decode().lower().partition("\r\netag: ")[2].partition("\r\n")[0]
    return {
        "lock requests": await node.crowd(OTHERS, 0, lambda n: "POST /v1/locks/awaited", "Accept: */*", wish),
        "long polls": await node.crowd(OTHERS, 0, lambda n: "GET /v1/kv/awaited", f"{WAIT}\r\nIf-None-Match: {etag}"),
        "readers of a channel": await node.crowd(OTHERS, 200, lambda n: "GET /v1/channels/awaited/messages", STREAM),
        "readers of a group": await node.crowd(OTHERS, 200, lambda n: "GET /v1/groups/awaited/events", STREAM),
        "readers of a room": await node.crowd(OTHERS, 200, lambda n: "GET /v1/chat/rooms/r0/events", STREAM),
        "chat clients": await node.crowd(CHAT_CLIENTS, 101, lambda n: f"GET /v1/chat/rooms/r{n % ROOMS}/ws?user=u{n}", UPGRADE),
    }


async def publish(node: Node, lock_token: int) -> None:
    await node.call(f"DELETE /v1/locks/awaited/holders/{lock_token}")
    await node.call("PUT /v1/kv/awaited", NEWS)
    await node.call("POST /v1/channels/awaited/messages", {"data": NEWS})
    await node.call("POST /v1/groups/awaited:broadcast", {"data": NEWS})
    for room in range(ROOMS):
        await node.call(f"POST /v1/chat/rooms/r{room}/messages", {"text": NEWS})


def job_delays(runs: Path) -> list[float]:
    """Returns how late each run has started, and lastly how overdue the next one is. Overdue runs are started too, so none is left out."""
    starts = [*map(float, runs.read_text().split()), time.time()]
    return [start - int(starts[0]) - number for number, start in enumerate(starts)]


async def run(node: Node, runs: Path) -> None:
    await node.await_ready()
    await node.call("PUT /v1/processes/tick", {"kind": "cron", "arguments": {"schedule": "* * * * * *", "command": "tick"}})
    await until("the job's first run", lambda: runs.exists() and len(job_delays(runs)) > 1)
    lock = json.loads(await node.call("POST /v1/locks/awaited", {"owner": "first", "ttl": "10m"}))
    crowd = await gather_crowd(node)
    queue = json.loads(await node.call("GET /v1/locks/awaited"))["waiting"]
    if len(queue) != OTHERS:
        raise RuntimeError(f"{len(queue)} requests are waiting for the lock")
    everybody = [client for clients in crowd.values() for client in clients]
    print("connected " + ", ".join(f"{len(clients)} {kind}" for kind, clients in crowd.items()), flush=True)

    ponging = asyncio.create_task(keep_alive(crowd["chat clients"]))
    # The clients connect as fast as the processors allow, which may delay the job.
    await until("the job to catch up", lambda: job_delays(runs)[-1] < 1)
    earlier = job_delays(runs)[:-1]
    print(f"meanwhile, the job started at most {max(earlier):.2f} s late")

    delays: list[float] = []
    probing = asyncio.create_task(probe(node, delays))
    began = time.time()
    await asyncio.sleep(IDLE_SECONDS)
    for kind, clients in crowd.items():
        for client in clients:
            if client.is_closed or client.has_news() or client.status() >= 300:
                raise RuntimeError(f"one of the {kind} stopped waiting: {client.received[-300:]!r}")
    published = time.time()
    await publish(node, lock["token"])
    await until("every client to get its news", lambda: all(client.has_news() for client in everybody))
    ended = time.time()
    if probing.done():
        probing.result()
    probing.cancel()
    ponging.cancel()

    later = job_delays(runs)[len(earlier) :]
    delay = max(delays, default=ended - began)
    print(f"all {len(everybody)} clients were served within {ended - published:.1f} s")
    print(f"/livez answered {len(delays)} times, within {delay:.2f} s")
    print(f"the job ran {len(later) - 1} times in {ended - began:.1f} s, at most {max(later):.2f} s late")
    if delay > PROBE_SECONDS_MAX or max(later) > JOB_DELAY_SECONDS_MAX:
        raise RuntimeError("the node was unresponsive")


def main() -> None:
    parser = argparse.ArgumentParser()
    parser.add_argument("--port", type=int, default=24791)
    port = parser.parse_args().port
    files_max = resource.getrlimit(resource.RLIMIT_NOFILE)[1]
    resource.setrlimit(resource.RLIMIT_NOFILE, (files_max, files_max))
    with tempfile.TemporaryDirectory() as directory:
        runs, log = Path(directory, "runs"), Path(directory, "node.log")
        command = [os.environ.get("PARLEY", "./parley"), "node", "--id", "n1", "--port", str(port), "--data", f"{directory}/data"]
        command += ["--zookeeper.embedded.server-id=1", f"--zookeeper.embedded.peers=1=127.0.0.1:{port + 1}:{port + 2}:{port + 3}/{port}"]
        command += ["--logging.file=-", "--processes.commands=tick=" + json.dumps(["/bin/sh", "-c", f"date +%s.%N >> {runs}"])]
        environment = os.environ | {"PARLEY_CLUSTER_SECRET": "a-secret-for-this-trial-0123456789"}
        with log.open("w") as output:
            process = subprocess.Popen(command, env=environment, stdin=subprocess.DEVNULL, stdout=output, stderr=output)
        try:
            asyncio.run(run(Node(port), runs))
        except (OSError, RuntimeError) as failure:
            sys.exit(f"{log.read_text()[-3000:]}\nFAILED: {failure}")
        finally:
            process.kill()
            process.wait()


if __name__ == "__main__":
    main()
