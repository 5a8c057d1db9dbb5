"""The command line of .ci/run."""

import argparse
import signal
import sys
from collections.abc import Sequence
from pathlib import Path

from plan import When, choose, with_needs
from runner import Result, Runner
from steps import SHIFTS, table

CHECKOUT = Path(__file__).resolve().parents[2]


def committed_shift() -> int:
    return int((CHECKOUT / ".ci/shift").read_text())


def report(results: Sequence[Result], not_run: str) -> int:
    """Prints the summary, and returns the exit code."""
    classes = [(seconds, result.name, name) for result in results for name, seconds in result.tests.seconds_by_class.items()]
    if classes:
        print("== the slowest test classes")
        for seconds, step, name in sorted(classes, reverse=True)[:20]:
            print(f"{step:16} {seconds:5.0f} s  {name}")
    print(f"== all steps took {max(result.start_second + result.seconds for result in results):.0f} s")
    print(f"{'step':16} result   start  duration  processor  whole machine")
    for result in results:
        print(
            f"{result.name:16} {'passed' if result.passed else 'FAILED'} {result.start_second:5.0f} s {result.seconds:7.0f} s "
            f"{result.processor_seconds:8.0f} s {result.machine_processor_seconds:12.0f} s"
        )
    print(f"not run: {not_run}")
    passed = sum(result.passed + result.tests.passed for result in results)
    failed = sum((not result.passed) + len(result.tests.failures) for result in results)
    print(f"{passed} passed, {failed} failed")
    return 1 if failed else 0


def main() -> int:
    parser = argparse.ArgumentParser(prog=".ci/run", description="Runs the gate; see docs/contributing.md.", allow_abbrev=False)
    parser.add_argument("steps", nargs="*", metavar="STEP", help="run only these steps, and the steps that they need")
    parser.add_argument("--all", action="store_true", help="run every step, with all seeds, releases, soaks, faults and planted bugs")
    parser.add_argument("--shift", type=int, choices=SHIFTS, help="run the trials and tests of this shift, not those of .ci/shift")
    parser.add_argument("--list", action="store_true", help="only say which steps would run, and why")
    options = parser.parse_args()

    shift = options.shift or committed_shift()
    steps = table(repetitions=options.all, shift=shift)
    names = [step.name for step in steps]
    checks = [step.name for step in steps if step.when is not When.ON_DEMAND]
    if unknown := [name for name in options.steps if name not in names]:
        print(f".ci/run: there is no step {unknown[0]}; the steps are {' '.join(names)}", file=sys.stderr)
        return 64
    is_request = options.steps or options.all
    chosen = dict.fromkeys(options.steps or checks, "requested") if is_request else choose(steps, SHIFTS[shift])
    reasons = with_needs(steps, chosen)
    selected = [step for step in steps if step.name in reasons]
    not_run = " ".join(name for name in checks if name not in reasons) or "nothing"

    for step in selected:
        print(f"{step.name:16} {reasons[step.name]}")
    if options.list:
        print(f"not run: {not_run}")
        return 0
    signal.signal(signal.SIGTERM, signal.default_int_handler)
    try:
        return report(Runner(CHECKOUT).run(selected), not_run)
    except KeyboardInterrupt:
        print(".ci/run: interrupted", file=sys.stderr)
        return 130


if __name__ == "__main__":
    sys.exit(main())
