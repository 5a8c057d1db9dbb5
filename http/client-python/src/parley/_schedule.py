"""Runs a job at the times of a cron schedule, which a node computes."""

from collections.abc import Callable
from datetime import datetime
from urllib.parse import urlencode

from ._claim import Claim
from ._errors import ParleyError, UnavailableError
from ._failover import Cluster
from ._http import Reply
from ._once_per import Job, Record, Times
from ._singleton import Term


class ScheduledJob(Job):
    def __init__(
        self,
        cluster: Cluster,
        election: Claim,
        schedule: str,
        zone: str | None,
        job: Callable[[datetime, Term], object],
    ) -> None:
        self._target = "/v1/calendar?" + urlencode({"schedule": schedule} | ({} if zone is None else {"zone": zone}))
        super().__init__(cluster, election, job)

    def _campaign(self) -> Term:
        # A bad schedule must fail the call on every instance, and not only on the leader.
        self._ask_calendar("", self._closed.is_set)
        return super()._campaign()

    def _times(self, last: Record | None, reply: Reply, term: Term) -> Times:
        if last is None:
            return self._ask_calendar("", term.stopping.is_set)
        # The record's `next` keeps a changed schedule from running at once for a time that has already passed.
        earliest = max(last["start"] + 1, last["next"] if type(last.get("next")) is int else 0)
        return self._ask_calendar(f"&from={earliest}", term.stopping.is_set)

    def _revise(self, last: Record | None, times: Times) -> Record | None:
        if last is None:
            return {"start": times.now, "instance": self._cluster.name, "state": "scheduled", "next": times.next}
        return None if last.get("next") == times.next else last | {"next": times.next}

    def _ask_calendar(self, parameter: str, cancelled: Callable[[], bool]) -> Times:
        try:
            times = self._cluster.send("GET", self._target + parameter, is_new=True, cancelled=cancelled).json()
        except ParleyError as error:
            # The nodes that have a calendar may only be down.
            if error.status == 404 and self._started.done():
                raise UnavailableError(str(error)) from None
            raise
        return Times(times["now"], times.get("due"), times["next"])
