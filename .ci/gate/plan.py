"""Decides which steps run, and which of them run side by side. Nothing here does I/O."""

from collections.abc import Collection, Sequence
from dataclasses import dataclass
from enum import Enum, auto
from itertools import groupby


class When(Enum):
    ALWAYS = auto()
    IN_SHIFTS = auto()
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
    has_surefire_reports: bool = False
    # The next phase starts without waiting for this step's lane, but the phase after that one does wait.
    overlaps_next_phase: bool = False


def choose(table: Sequence[Step], shift: Collection[str]) -> dict[str, str]:
    """Returns the steps of the ordinary gate, each with the reason why it runs."""
    return {step.name: "always" for step in table if step.when is When.ALWAYS} | dict.fromkeys(shift, "in this shift")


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
