"""One team fills every limit while the others work, and then everybody fills the reserves."""

import asyncio
import os
import time
from collections.abc import Awaitable
from typing import Any

from cluster import NODES
from limits import Limit, clients_for, fill, open_watches, take_once
from nodes import Nodes, Refused, User
from team import Receiver, Team, create_user
from waiting import require

# The reserve has room for twenty roll-outs of other users.
ROLLOUTS_AT_ONCE = 15
ROUND_PAUSE_SECONDS = 15


class Sharing:
    def __init__(self, nodes: Nodes, program: list[str], limits: dict[str, Limit], receiver: Receiver) -> None:
        self.nodes = nodes
        self.program = program
        self.limits = limits
        self.receiver = receiver
        self.failures: list[str] = []
        self.peaks: dict[str, float] = {}
        self.is_full = asyncio.Event()
        self.rollouts = asyncio.Semaphore(ROLLOUTS_AT_ONCE)
        self.leader = 0

    async def run(self, team_count: int) -> None:
        await self.nodes.start(self.program)
        looper = await create_user(self.nodes, "loop")
        teams = [Team(self.nodes, await create_user(self.nodes, f"team-{number:02}"), number) for number in range(team_count)]
        await asyncio.gather(*(team.prepare(self.nodes.receiver_port) for team in teams))
        # The leader also keeps the timers of all leases, so it needs the most memory.
        self.leader = await self.nodes.leader()
        await self.work_beside(looper, teams)
        if "leases" in self.limits:
            await self.require_doctor_to_name(looper)
        await self.fill_reserves([team.user for team in teams])
        # A hook that has failed waits for up to a minute, which has passed by now.
        await asyncio.gather(*(self.attempt(team, team.await_alerts(self.receiver)) for team in teams))
        self.require_no_failure()
        print("every alert has arrived")
        await self.restart(teams)

    async def work_beside(self, looper: User, teams: list[Team]) -> None:
        async def keep_working(team: Team, delay: float) -> None:
            await asyncio.sleep(delay)
            while not self.is_full.is_set():
                await self.attempt(team, team.work())
                await asyncio.wait([full], timeout=ROUND_PAUSE_SECONDS)
            await self.attempt(team, team.work())
            async with self.rollouts:
                await self.attempt(team, team.roll_out())
            await self.attempt(team, team.require_no_loss())

        async def loop(name: str, limit: Limit) -> None:
            began = time.monotonic()
            taken = await fill(limit, clients_for(self.nodes, limit, [looper], self.leader))
            print(f"  {looper.name}: {taken} calls for {name} in {time.monotonic() - began:.0f} s")
            await self.note_peaks()
            # The receiver was down while the processes' events pushed all others out of the cluster's list.
            self.receiver.is_up |= name == "processes"

        async def keep_looping() -> None:
            client = self.nodes.client(looper, self.leader + 1)
            while not working.done():
                for limit in self.limits.values():
                    if not limit.is_on_one_node:
                        await take_once(limit, client)
                await asyncio.sleep(1)

        full = asyncio.create_task(self.is_full.wait())
        working = asyncio.gather(*(keep_working(team, ROUND_PAUSE_SECONDS * place / len(teams)) for place, team in enumerate(teams)))
        await asyncio.gather(*(loop(name, limit) for name, limit in self.limits.items()))
        self.is_full.set()
        self.receiver.is_up = True
        await asyncio.gather(working, keep_looping())
        self.require_no_failure()
        # A limit in bytes has room for a part of one more item.
        unfilled = [gauge for limit in self.limits.values() for gauge in limit.gauges if self.peaks.get(gauge, 0) < 0.85]
        require(not unfilled, f"these limits never became full: {unfilled}; the highest readings were {self.peaks}")
        print(f"{len(teams)} teams worked for {sum(team.rounds for team in teams)} rounds without a failure or a loss")

    async def require_doctor_to_name(self, looper: User) -> None:
        """SharedLimitsTrialTest checks this for other limits, but cannot fill a heap with leases."""
        doctor = await asyncio.create_subprocess_exec(
            *self.program,
            "doctor",
            "--endpoint",
            f"http://127.0.0.1:{self.nodes.ports[self.leader]}",
            env={**os.environ, "PARLEY_ACCESS_FILE": str(self.nodes.directory / "admin")},
            stdout=asyncio.subprocess.PIPE,
        )
        findings = (await doctor.communicate())[0].decode()
        require(f" leases; {looper.name} holds " in findings, f"doctor does not name the holder of the leases:\n{findings}")

    async def fill_reserves(self, users: list[User]) -> None:
        for name, limit in self.limits.items():
            if limit.calls is None:
                taken = [await fill(limit, clients_for(self.nodes, limit, group, self.leader)) for group in (users, [self.nodes.root])]
                print(f"  the reserve of {name}: {taken[0]} calls of the teams, and {taken[1]} of root")
                require(all(taken), f"the teams or root found no reserve of {name}")
        print("full: " + ", ".join(describe(gauge) for gauge in (await self.nodes.gauges(self.leader)).values()))
        await self.check_nodes(f"with full reserves and {len(open_watches)} watches on the leader n{self.leader}")

    async def restart(self, teams: list[Team]) -> None:
        for watcher in open_watches:
            watcher.close()
        for node in NODES:
            await self.nodes.restart(node, self.program)
        await asyncio.gather(*(self.attempt(team, team.require_no_loss()) for team in teams))
        self.require_no_failure()
        await self.check_nodes(f"after a restart of each node, with the leader n{await self.nodes.leader()}")

    async def check_nodes(self, when: str) -> None:
        self.nodes.require_running()
        print(f"live heap {when}: " + ", ".join([f"n{node} {await self.nodes.live_heap(node)} MiB" for node in NODES]))
        await self.nodes.require_same_digest()

    async def note_peaks(self) -> None:
        for name, gauge in (await self.nodes.gauges(self.leader)).items():
            self.peaks[name] = max(self.peaks.get(name, 0), round(gauge["used"] / gauge["max"], 2))

    async def attempt(self, team: Team, step: Awaitable[None]) -> None:
        try:
            await step
        except (AssertionError, OSError, Refused) as failure:
            self.failures.append(f"{team.name}: {failure}")
            if len(self.failures) <= 20:
                print(f"FAILED {self.failures[-1]:.500}")

    def require_no_failure(self) -> None:
        self.nodes.require_running()
        require(not self.failures, f"{len(self.failures)} steps of the teams failed")


def describe(gauge: Any) -> str:
    return f"{gauge['limit']} {gauge['used']}/{gauge['max']}"
