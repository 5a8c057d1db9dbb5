"""The cases for jobs that follow a calendar."""

import time
from datetime import datetime
from zoneinfo import ZoneInfo

from cases import mentions
from coordination_cases import LONG_TTL
from job_cases import Job, await_runs, periods
from programs import Adapter
from trial import Trial
from waiting import expect, require

ZONE = "Asia/Kolkata"
DAY = 86_400


def daily(due: int) -> str:
    """The schedule that has this time, in a zone whose offset is no whole hour and never changes."""
    local = datetime.fromtimestamp(due, ZoneInfo(ZONE))
    return f"{local.minute} {local.hour} * * *"


def hours_ago(hours: int) -> int:
    return (int(time.time()) - hours * 3600) // 60 * 60


def schedule(adapter: Adapter, job: Job, expression: str) -> Adapter:
    adapter.call("on-schedule", name=job.name, schedule=expression, zone=ZONE, ttl=LONG_TTL)
    return adapter


def new_schedule_waits(trial: Trial) -> None:
    job, first, changed = Job(trial), hours_ago(5), hours_ago(2)
    adapter = schedule(trial.adapter(), job, daily(first))
    job.await_record(state="scheduled", next=first + DAY)
    adapter.call("stop", what="on-schedule")
    # The job has run today, and its new time has passed as well.
    job.store({"start": first, "state": "done", "next": first + DAY})
    schedule(adapter, job, daily(changed))
    job.await_record(start=first, state="done", next=changed + DAY)
    expect("the runs", [], periods(adapter))


def missed_times_run_once(trial: Trial) -> None:
    job, due = Job(trial), hours_ago(5)
    job.store({"start": due - 3 * DAY, "state": "done", "next": due - 2 * DAY})
    adapters = [schedule(trial.adapter(), job, daily(due)) for _ in range(2)]
    done = job.await_record(start=due, state="done", next=due + DAY)
    for adapter in adapters:
        adapter.stop()
    expect("the runs", [due], periods(adapters[0]) + periods(adapters[1]))
    expect("the record", done, job.record())


def schedule_comes_due(trial: Trial) -> None:
    job = Job(trial)
    adapter = schedule(trial.adapter(), job, "*/3 * * * * *")
    await_runs(adapter, 3)
    runs = periods(adapter)
    require(runs == sorted(set(runs)) and all(due % 3 == 0 and due <= time.time() + 1 for due in runs), f"the due times were {runs}")


def mistyped_schedule(trial: Trial) -> None:
    job, adapter = Job(trial), trial.adapter()
    mentions(adapter.fails("on-schedule", name=job.name, schedule="0 25 * * *", ttl=LONG_TTL), "schedule")
    mentions(adapter.fails("on-schedule", name=job.name, schedule="0 2 * * *", zone="Europe/Berln", ttl=LONG_TTL), "zone")
    expect("the record", {}, job.record())


CALENDAR_CASES = (schedule_comes_due, new_schedule_waits, missed_times_run_once, mistyped_schedule)
