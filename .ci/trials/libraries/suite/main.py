"""Installs the libraries, starts the cluster, and runs the cases."""

import argparse
import os
import re
import shutil
import signal
import subprocess
import sys
import tempfile
import textwrap
import time
import traceback
from collections.abc import Callable, Iterable, Mapping
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

from benchmark import BENCHMARKS
from calendar_cases import CALENDAR_CASES
from cases import CASES
from cluster import Cluster
from coordination_cases import COORDINATION_CASES
from ending_cases import ending_cases
from holder_cases import HOLDER_CASES
from job_cases import JOB_CASES, SLOW_JOB_CASES
from key_cases import KEY_CASES
from server_cases import server_cases
from shared_cases import EVENTS, Parts
from trial import Trial

LIBRARIES = ("python", "node", "go", "java")

# More cases at once would starve the nodes on two cores.
CASES_AT_ONCE = 10
# These cases mostly wait for a stage to end.
ENDINGS_AT_ONCE = 20

Case = Callable[[Trial], Parts | None]


def install(library: str, work: Path) -> bool:
    scripts = Path(".ci/trials/libraries", library)
    package, installed = work / library / "package", work / library / "installed"
    package.mkdir(parents=True)
    installed.mkdir()
    build = scripts / "build" if library == "java" else Path(f"http/client-{library}/build")
    for command in ([str(build), str(package)], [str(scripts / "install"), str(package), str(installed)]):
        done = subprocess.run(
            command,
            stdin=subprocess.DEVNULL,
            stdout=subprocess.PIPE,
            stderr=subprocess.STDOUT,
            text=True,
            check=False,
        )
        if done.returncode != 0:
            print(f"{done.stdout}{command[0]}: FAILED")
            return False
    return True


class Run:
    """The progress of one case for one library."""

    def __init__(self, case: Case, trial: Trial) -> None:
        self.trial = trial
        self.passed: bool | None = None
        self.report = ""
        self._parts = self._all_parts(case)
        self._seconds = 0.0

    def _all_parts(self, case: Case) -> Parts:
        self.trial.prepare()
        yield from case(self.trial) or ()
        self.trial.check_for_leaks()

    def advance(self) -> None:
        if self.passed is not None:
            return
        began, details = time.monotonic(), ""
        try:
            next(self._parts)
        except StopIteration:
            self.passed = True
        except Exception as failure:
            self.passed, details = False, self._describe(failure)
        self._seconds += time.monotonic() - began
        if self.passed is not None:
            self.trial.end()
            self.report = f"{details}{self.trial.app}: {'passed' if self.passed else 'FAILED'} after {self._seconds:.0f} s\n"
            sys.stdout.write(self.report)

    def _describe(self, failure: Exception) -> str:
        frames = [frame for frame in traceback.extract_tb(failure.__traceback__) if frame.filename.endswith("cases.py")]
        lines = [f"{Path(frame.filename).name}:{frame.lineno}: {frame.line}" for frame in frames]
        lines.append(f"{type(failure).__name__}: {failure}")
        lines += [f"{program.name}: {line:.300}" for program in self.trial.programs for line in program.log().splitlines()[-8:]]
        return textwrap.indent("\n".join(lines), "  ") + "\n"


def advance(runs: list[Run], at_once: int) -> None:
    pool = ThreadPoolExecutor(at_once)
    try:
        list(pool.map(Run.advance, runs))
    finally:
        pool.shutdown(wait=False, cancel_futures=True)


def run_suite(libraries: list[str], only: str, exhaustive: bool, work: Path) -> int:
    """Returns the number of failures."""
    port = int(os.environ.get("PORT", "9560"))
    launcher = os.environ.get("PARLEY", "./parley")
    cluster = Cluster(os.path.abspath(shutil.which(launcher) or launcher), work / "cluster", port)
    ports = iter(range(port + 3, port + 80))
    runs: list[Run] = []

    def select(cases: Iterable[Case]) -> list[Run]:
        # Spring Boot is Java's real service, in .ci/trials/apps, and the manual's tests run Java's examples.
        selected = [
            Run(case, Trial(cluster, library, case.__name__, work, ports))
            for case in cases
            for library in installed
            if re.search(only, case.__name__) and not (library == "java" and case.__name__.startswith(("service_", "guide_")))
        ]
        runs.extend(selected)
        return selected

    def select_generated(cases: Callable[[str], Mapping[str, Case]]) -> list[Run]:
        # Taking turns spreads Java's expensive starts over the whole time.
        turns = [(turn, library, name, case) for library in installed for turn, (name, case) in enumerate(cases(library).items())]
        selected = [
            Run(case, Trial(cluster, library, name, work, ports)) for _, library, name, case in sorted(turns) if re.search(only, name)
        ]
        runs.extend(selected)
        return selected

    began = time.monotonic()
    try:
        with ThreadPoolExecutor() as pool:
            installations = {library: pool.submit(install, library, work) for library in libraries}
            cluster.start()
        installed = [library for library, installation in installations.items() if installation.result()]
        cluster.call("PUT", "/v1/config/orders/prod/db/pool", 20)
        # A case cannot attach this itself, because a new schema aborts the changes that other cases are making.
        cluster.call("PUT", "/v1/config-schemas/limits/", {"type": "integer"})
        print(f"the libraries and the cluster are ready after {time.monotonic() - began:.0f} s")
        if only in BENCHMARKS:
            advance(select([BENCHMARKS[only]]), 1)
        selected = select(CASES + COORDINATION_CASES + HOLDER_CASES + JOB_CASES + CALENDAR_CASES + KEY_CASES)
        if exhaustive:
            selected += select(SLOW_JOB_CASES)
        while any(run.passed is None for run in selected):
            advance(selected, CASES_AT_ONCE)
        advance(select_generated(lambda library: ending_cases(library, exhaustive)), ENDINGS_AT_ONCE)
        if exhaustive:
            subprocess.run(".ci/trials/libraries/install-servers", check=True)
            advance(select_generated(server_cases), CASES_AT_ONCE)
        for event, cases in EVENTS.items():
            if selected := select(cases):
                advance(selected, CASES_AT_ONCE)
                with event(cluster):
                    advance(selected, len(selected))
                advance(selected, len(selected))
    finally:
        for run in runs:
            run.trial.end()
        cluster.stop()
    passed = sum(run.passed is True for run in runs)
    failed = len(runs) - passed + len(libraries) - len(installed)
    # The gate shows only the end of the output.
    sys.stdout.writelines(run.report for run in runs if not run.passed)
    print(f"finished after {time.monotonic() - began:.0f} s\n{passed} passed, {failed} failed")
    return failed


def main() -> int:
    parser = argparse.ArgumentParser(prog=".ci/trials/libraries/try")
    parser.add_argument("--only", default="", metavar="REGEX", help="run only the cases whose names match")
    parser.add_argument("--benchmark", dest="only", choices=BENCHMARKS, help="time a singleton's successor, or calls beside plain HTTP")
    parser.add_argument("--all", action="store_true", help="add the whole table of endings, the slow cases of jobs, and real servers")
    parser.add_argument("libraries", nargs="*", metavar="|".join(LIBRARIES))
    arguments = parser.parse_args()
    if unknown := set(arguments.libraries) - set(LIBRARIES):
        parser.error(f"there is no library {', '.join(unknown)}")
    signal.signal(signal.SIGTERM, lambda *_: sys.exit(143))
    # A background job ignores SIGINT, which the programs must not inherit.
    signal.signal(signal.SIGINT, signal.default_int_handler)
    with tempfile.TemporaryDirectory(prefix="parley-libraries-", ignore_cleanup_errors=True) as work:
        return 1 if run_suite(arguments.libraries or list(LIBRARIES), arguments.only, arguments.all, Path(work)) else 0


if __name__ == "__main__":
    sys.exit(main())
