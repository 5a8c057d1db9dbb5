"""Runs a job at most once in each period.

The leader of an election claims a period before it runs the job, by raising the `start` in the key `once-per/<name>`
with a compare-and-swap. Because `start` only grows, no clock or pause can make a period run twice. The time comes from
the node, so that an instance with a wrong clock cannot claim a period of the distant future.
The key also holds the result and the next due time, from which the nodes tell whether the job is healthy.
"""

import contextlib
import json
import logging
import uuid
from collections.abc import Callable
from datetime import datetime, timezone
from email.utils import parsedate_to_datetime
from typing import Any, NamedTuple

from ._claim import Claim
from ._errors import ParleyError, UnavailableError
from ._failover import Cluster
from ._http import CancelledError, Reply
from ._keys import locate, write_headers
from ._singleton import Candidate, Term

_log = logging.getLogger("parley")

_READ_INTERVAL_MIN = 0.25
_READ_INTERVAL_MAX = 60
_RESULT_TIMEOUT = 5

Record = dict[str, Any]


class Times(NamedTuple):
    """Seconds since the epoch, by a node's clock."""

    now: int
    due: int | None
    """The start of the run that is due and has not been claimed."""
    next: int


class Job(Candidate):
    """Claims and records the runs. A subclass says when they are due."""

    def __init__(self, cluster: Cluster, election: Claim, job: Callable[[datetime, Term], object]) -> None:
        self._key, self._job = f"once-per/{election.name}", job
        self._path, self._path_headers = locate("/v1/kv/", self._key)
        # Identifies this instance's next run, so that a read can settle a claim whose outcome is unknown.
        self._claim = uuid.uuid4().hex
        self._is_suspended = False
        super().__init__(cluster, election)

    def _times(self, last: Record | None, reply: Reply, term: Term) -> Times:
        """`reply` is the response to the read of the record."""
        raise NotImplementedError

    def _revise(self, last: Record | None, times: Times) -> Record | None:
        """Returns the record to write while no run is due, or None if the stored one is right."""
        raise NotImplementedError

    def _campaign(self) -> Term:
        # An instance that may not read the key must not keep the others from leading.
        self._read(self._closed.is_set)
        return super()._campaign()

    def _read(self, cancelled: Callable[[], bool]) -> Reply:
        return self._cluster.send("GET", self._path, self._path_headers, accepts=404, cancelled=cancelled)

    def _lead(self, term: Term) -> None:
        with contextlib.suppress(CancelledError):
            while not term.stopping.wait(self._run_if_due(term)):
                pass

    def _run_if_due(self, term: Term) -> float:
        """Returns the seconds until the next read."""
        reply = self._read(term.stopping.is_set)
        last, revision = (None, 0) if reply.status == 404 else (reply.json(), reply.mod_revision())
        if last is not None and type(last.get("start")) is not int:
            raise ParleyError(f"the key {self._key} does not hold the record of a periodic job")
        times = self._times(last, reply, term)
        self._note_suspension(last is not None and last["start"] > times.now + _READ_INTERVAL_MAX)
        if times.due is not None:
            run = {"start": times.due, "instance": self._cluster.name, "claim": self._claim}
            run |= {"term": term.token, "state": "running", "next": times.next}
            if last and last.get("state") in ("running", "failed"):
                run["previous"] = "failed"
            if claimed := self._try_write(run, revision, term):
                self._run_job(run, claimed, term)
            return 0
        if last and last["start"] <= times.now and last.get("claim") == self._claim:
            if last.get("term") == term.token:
                self._run_job(last, revision, term)
            else:
                # A node considers a run dead if its term has ended.
                self._try_write(last | {"term": term.token}, revision, term)
            return 0
        if (revised := self._revise(last, times)) and not self._try_write(revised, revision, term):
            return _READ_INTERVAL_MIN
        # The node's time has whole seconds, so it may be up to a second later.
        return max(min(times.next - times.now - 1, _READ_INTERVAL_MAX), _READ_INTERVAL_MIN)

    def _note_suspension(self, is_suspended: bool) -> None:
        if is_suspended and not self._is_suspended:
            remedy = f"correct the nodes' clocks, and then delete the key {self._key}"
            _log.warning("the job %s is suspended, because its last run lies in the future; %s", self._name, remedy)
        self._is_suspended = is_suspended

    def _try_write(self, run: Record, revision: int, term: Term) -> int | None:
        """Returns the key's new revision, or None if the key must be read again."""
        headers, body = self._path_headers | write_headers(revision, term), json.dumps(run).encode()
        try:
            reply = self._cluster.send("PUT", self._path, headers, body, cancelled=term.stopping.is_set)
        except ParleyError as error:
            if error.type == "precondition-failed" or error.outcome == "unknown":
                return None
            raise
        return int(reply.json()["revision"])

    def _run_job(self, run: Record, revision: int, term: Term) -> None:
        if not term.held:
            raise CancelledError
        self._claim, state = uuid.uuid4().hex, "failed"
        try:
            self._job(datetime.fromtimestamp(run["start"], timezone.utc), term)
            state = "done"
        except Exception:
            _log.exception("the job %s has failed", self._name)
            # The instance resigns, because the job may succeed on another one.
            term.stopping.set()
        finally:
            self._record_result(run | {"state": state}, revision)

    def _record_result(self, run: Record, revision: int) -> None:
        """Needs no fence: the write fails if the key has changed since the claim, and a result outlives its term."""
        headers, body = self._path_headers | write_headers(revision), json.dumps(run).encode()
        while True:
            try:
                self._cluster.send("PUT", self._path, headers, body, timeout=_RESULT_TIMEOUT)
                return
            except ParleyError as error:
                if error.type == "precondition-failed":
                    return
                if not isinstance(error, UnavailableError) or self._closed.wait(_READ_INTERVAL_MIN):
                    _log.warning("the job %s could not record its result: %s", self._name, error)
                    return


class PeriodicJob(Job):
    def __init__(self, cluster: Cluster, election: Claim, period: int, job: Callable[[datetime, Term], object]) -> None:
        self._period = period
        super().__init__(cluster, election, job)

    def _times(self, last: Record | None, reply: Reply, term: Term) -> Times:
        if "Date" not in reply.headers:
            raise ParleyError("the node's response has no Date header")
        now = int(parsedate_to_datetime(reply.headers["Date"]).timestamp())
        start = now - now % self._period
        return Times(now, start if last is None or last["start"] < start else None, start + self._period)

    def _revise(self, last: Record | None, times: Times) -> Record | None:
        if last and last.get("state") == "done" and type(last.get("next")) is int and last["next"] < times.next:
            # The period has been made longer, so the job would count as overdue.
            return last | {"next": times.next}
        return None
