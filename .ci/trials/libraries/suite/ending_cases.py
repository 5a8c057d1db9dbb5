"""The table of endings. A supervisor ends each process that gets a bad value, or the first one that gets a good value, and replaces it.

With a good value, the program from a guide goes through a whole deployment.
"""

import re
import threading
import time
from collections.abc import Callable
from contextlib import suppress
from dataclasses import dataclass
from functools import partial
from signal import SIGINT, SIGKILL, SIGTERM, Signals

from programs import Json, Program
from trial import Trial
from waiting import LIMIT_SECONDS, eventually, expect, require

STABLE, GOOD, BAD = 20, 30, 5000
LIFE_SECONDS = 1.0
FAILURE, ORDERLY, UNKNOWN, KILLED = "failure", "orderly", "unknown", "killed"

# Many runtimes that start at once would starve the cases that are under way.
STARTS = threading.Semaphore(2)


@dataclass(frozen=True)
class Ending:
    name: str
    style: str
    cause: str | Signals
    """A signal, or the line of input."""
    python: str
    node: str
    java: str
    go: str
    values: tuple[int, ...]

    def exit_status(self, library: str) -> int:
        """What the program's status would be without Parley."""
        if isinstance(self.cause, str):
            return int(self.cause) if self.cause.isdigit() else 2 if library == "go" else 1
        if library == "java" and self.cause != SIGKILL:
            return 128 + self.cause
        has_handler = self.style == "careful" or (self.style, library) == ("guide", "go")
        return 0 if has_handler else -self.cause


# A bad value can also cause an orderly ending, for example through a liveness probe.
# fmt: off
ENDINGS = (
    #                                          Python   Node.js  Java     Go
    Ending("kill",        "plain",   SIGKILL, KILLED,  KILLED,  KILLED,  KILLED,  (BAD,)),
    Ending("exit_1",      "plain",   "1",     FAILURE, FAILURE, UNKNOWN, KILLED,  (BAD,)),
    Ending("exit_1",      "careful", "1",     FAILURE, FAILURE, UNKNOWN, UNKNOWN, (BAD,)),
    Ending("recycling",   "plain",   "0",     ORDERLY, ORDERLY, UNKNOWN, KILLED,  (GOOD, BAD)),
    Ending("recycling",   "careful", "0",     ORDERLY, ORDERLY, UNKNOWN, UNKNOWN, (GOOD, BAD)),
    Ending("sigterm",     "guide",   SIGTERM, ORDERLY, ORDERLY, ORDERLY, ORDERLY, (GOOD,)),
    Ending("sigterm",     "plain",   SIGTERM, ORDERLY, ORDERLY, ORDERLY, KILLED,  (GOOD, BAD)),
    Ending("sigterm",     "careful", SIGTERM, ORDERLY, ORDERLY, ORDERLY, UNKNOWN, (GOOD, BAD)),
    Ending("sigint",      "plain",   SIGINT,  ORDERLY, ORDERLY, ORDERLY, KILLED,  (GOOD,)),
    Ending("sigint",      "careful", SIGINT,  ORDERLY, ORDERLY, ORDERLY, UNKNOWN, (GOOD,)),
    Ending("exception",   "guide",   "crash", FAILURE, FAILURE, FAILURE, FAILURE, (BAD,)),
    Ending("exception",   "plain",   "crash", FAILURE, FAILURE, FAILURE, KILLED,  (BAD,)),
    Ending("exception",   "careful", "crash", FAILURE, FAILURE, FAILURE, FAILURE, (BAD,)),
)
# fmt: on

# Without --all, only these cases run. A crash loop tests the cluster's rules, so the language that starts fastest is enough.
QUICK_CASES = re.compile(r"ending_sigterm_guide_good_same|ending_exception_guide_bad|go ending_exit_1_careful_bad_same")


def with_pool(pool: int) -> Json:
    """Java's guide has another name for it."""
    return {"db.pool": pool, "db.max-size": pool}


def has_printed(program: Program, pool: int) -> bool:
    return any(line.endswith(f" {pool}") for line in program.lines)


def stage_duration(library: str, kind: str, pool: int) -> str:
    if kind == FAILURE:
        # A reported failure must stop the roll-out without the help of a restart, or of the stage's end.
        return "1h"
    if (library, kind, pool) == ("java", UNKNOWN, GOOD):
        # The cluster awaits a successor until the stage ends, and for at least 15 s. On a busy machine, a JVM can start more slowly.
        return "45s"
    return "8s"


def supervise(ending: Ending, kind: str, pool: int, successor: str, trial: Trial) -> None:
    ended = 0
    first_canary = threading.Lock()

    def end_as_canary(program: Program) -> None:
        """Has its own thread, so that no slow request or start lets a canary outlive the stage."""
        while program.exit_status() is None and not has_printed(program, pool):
            time.sleep(0.2)
        if pool == BAD or first_canary.acquire(blocking=False):
            time.sleep(LIFE_SECONDS)
            # The case may have ended meanwhile, and closed the pipe.
            with suppress(BrokenPipeError, ValueError):
                program.tell(ending.cause)

    def start(name: str) -> Program:
        program = trial.program("guide" if ending.style == "guide" else "mortal", [trial.app, ending.style], PARLEY_CLIENT=name)
        threading.Thread(target=end_as_canary, args=[program], daemon=True).start()
        return program

    def replace(name: str) -> None:
        nonlocal ended
        del fleet[name]
        ended += 1
        if successor != "none":
            heir = name if successor == "same" else f"{trial.app}-{ended}"
            fleet[heir] = start(heir)
            if ending.style == "guide" and pool == GOOD and ended == 1:
                eventually("the successor has started", True, lambda: bool(fleet[heir].lines))
                next(program for other, program in fleet.items() if other != heir).end(ending.cause)

    trial.set(with_pool(STABLE) | {"db.timeout": "30s"})
    with STARTS:
        fleet = {name: start(name) for name in (f"{trial.app}-a", f"{trial.app}-b")}
        eventually("the programs have started", True, lambda: all(has_printed(each, STABLE) for each in fleet.values()))
    rollout = trial.roll_out(with_pool(pool), stage_duration(trial.library, kind, pool))
    deadline = time.monotonic() + 3 * LIMIT_SECONDS
    while (result := trial.cluster.call("GET", rollout))["state"] == "running":
        require(time.monotonic() < deadline, f"the roll-out is still running after {ended} endings: {result}")
        time.sleep(1)
        for name in [name for name, program in fleet.items() if program.exit_status() is not None]:
            replace(name)
    # A cluster has room for only so many unfinished roll-outs.
    if result["state"] == "paused":
        trial.cluster.call("POST", f"{rollout}:abort")

    allowed = ("finished",) if pool == GOOD else ("stopped",) if kind == FAILURE else ("stopped", "paused")
    require(
        (ended or pool == BAD) and result["state"] in allowed,
        f"after {ended} endings, the roll-out is not {' or '.join(allowed)}: {result}",
    )
    eventually("the exit statuses", {ending.exit_status(trial.library)}, lambda: {each.exit_status() for each in trial.programs} - {None})
    if pool == BAD and kind != ORDERLY:
        expect("the number of the first instances that got the value", 1, sum(has_printed(each, BAD) for each in trial.programs[:2]))


def ending_cases(library: str, exhaustive: bool) -> dict[str, Callable[[Trial], None]]:
    cases: dict[str, Callable[[Trial], None]] = {}
    for ending in ENDINGS:
        kind = getattr(ending, library)
        for pool in ending.values:
            # A kill may stop a good roll-out.
            if pool == GOOD and kind == KILLED:
                continue
            # Without a successor, the other instance takes over only if the ending was reported as orderly.
            successors = ["none"] if kind == FAILURE else ["same", "new", "none"] if (kind, pool) == (ORDERLY, GOOD) else ["same", "new"]
            for successor in successors:
                name = f"ending_{ending.name}_{ending.style}_{'good' if pool == GOOD else 'bad'}_{successor}"
                if exhaustive or QUICK_CASES.search(f"{library} {name}"):
                    cases[name] = partial(supervise, ending, kind, pool, successor)
    return cases
