"""Decides which steps run, and which of them run side by side. Nothing here does I/O."""

from collections.abc import Sequence
from dataclasses import dataclass
from enum import Enum, auto
from fnmatch import fnmatchcase
from itertools import groupby

# A trial whose inputs have not changed runs for one of this many commits.
ROTATION = 6
# The libraries' versions and the gate itself can break any trial.
INPUTS_OF_EVERY_TRIAL = ("pom.xml", ".ci/run", ".ci/gate/*")


class When(Enum):
    ALWAYS = auto()
    TRIAL = auto()  # when an input has changed, and otherwise in rotation
    WITH_ALL = auto()
    ON_DEMAND = auto()  # when the command line names the step, or another step needs it


@dataclass(frozen=True)
class Step:
    name: str
    when: When
    # Neighbouring steps of one phase run side by side if their lanes differ, and otherwise in the table's order.
    phase: str
    lane: str
    # The timeout suffices for a busy machine, so that it ends only a step that hangs.
    minutes: int
    command: str
    needs: tuple[str, ...] = ()
    # These are patterns of paths, in which * also matches a slash.
    inputs: tuple[str, ...] = ()
    has_surefire_reports: bool = False


@dataclass(frozen=True)
class History:
    commit: str
    changed_paths: Sequence[str]


def choose(table: Sequence[Step], history: History | None) -> dict[str, str]:
    """Returns the steps of the ordinary gate, each with the reason why it runs."""
    chosen = {step.name: "always" for step in table if step.when is When.ALWAYS}
    for position, trial in enumerate(step for step in table if step.when is When.TRIAL):
        if history is None:
            chosen[trial.name] = "git cannot tell what has changed"
        elif path := changed_input(trial, history):
            chosen[trial.name] = f"{path} has changed"
        elif position % ROTATION == int(history.commit, 16) % ROTATION:
            chosen[trial.name] = "its turn in the rotation"
    return chosen


def changed_input(trial: Step, history: History) -> str | None:
    patterns = (f".ci/trials/{trial.name}/*", *trial.inputs, *INPUTS_OF_EVERY_TRIAL)
    return next((path for pattern in patterns for path in history.changed_paths if fnmatchcase(path, pattern)), None)


def with_needs(table: Sequence[Step], chosen: dict[str, str]) -> dict[str, str]:
    """Adds the steps that the chosen steps need. The table lists each step after its needs."""
    complete = dict(chosen)
    for step in reversed(table):
        if step.name in complete:
            for need in step.needs:
                complete.setdefault(need, f"{step.name} needs it")
    return complete


def phases(steps: Sequence[Step]) -> list[list[list[Step]]]:
    """Groups steps into phases, and each phase into lanes."""
    result = []
    for _, phase in groupby(steps, lambda step: step.phase):
        lanes: dict[str, list[Step]] = {}
        for step in phase:
            lanes.setdefault(step.lane, []).append(step)
        result.append(list(lanes.values()))
    return result
