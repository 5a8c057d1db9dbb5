"""For each limit, a function that takes more of it under the given name, and the loop that repeats that function until it is full."""

import asyncio
import itertools
from collections.abc import Awaitable, Callable
from dataclasses import dataclass

from nodes import TIMEOUT, Client, Nodes, Refused, Response, User
from waiting import require

LARGE_RESPONSE_BYTES = 200_000
names = itertools.count()
open_watches: list[Client] = []


@dataclass(frozen=True)
class Limit:
    take: Callable[[Client, str], Awaitable[object]]
    # The gauges that must be full afterwards.
    gauges: tuple[str, ...]
    # Many connections make large batches in the log, which take far less time than the same writes one by one.
    connections: int = 24
    # How many calls overfill a limit that evicts. Any other limit is full when it refuses.
    calls: int | None = None
    is_on_one_node: bool = False


async def rollouts(client: Client, name: str) -> None:
    """Ends two roll-outs for each one that stays, which fills their list too."""
    for remaining in 2, 1, 0:
        plan = {"changes": [{"path": f"{name}/test/pool", "value": 1}], "stages": [{"percent": 50, "for": "1h"}]}
        started = await client.call("POST", "config-rollouts", plan)
        if remaining:
            await client.call("POST", f"config-rollouts/{started['id']}:abort")


async def reviews(client: Client, name: str) -> None:
    """Ends ten reviews for each one that stays, because an author can have only twenty."""
    for remaining in range(10, -1, -1):
        opened = await client.call("POST", "config-reviews", {"changes": [{"path": f"{name}/prod/pool", "value": 1}]})
        if remaining:
            await client.call("POST", f"config-reviews/{opened['id']}:reject")


async def process(client: Client, name: str) -> None:
    """No node has the label, so the process only waits. The events of such processes fill the lists of events and the hooks' backlogs."""
    waiting = {"kind": "heartbeat", "arguments": {"key": f"{client.user.name}/beat"}, "placement": {"labels": ["zone=none"]}}
    await client.call("PUT", f"processes/{name}", waiting)


async def large_response(client: Client, name: str) -> Response:
    operations = [{"put": {"key": f"{client.user.name}/last", "value": name}}, {"get": {"key": f"{client.user.name}/large"}}]
    return await client.send("POST", f"txn?{TIMEOUT}", {"success": operations}, {"Idempotency-Key": name})


async def report(client: Client, name: str) -> None:
    rejection = {"client": name, "prefix": f"{client.user.name}/prod/", "revision": 1, "status": "rejected", "reason": "x" * 500}
    await client.call("POST", "config-acks", rejection)


async def instance(client: Client, name: str) -> None:
    labels = ",".join(f"label{number}={'x' * 50}" for number in range(20))
    headers = {"Parley-Client": f"{name},{labels}", "Parley-Session": name, "Parley-Verdict": "trying"}
    await client.call("GET", f"config-apps/{client.user.name}?profiles=prod", None, headers)


async def watch(client: Client, name: str) -> None:
    watcher = Client(client.user, client.port)
    try:
        # With the second type, a refusal is an error instead of an event.
        response = await watcher.send("GET", f"watch?key={name}&{TIMEOUT}", None, {"Accept": "text/event-stream, application/json"})
    except (Refused, OSError):
        watcher.close()
        raise
    require(response.body is None, f"a watch opened no stream: {response.body}")
    open_watches.append(watcher)


def table(receiver_port: int) -> dict[str, Limit]:
    def counted(limit: str, take: Callable[[Client, str], Awaitable[object]], connections: int = 24) -> tuple[str, Limit]:
        return limit, Limit(take, (limit,), connections)

    failing_hook = {"event": "process_registered", "url": f"http://127.0.0.1:{receiver_port}/failing"}
    refusing = [
        counted("schemas", lambda client, name: client.call("PUT", f"config-schemas/{name}/pool", {"title": name})),
        counted("protections", lambda client, name: client.call("PUT", f"config-protections?prefix={name}/", {"approvals": 1})),
        counted("freezes", lambda client, name: client.call("PUT", f"config-freezes?prefix={name}/")),
        counted("hooks", lambda client, name: client.call("PUT", f"hooks/{name}", failing_hook)),
        counted("guards", lambda client, name: client.call("PUT", f"locks/{name}/guards/g", {"prefix": f"{name}/"})),
        counted("quotas", lambda client, name: client.call("PUT", f"quotas/{name}/*", {"keys": 1})),
        counted("roles", lambda client, name: client.call("PUT", f"access/roles/{name}", {"permissions": [f"read key {name}"]})),
        counted("users", lambda client, name: client.call("PUT", f"access/users/{name}", {"roles": []}), 192),
        counted("tokens", lambda client, _: client.call("POST", "access/tokens", {}), 384),
    ]
    return dict(refusing) | {
        # Each node decides these two limits from the names that have reached it, so a burst through several nodes can take the reserve.
        "channels": Limit(
            lambda client, name: client.send("POST", f"channels/{name}/messages", {"data": "x" * 60_000}),
            ("channels",),
            is_on_one_node=True,
        ),
        "rooms": Limit(
            lambda client, name: client.call("POST", f"chat/rooms/{name}/messages", {"text": "x" * 8_000}), ("rooms",), is_on_one_node=True
        ),
        "rollouts": Limit(rollouts, ("rollouts", "listed-rollouts"), 6),
        "reviews": Limit(reviews, ("kept-reviews",), 3),
        "processes": Limit(process, ("processes", "hook-backlog"), 192),
        "leases": Limit(
            lambda client, name: client.call("POST", "leases", {"ttl": "24h"}, {"Idempotency-Key": name}),
            ("leases", "remembered-responses"),
            384,
        ),
        "groups": Limit(
            lambda client, name: client.send("PUT", f"groups/{client.user.name}/members/{name}?ttl=24h", {"about": "x" * 250}),
            ("group-member-bytes",),
        ),
        "large-responses": Limit(large_response, ("remembered-response-bytes",), 6, calls=400),
        "reports": Limit(report, ("reports",), 96, calls=11_000),
        "instances": Limit(instance, ("absent-instance-bytes",), 48, calls=9_000),
        "large-values": Limit(lambda client, name: client.call("PUT", f"kv/{name}", "x" * 900_000), (), 12, calls=100),
        # This limit comes last, because a node without room for connections would refuse the others too.
        # This process has too few descriptors to fill three nodes.
        "watches": Limit(watch, (), is_on_one_node=True),
    }


async def take_once(limit: Limit, client: Client) -> bool:
    """Returns false if the limit is full. A node may refuse its heaviest caller for a while, so that caller tries again."""
    while True:
        try:
            await limit.take(client, f"{client.user.name}-{next(names)}")
            return True
        except Refused as refusal:
            if refusal.is_full:
                return False
            if refusal.status not in (503, 504):
                raise
            await asyncio.sleep(0.5)


async def fill(limit: Limit, clients: list[Client]) -> int:
    """Returns the number of successful calls."""
    taken = 0

    async def repeat(client: Client) -> None:
        nonlocal taken
        while (limit.calls is None or taken < limit.calls) and await take_once(limit, client):
            taken += 1
        client.close()

    await asyncio.gather(*map(repeat, clients))
    return taken


def clients_for(nodes: Nodes, limit: Limit, users: list[User], crowded_node: int) -> list[Client]:
    """Each user calls each node, unless the limit is to be filled through the crowded node alone."""
    numbers = range(max(3, limit.connections // len(users)))
    return [nodes.client(user, crowded_node if limit.is_on_one_node else number) for user in users for number in numbers]
