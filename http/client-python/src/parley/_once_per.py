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
from typing import Any

from ._errors import ParleyError, UnavailableError
from ._failover import Cluster
from ._http import CancelledError, Reply
from ._keys import write_headers
from ._singleton import Singleton, Term

_log = logging.getLogger("parley")

_READ_INTERVAL_MIN = 0.25
_READ_INTERVAL_MAX = 60
_RESULT_TIMEOUT = 5

Record = dict[str, Any]


class PeriodicJob(Singleton):
    def __init__(
        self, cluster: Cluster, name: str, period: int, job: Callable[[datetime, Term], object], ttl: float
    ) -> None:
        self._key, self._period, self._job = f"once-per/{name}", period, job
        # Identifies this instance's next run, so that a read can settle a claim whose outcome is unknown.
        self._claim = uuid.uuid4().hex
        self._is_suspended = False
        super().__init__(cluster, name, self._lead, ttl)

    def _campaign(self) -> Term:
        # An instance that may not read the key must not keep the others from leading.
        self._read(self._closed.is_set)
        return super()._campaign()

    def _read(self, cancelled: Callable[[], bool]) -> Reply:
        return self._cluster.send("GET", f"/v1/kv/{self._key}", accepts=404, cancelled=cancelled)

    def _lead(self, term: Term) -> None:
        with contextlib.suppress(CancelledError):
            while not term.stopping.wait(self._run_if_due(term)):
                pass

    def _run_if_due(self, term: Term) -> float:
        """Returns the seconds until the next read."""
        reply = self._read(term.stopping.is_set)
        if "Date" not in reply.headers:
            raise ParleyError("the node's response has no Date header")
        now = int(parsedate_to_datetime(reply.headers["Date"]).timestamp())
        start = now - now % self._period
        last: Record
        last, revision = ({"start": -1}, 0) if reply.status == 404 else (reply.json(), reply.mod_revision())
        if type(last.get("start")) is not int:
            raise ParleyError(f"the key {self._key} does not hold the record of a periodic job")
        self._note_suspension(last["start"] > now + _READ_INTERVAL_MAX)
        due = start + self._period
        if last["start"] < start:
            run = {"start": start, "instance": self._cluster.name, "claim": self._claim}
            run |= {"term": term.token, "state": "running", "next": due}
            if last.get("state") in ("running", "failed"):
                run["previous"] = "failed"
            if claimed := self._try_write(run, revision, term):
                self._run_job(run, claimed, term)
            return 0
        if last["start"] == start and last.get("claim") == self._claim:
            if last.get("term") == term.token:
                self._run_job(last, revision, term)
            else:
                # A node considers a run dead if its term has ended.
                self._try_write(last | {"term": term.token}, revision, term)
            return 0
        if last.get("state") == "done" and type(last.get("next")) is int and last["next"] < due:
            # The period has been made longer, so the job would count as overdue.
            self._try_write(last | {"next": due}, revision, term)
        # The header has whole seconds, so the node's time may be up to a second later.
        return max(min(due - now - 1, _READ_INTERVAL_MAX), _READ_INTERVAL_MIN)

    def _note_suspension(self, is_suspended: bool) -> None:
        if is_suspended and not self._is_suspended:
            remedy = f"correct the nodes' clocks, and then delete the key {self._key}"
            _log.warning("the job %s is suspended, because its last run lies in the future; %s", self._name, remedy)
        self._is_suspended = is_suspended

    def _try_write(self, run: Record, revision: int, term: Term) -> int | None:
        """Returns the key's new revision, or None if the key must be read again."""
        headers, body = write_headers(revision, term), json.dumps(run).encode()
        try:
            reply = self._cluster.send("PUT", f"/v1/kv/{self._key}", headers, body, cancelled=term.stopping.is_set)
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
        headers, body = write_headers(revision, None), json.dumps(run).encode()
        while True:
            try:
                self._cluster.send("PUT", f"/v1/kv/{self._key}", headers, body, timeout=_RESULT_TIMEOUT)
                return
            except ParleyError as error:
                if error.type == "precondition-failed":
                    return
                if not isinstance(error, UnavailableError) or self._closed.wait(_READ_INTERVAL_MIN):
                    _log.warning("the job %s could not record its result: %s", self._name, error)
                    return
