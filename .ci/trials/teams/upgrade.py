"""Upgrades a cluster whose limits are full: with a held format level, back again, and then for good."""

import asyncio
import itertools
from collections.abc import Iterable

from cluster import NODES
from limits import LARGE_RESPONSE_BYTES, Limit, clients_for, fill, large_response
from nodes import TIMEOUT, Nodes, Refused, User, until
from team import Write, create_user
from waiting import require

RESPONSES_MAX, RESPONSE_BYTES_MAX = 100_000, 64 << 20
# The small responses take the remaining tenth.
LARGE_RESPONSES = RESPONSE_BYTES_MAX * 9 // 10 // LARGE_RESPONSE_BYTES
CONNECTIONS = 384


class Upgrade:
    def __init__(self, nodes: Nodes, former: list[str], program: list[str], limits: dict[str, Limit]) -> None:
        self.nodes = nodes
        self.former = former
        self.program = program
        # A restart ends the watches, and these limits would only displace the responses that the trial follows.
        self.limits = {name: limit for name, limit in limits.items() if name not in ("watches", "large-responses", "large-values")}
        self.writes: list[Write] = []

    async def run(self) -> None:
        await self.nodes.start(self.former)
        looper, other = await create_user(self.nodes, "loop"), await create_user(self.nodes, "team")
        former_level = min(await self.announced_levels())
        await asyncio.gather(*(self.fill(name, [looper]) for name in self.limits))
        self.writes = [Write(f"write-{number}") for number in range(RESPONSES_MAX)]
        await self.send_all(other, self.writes)
        await self.add_large_responses(looper, LARGE_RESPONSES)
        writer = asyncio.create_task(self.keep_writing(other))

        for node in NODES:
            await self.step(node, looper, other, self.program, f"--cluster.format-level-max={former_level}")
        if "groups" in self.limits:
            for user in looper, other, self.nodes.root:
                await self.fill("groups", [user])
        for node in NODES:
            await self.step(node, looper, other, self.former)
            await until("the same members of root's group on all nodes", self.have_same_members)
        for node in NODES[:-1]:
            await self.step(node, looper, other, self.program)

        remembered, written = await self.remembered_writes(other), len(self.writes)
        await self.nodes.restart(NODES[-1], self.program)
        await until("the new format level", lambda: self.is_above(former_level))
        require(not writer.done(), f"the writer has ended: {writer}")
        writer.cancel()
        # Until the level rose, each further write evicted about one older response of the same size.
        remembered = remembered[2 * (len(self.writes) - written) :] + [write for write in self.writes[written:] if write.revision]
        await self.add_large_responses(looper, 2 * LARGE_RESPONSES)
        recent = [write for write in remembered if write.is_recent()]
        require(len(recent) > RESPONSES_MAX // 2, f"only {len(recent)} of {len(remembered)} responses are younger than ten minutes")
        lost = await self.send_all(other, recent)
        require(not lost, f"{lost} of {len(recent)} remembered responses were lost")
        print(f"at the new level, all {len(recent)} responses were replayed, of {len(remembered)} that the former level had kept")

        for name, limit in self.limits.items():
            if limit.calls or name in ("roles", "reviews"):
                require(await self.fill(name, [other]), f"another user found no room for {name}")
        print(f"the digests agree at revision {await self.nodes.require_same_digest()}")
        self.nodes.require_running()

    async def step(self, node: int, looper: User, other: User, program: list[str], *flags: str) -> None:
        await self.nodes.restart(node, program, *flags)
        await self.add_large_responses(looper, 1)
        # The digest omits remembered responses. If the nodes had evicted different ones, only some nodes would apply these retries.
        oldest = len(self.writes) - len(await self.remembered_writes(other))
        await self.send_all(other, self.writes[max(0, oldest - 100) : oldest + 100][::-1], connections=1)
        gauges = await self.nodes.gauges(node)
        usage = f"{gauges['remembered-responses']['used']} responses of {gauges['remembered-response-bytes']['used']} bytes"
        revision = await self.nodes.require_same_digest()
        print(f"the members announce the levels {await self.announced_levels()}, and the digests agree at revision {revision}; {usage}")

    async def remembered_writes(self, user: User) -> list[Write]:
        """The user's writes whose responses are still remembered, oldest first."""
        holders = (await self.nodes.gauges(1))["remembered-responses"]["holders"]
        count: int = next(holder["used"] for holder in holders if holder["user"] == user.name)
        self.writes.sort(key=lambda write: write.revision)
        return self.writes[-count:]

    async def send_all(self, user: User, writes: Iterable[Write], connections: int = CONNECTIONS) -> int:
        """Returns how many of the writes were applied."""
        remaining = iter(writes)

        async def send(number: int) -> int:
            client = self.nodes.client(user, number)
            applied = sum([not await write.send(client) for write in remaining])
            client.close()
            return applied

        return sum(await asyncio.gather(*map(send, range(connections))))

    async def keep_writing(self, user: User) -> None:
        clients = itertools.cycle([self.nodes.client(user, node) for node in NODES])
        for number in itertools.count():
            write = Write(f"during-{number}")
            while not write.revision:
                try:
                    await write.send(next(clients))
                except Refused as refusal:
                    require(refusal.status in (503, 504), str(refusal))
                except OSError:
                    continue
            self.writes.append(write)
            await asyncio.sleep(0.1)

    async def add_large_responses(self, user: User, count: int) -> None:
        await fill(Limit(large_response, (), calls=count), [self.nodes.client(user, 1)])

    async def fill(self, name: str, users: list[User]) -> int:
        taken = await fill(self.limits[name], clients_for(self.nodes, self.limits[name], users, 1))
        print(f"  {users[0].name}: {taken} calls for {name}")
        return taken

    async def announced_levels(self) -> list[int]:
        return [member["format_level"] for member in (await self.nodes.get(1, f"members?all=true&{TIMEOUT}"))["members"]]

    async def is_above(self, level: int) -> bool:
        return min(await self.announced_levels()) > level

    async def have_same_members(self) -> bool:
        return len({len((await self.nodes.get(node, f"groups/{self.nodes.root.name}"))["members"]) for node in NODES}) == 1
