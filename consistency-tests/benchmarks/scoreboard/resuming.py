"""Measures what watches cost that resume far behind, and what other clients notice when the node of such watches stops."""

import math
import subprocess
import sys
import threading
import time
from collections.abc import Callable, Iterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import contextmanager
from statistics import median

from clusters import NODES, TOOLS, Parley, seconds_without_compilers
from scaling import wait_until

MISSED_REVISIONS = 100_000
FEW, MANY = 300, 3_000
FACTOR_MAX = 3
DELAY_SECONDS_MAX = 1
Step = Callable[[str], None]


@contextmanager
def watchers(parley: Parley, api: str) -> Iterator[Step]:
    """Yields a function that passes a line to resumeWatches in resume.go, and waits for the end of that step."""
    command = [str(TOOLS / "loads"), ",".join(map(parley.address, NODES)), f"resume-{api}", "600"]
    with subprocess.Popen(command, stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True) as process:

        def step(line: str) -> None:
            assert process.stdout
            print(line, file=process.stdin, flush=True)
            if not process.stdout.readline():
                sys.exit(f"the watches of the API {api} failed")

        yield step


def cost_millis(parley: Parley, step: Step, watches: int, behind: int) -> float:
    """The servers' processor time for opening the watches, catching up, and delivering one event to each."""
    time.sleep(0.5)  # lets the previous watches close
    before = sum(seconds_without_compilers(process.pid) for process in parley.processes)
    step(f"{watches} {behind}")
    step("change")
    after = sum(seconds_without_compilers(process.pid) for process in parley.processes)
    step("close")
    return 1000 * (after - before)


def slowest_request_during_stop(parley: Parley, step: Step) -> float:
    done = threading.Event()

    def bystander(node: int) -> float:
        slowest = 0.0
        while not done.wait(0.02):
            for method, path in (("PUT", "/v1/kv/bystander"), ("GET", "/v1/kv/bystander"), ("GET", "/livez")):
                began = time.monotonic()
                try:
                    parley.request(node, method, path)
                except OSError as failure:
                    print(f"FAILED: {method} {path} on n{node}: {failure}", flush=True)
                    return math.inf
                slowest = max(slowest, time.monotonic() - began)
        return slowest

    step(f"{MANY} {MISSED_REVISIONS}")
    with ThreadPoolExecutor() as pool:
        results = pool.map(bystander, NODES[:-1])
        try:
            parley.processes[-1].terminate()
            parley.processes.pop().wait()
            wait_until(lambda: parley.accepts_write(NODES[0]), "the cluster did not recover")
            step("change")
        finally:
            done.set()
        return max(results)


def report_resumed_watches(parley: Parley, rounds: int) -> bool:
    """Returns whether both APIs meet the aims."""
    parley.start()
    parley.generate("write-history")
    met = True
    for api in ("etcd", "keys"):
        if len(parley.processes) < len(NODES):
            parley.start(NODES[-1:])
        with watchers(parley, api) as step:
            cost_millis(parley, step, MANY, MISSED_REVISIONS)  # warms up
            cases = [(FEW, MISSED_REVISIONS), (MANY, MISSED_REVISIONS), (FEW, 0), (MANY, 0)]
            costs = [[cost_millis(parley, step, *case) for case in cases] for _ in range(rounds)]
            few, many, few_current, many_current = map(median, zip(*costs, strict=True))
            print(
                f"300 and 3,000 resumed watches, {api}: servers' ms {few:.0f} and {many:.0f}, factor {many / few:.1f};"
                f" with nothing missed {few_current:.0f} and {many_current:.0f}",
                flush=True,
            )
            delay = slowest_request_during_stop(parley, step)
        print(f"slowest request while their node stops, {api}: {1000 * delay:.0f} ms", flush=True)
        # Opening a watch costs more than catching up, so only watches that have missed nothing show what the history adds.
        met &= many <= FACTOR_MAX * many_current and delay <= DELAY_SECONDS_MAX
    return met
