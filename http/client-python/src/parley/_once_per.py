"""Runs a job at most once in each period.

The leader of an election claims a period before it runs the job, by raising the `start` in the key `once-per/<name>`
with a compare-and-swap. Because `start` only grows, no clock or pause can make a period run twice. The time comes from
the node, so that an instance with a wrong clock cannot claim a period of the distant future.
"""

import contextlib
import json
import logging
import uuid
from collections.abc import Callable
from datetime import datetime, timezone
from email.utils import parsedate_to_datetime

from ._errors import ParleyError
from ._failover import Cluster
from ._http import CancelledError, Reply
from ._keys import write_headers
from ._singleton import Singleton, Term

_log = logging.getLogger("parley")

_READ_INTERVAL_MIN = 0.25
_READ_INTERVAL_MAX = 60


class PeriodicJob(Singleton):
    def __init__(
        self, cluster: Cluster, name: str, period: int, job: Callable[[datetime, Term], object], ttl: float
    ) -> None:
        self._key, self._period, self._job = f"once-per/{name}", period, job
        # Identifies this instance's next run, so that a read can settle a claim whose outcome is unknown.
        self._claim = uuid.uuid4().hex
        self._has_warned = False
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
        last, revision = ({"start": -1}, 0) if reply.status == 404 else (reply.json(), reply.mod_revision())
        if type(last.get("start")) is not int:
            raise ParleyError(f"the key {self._key} does not hold the record of a periodic job")
        if last["start"] < start:
            if self._try_claim(start, revision, term):
                self._run_job(start, term)
            return 0
        if last["start"] == start and last.get("claim") == self._claim:
            self._run_job(start, term)
            return 0
        if last["start"] > now + _READ_INTERVAL_MAX and not self._has_warned:
            self._has_warned = True
            _log.warning("the key %s records a run in the future, and the job will not run before then", self._key)
        # The header has whole seconds, so the node's time may be up to a second later.
        return max(min(start + self._period - now - 1, _READ_INTERVAL_MAX), _READ_INTERVAL_MIN)

    def _try_claim(self, start: int, revision: int, term: Term) -> bool:
        record = json.dumps({"start": start, "instance": self._cluster.name, "claim": self._claim}).encode()
        headers = write_headers(revision, term)
        try:
            self._cluster.send("PUT", f"/v1/kv/{self._key}", headers, record, cancelled=term.stopping.is_set)
        except ParleyError as error:
            if error.type == "precondition-failed" or error.outcome == "unknown":
                return False
            raise
        return True

    def _run_job(self, start: int, term: Term) -> None:
        if not term.held:
            raise CancelledError
        self._claim = uuid.uuid4().hex
        try:
            self._job(datetime.fromtimestamp(start, timezone.utc), term)
        except Exception:
            _log.exception("the job %s has failed", self._name)
