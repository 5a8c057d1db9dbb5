"""Measures how soon a singleton's function starts on another instance, after an orderly stop and after a kill."""

import statistics
import time

from programs import Adapter
from trial import Trial
from waiting import eventually

TTL = 5
ROUNDS = 8


def succession(trial: Trial) -> None:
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
