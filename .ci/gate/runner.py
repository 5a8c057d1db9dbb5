"""Runs steps as processes, and measures them."""

import os
import signal
import subprocess
import time
from collections.abc import Sequence
from concurrent.futures import Future, ThreadPoolExecutor
from contextlib import suppress
from dataclasses import dataclass
from pathlib import Path
from threading import Lock

from plan import Step, phases
from surefire import TestResults, read_reports


@dataclass(frozen=True)
class Result:
    name: str
    passed: bool
    start_second: float
    seconds: float
    # Containers are children of Docker's engine, so only the machine's figure includes them.
    processor_seconds: float
    machine_processor_seconds: float
    tests: TestResults


def machine_processor_seconds() -> float:
    user, nice, system, _idle, _iowait, irq, softirq = map(int, Path("/proc/stat").read_text().split()[1:8])
    return (user + nice + system + irq + softirq) / os.sysconf("SC_CLK_TCK")


class Runner:
    def __init__(self, checkout: Path) -> None:
        self._checkout = checkout
        self._start = time.monotonic()
        self._lock = Lock()
        self._running: set[int] = set()
        self._stopped = False

    def run(self, steps: Sequence[Step]) -> list[Result]:
        """Runs every step, also after a failure, so that one run shows all failures."""
        started: list[Future[list[Result]]] = []
        with ThreadPoolExecutor(len(steps)) as pool:
            try:
                for lanes in phases(steps):
                    awaited = started.copy()
                    for lane in lanes:
                        started.append(pool.submit(self._run_lane, lane))
                        if not lane[-1].overlaps_next_phase:
                            awaited.append(started[-1])
                    for future in awaited:
                        future.result()
                return [result for future in started for result in future.result()]
            except KeyboardInterrupt:
                self._stop()
                raise

    def _run_lane(self, lane: Sequence[Step]) -> list[Result]:
        return [self._run_step(step) for step in lane]

    def _stop(self) -> None:
        # The program timeout gives each step a process group of its own, which the terminal's signals do not reach.
        with self._lock:
            self._stopped = True
            for pid in self._running:
                with suppress(ProcessLookupError):
                    os.kill(pid, signal.SIGTERM)

    def _run_step(self, step: Step) -> Result:
        log = self._checkout / "target/ci" / f"{step.name}.log"
        log.parent.mkdir(parents=True, exist_ok=True)
        command = ["timeout", "--verbose", "--kill-after=30s", f"{step.minutes}m", "bash", "-o", "pipefail", "-c", step.command]
        start, machine_before = time.monotonic(), machine_processor_seconds()
        with self._lock:
            if self._stopped:
                raise KeyboardInterrupt
            print(f"== {step.name}: {step.command}")
            with log.open("w") as output:
                log_created = log.stat().st_mtime
                process = subprocess.Popen(command, cwd=self._checkout, stdin=subprocess.DEVNULL, stdout=output, stderr=output)
            self._running.add(process.pid)

        _, status, usage = os.wait4(process.pid, 0)
        process.returncode = os.waitstatus_to_exitcode(status)
        tests = read_reports(self._checkout, log_created) if step.has_surefire_reports else TestResults()
        if step.has_surefire_reports and not tests.passed and not tests.failures:
            tests.failures.append(f"{step.name} ran no test")
        result = Result(
            name=step.name,
            passed=process.returncode == 0 and not tests.failures,
            start_second=start - self._start,
            seconds=time.monotonic() - start,
            processor_seconds=usage.ru_utime + usage.ru_stime,
            machine_processor_seconds=machine_processor_seconds() - machine_before,
            tests=tests,
        )
        with self._lock:
            self._running.remove(process.pid)
            if not result.passed:
                print(*log.read_text(errors="replace").splitlines()[-60:], *(f"failed {test}" for test in tests.failures), sep="\n")
            print(f"== {step.name}: {'passed' if result.passed else 'FAILED'} after {result.seconds:.0f} s")
        return result
