"""Assertions, and waiting for conditions."""

import time
from collections.abc import Callable

# Only ends what hangs, and is far above what a busy machine needs.
LIMIT_SECONDS = 60.0


def require(condition: object, problem: str) -> None:
    if not condition:
        raise AssertionError(problem)


def expect(what: str, expected: object, actual: object) -> None:
    require(expected == actual, f"{what}: expected {expected!r:.1000}, but was {actual!r:.1000}")


def eventually(what: str, expected: object, actual: Callable[[], object], limit: float = LIMIT_SECONDS) -> None:
    deadline = time.monotonic() + limit
    while (latest := actual()) != expected and time.monotonic() < deadline:
        time.sleep(0.2)
    expect(f"{what} after {limit:.0f} s", expected, latest)
