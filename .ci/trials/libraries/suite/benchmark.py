"""The benchmarks, which run for one library at a time."""

import statistics
import time

from programs import Adapter
from trial import Trial
from waiting import eventually

TTL = 5
ROUNDS = 8
SIZES = (100, 200_000)


def succession(trial: Trial) -> None:
    """Measures how soon a singleton's function starts on another instance, after an orderly stop and after a kill."""

    def began(adapter: Adapter) -> float:
        eventually("the number of terms", 1, lambda: len(adapter.events("term-began")))
        return float(adapter.events("term-began")[0]["at"])

    leader = trial.adapter()
    leader.call("singleton", name=trial.app, ttl=TTL)
    began(leader)
    for ending, end in (("an orderly stop", Adapter.stop), (f"a kill with a TTL of {TTL} s", Adapter.kill)):
        delays = []
        for turn in range(ROUNDS):
            successor = trial.adapter()
            successor.call("singleton", name=trial.app, ttl=TTL)
            # The delay depends on the time since the last renewal, so the rounds cover one interval between renewals.
            time.sleep(0.5 + TTL / 3 * turn / ROUNDS)
            ended = time.monotonic()
            end(leader)
            delays.append(began(successor) - ended)
            leader = successor
        print(f"{trial.library} after {ending}: median {statistics.median(delays):.3f} s, longest {max(delays):.3f} s\n", end="")


def overhead(trial: Trial) -> None:
    """Compares calls with the same requests through the language's ordinary HTTP client."""
    adapter = trial.adapter()
    writes = [(call, f"{trial.app}/{call}/", size) for call in ("put-ttl", "delete-prefix", "transaction", "update") for size in SIZES]
    for call, name, size in [*writes, ("shared-lock", trial.app, 0), ("semaphore", trial.app, 0)]:
        times = adapter.call("time", call=call, name=name, bytes=size, count=200 if size < max(SIZES) else 60)
        library, plain = times["library"] * 1000, times["plain"] * 1000
        print(f"{trial.library} {call} of {size} bytes: {library:.2f} ms beside {plain:.2f} ms, {library / plain:.2f} times as long")


BENCHMARKS = {benchmark.__name__: benchmark for benchmark in (succession, overhead)}
