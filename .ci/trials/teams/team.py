"""The ordinary work of one team, and the receiver of its alerts."""

import asyncio
import json
import time
from collections import defaultdict
from dataclasses import dataclass

from limits import LARGE_RESPONSE_BYTES
from nodes import TIMEOUT, Client, Nodes, User, read_head, until
from waiting import expect, require

KINDS = ("key", "config", "lock", "process", "ledger", "channel", "group", "chat", "hook", "access")
# A response is remembered for ten minutes.
RETRY_SECONDS_MAX = 570


async def create_user(nodes: Nodes, name: str) -> User:
    """The user may do everything with the names that begin with its own."""
    root = nodes.client(nodes.root, 1)
    permissions = [f"{verb} {kind} {name}*" for verb in ("read", "write", "manage") for kind in KINDS]
    await root.call("PUT", f"access/roles/{name}", {"permissions": [*permissions, "read cluster"]})
    await root.call("PUT", f"access/users/{name}", {"roles": [name]})
    await root.call("PUT", f"config/{name}/prod/pool", 0)
    await root.call("PUT", f"kv/{name}/large", "x" * LARGE_RESPONSE_BYTES)
    token = (await root.call("POST", "access/tokens", {"user": name}))["token"]
    root.close()
    return User(name, token)


class Receiver:
    """Accepts the events of the teams' hooks while it is up, and never those of the path /failing."""

    def __init__(self) -> None:
        self.is_up = False
        self.revisions: dict[str, set[int]] = defaultdict(set)

    async def serve(self, reader: asyncio.StreamReader, writer: asyncio.StreamWriter) -> None:
        try:
            while True:
                first, headers = await read_head(reader)
                event = json.loads(await reader.readexactly(int(headers["content-length"])))
                team = first.split()[1].removeprefix("/")
                is_accepted = self.is_up and team != "failing"
                if is_accepted:
                    self.revisions[team].add(int(event["data"]["revision"]))
                writer.write(f"HTTP/1.1 {200 if is_accepted else 503} -\r\nContent-Length: 0\r\n\r\n".encode())
        except (OSError, EOFError, asyncio.CancelledError):
            writer.close()


@dataclass
class Write:
    """A put with an Idempotency-Key."""

    key: str
    revision: int = 0
    sent_at: float = 0

    async def send(self, client: Client) -> bool:
        """Returns whether the cluster replayed the first response, instead of applying the write."""
        sent_at = time.monotonic()
        response = await client.send("PUT", f"kv/{client.user.name}/last?{TIMEOUT}", self.key, {"Idempotency-Key": self.key})
        if response.body["revision"] == self.revision:
            return True
        self.revision, self.sent_at = response.body["revision"], sent_at
        return False

    def is_recent(self) -> bool:
        return time.monotonic() - self.sent_at < RETRY_SECONDS_MAX


class Team:
    """Repeats no failed call, so every refusal is a finding."""

    def __init__(self, nodes: Nodes, user: User, number: int) -> None:
        self.user = user
        self.name = user.name
        self.rounds = 0
        self._clients = [nodes.client(user, number + offset) for offset in range(3)]
        self._writes: list[Write] = []
        self._changes: set[int] = set()

    @property
    def _client(self) -> Client:
        return self._clients[self.rounds % len(self._clients)]

    async def prepare(self, receiver_port: int) -> None:
        hook = {"event": "config_changed", "prefix": f"{self.name}/", "url": f"http://127.0.0.1:{receiver_port}/{self.name}"}
        await self._client.call("PUT", f"hooks/{self.name}", hook)
        await self._report(f"{self.name}-first", 1)

    async def work(self) -> None:
        self.rounds += 1
        client, name = self._client, self.name
        await self._retry(self._writes[-1:])
        self._writes.append(Write(f"{name}-write-{self.rounds}"))
        await self._writes[-1].send(client)

        lock = await client.call("POST", f"locks/{name}", {"owner": name, "ttl": "10m"})
        await client.call("DELETE", f"locks/{name}/holders/{lock['token']}")
        lease = (await client.call("POST", "leases", {"ttl": "10m"}))["id"]
        await client.call("PUT", f"kv/{name}/instance?lease={lease}", self.rounds)
        await client.call("POST", f"leases/{lease}:keepalive")
        await client.call("DELETE", f"leases/{lease}")

        revision = (await client.call("PUT", f"config/{name}/prod/pool", self.rounds))["revision"]
        self._changes.add(revision)
        expect("the setting", self.rounds, await client.call("GET", f"config/{name}/prod/pool"))
        await self._report(f"{name}-web", revision)

        await client.send("PUT", f"groups/{name}/members/worker?ttl=10m", {"about": "x" * 4_000})
        await client.send("DELETE", f"groups/{name}/members/worker")
        await client.call("POST", f"chat/rooms/{name}/messages", {"text": f"round {self.rounds}"})

    async def roll_out(self) -> None:
        client = self._client
        headers = {"Parley-Client": f"{self.name}-canary", "Parley-Session": self.name, "Parley-Verdict": "trying"}

        async def poll() -> None:
            response = await client.send("GET", f"config-apps/{self.name}?profiles=prod&{TIMEOUT}", None, headers)
            headers.update({"If-None-Match": response.headers["etag"], "Parley-Verdict": "healthy"})

        async def has_finished() -> bool:
            await poll()
            rollout = await client.call("GET", f"config-rollouts/{started['id']}")
            require(rollout["state"] in ("running", "finished"), f"the roll-out is {rollout['state']}: {rollout.get('reason')}")
            return bool(rollout["state"] == "finished")

        await poll()
        plan = {"changes": [{"path": f"{self.name}/prod/pool", "value": -1}], "stages": [{"percent": 100, "for": "1s"}]}
        started = await client.call("POST", "config-rollouts", plan)
        await until("the end of the roll-out", has_finished)

    async def require_no_loss(self) -> None:
        await self._retry([write for write in self._writes if write.is_recent()])
        reports = await self._client.call("GET", f"config-acks?client={self.name}-first")
        expect("the number of first reports", 1, len(reports["items"]))
        chat = await self._clients[0].send("GET", f"chat/rooms/{self.name}/messages?limit=1000")
        expect("the number of chat messages", self.rounds, len(chat.body["messages"]))

    async def await_alerts(self, receiver: Receiver) -> None:
        async def have_arrived() -> bool:
            return self._changes <= receiver.revisions[self.name]

        await until("the alert of each change", have_arrived)

    async def _retry(self, writes: list[Write]) -> None:
        for write in writes:
            require(await write.send(self._client), f"the retry of {write.key} was applied again")

    async def _report(self, instance: str, revision: int) -> None:
        report = {"client": instance, "prefix": f"{self.name}/prod/", "revision": revision, "status": "applied"}
        await self._client.call("POST", "config-acks", report)
