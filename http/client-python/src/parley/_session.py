"""Sends the requests of an Instance on a thread of its own, so that a slow callback never delays a report."""

import contextlib
import json
import logging
import threading
import time
import uuid
from collections.abc import Callable, Sequence
from dataclasses import dataclass

from ._errors import ParleyError
from ._failover import Cluster
from ._http import CancelledError, Reply
from ._instance import Instance, Poll, Version
from ._spellings import has_rival_spellings, rank_names
from ._values import flatten

_log = logging.getLogger("parley")

# How long a poll waits for a health check before it says "trying". The node waits longer than this.
_CHECK_GRACE = 5.0
# Prevents a busy loop behind a proxy that answers a long poll at once.
_POLL_SPACING = 0.5
_RETRY_DELAY = 1.0
_NODE_TOO_OLD = (
    "the response lacks the header Parley-Stable; check the endpoint, and that the node runs version 1.5 or newer"
)


@dataclass(frozen=True)
class Source:
    """The configuration that a binding reads."""

    application: str
    profiles: Sequence[str]
    is_typed: bool

    @property
    def target(self) -> str:
        # Only the node knows which layer wins where one has a value and another has a section.
        return self.query("secrets=open") + ("&as=tree" if self.is_typed else "")

    def query(self, parameters: str) -> str:
        profiles = f"&profiles={','.join(self.profiles)}" if self.profiles else ""
        return f"/v1/config-apps/{self.application}?{parameters}{profiles}"


class Session:
    """One process's polls for one application. `changed` guards the instance and the public fields."""

    def __init__(
        self,
        cluster: Cluster,
        source: Source,
        parent: str,
        on_access: Callable[[bool], None],
        on_response: Callable[[], None],
    ) -> None:
        """`on_access` is called when access is denied, and when it is granted again."""
        self.instance = Instance()
        self.changed = threading.Condition()
        self.failure: ParleyError | None = None
        self.missing: list[str] = []
        self.closed = False
        self._cluster, self._source, self._on_access = cluster, source, on_access
        self._application, self._target = source.application, source.target
        self._id, self._parent, self._on_response = uuid.uuid4().hex, parent, on_response
        self.family = parent or self._id
        """What the processes that this one forks name as their parent."""
        self._denied = False

    def run(self, first_timeout: float) -> None:
        timeout = first_timeout
        while poll := self._await_next():
            began = time.monotonic()
            try:
                self._succeeded(poll, self._send(poll, timeout))
                pause = _POLL_SPACING - (time.monotonic() - began) if poll.waits else 0
            except CancelledError:
                continue
            except ParleyError as error:
                self._failed(error)
                pause = _RETRY_DELAY
            timeout = self._cluster.timeout
            self._pause(poll, pause)

    def close(self, orderly: bool, failure: str, timeout: float) -> None:
        """Reports the ending. A later call reports what has become known since, unless the first one has failed."""
        deadline = time.monotonic() + timeout
        with self.changed:
            has_left = self.closed and not self.instance.next()
            self.instance.leave(orderly, failure)
            self.changed.notify_all()
            self.changed.wait_for(lambda: self.closed or not self.instance.owes_report(), timeout)
            left = min(1, deadline - time.monotonic())
            self.changed.wait_for(lambda: self.closed or self.failure or not self.instance.next(), left)
            self.closed = True
            self.changed.notify_all()
            poll = self.instance.next() if has_left and self.instance.owes_report() else None
        if poll:
            # The session's thread has ended, and an interpreter that is exiting starts no other.
            with contextlib.suppress(ParleyError):
                self._cluster.send("GET", self._target, self._headers(poll), timeout=timeout)

    def _headers(self, poll: Poll) -> dict[str, str]:
        return {**poll.headers(), "Parley-Session": self._id, "Parley-Parent": self._parent}

    def _await_next(self) -> Poll | None:
        with self.changed:
            self.changed.wait_for(lambda: self.closed or not self.instance.needs_check(), _CHECK_GRACE)
            return None if self.closed else self.instance.next()

    def _pause(self, last: Poll, seconds: float) -> None:
        with self.changed:
            self.changed.wait_for(lambda: self.closed or self.instance.is_outdated(last), seconds)
            if self.failure:
                self.instance.expire_check()
                self.changed.notify_all()

    def _send(self, poll: Poll, timeout: float) -> Reply:
        def cancelled() -> bool:
            with self.changed:
                return self.closed or (poll.waits and self.instance.is_outdated(poll))

        # A silent node is noticed only after a poll's time is up, so polls are shorter if another node could take over.
        # After a failure the poll does not wait, so that the recovery shows at once.
        hold = 0 if self.failure or not poll.waits else 10 if len(self._cluster.nodes) > 1 else 30
        return self._cluster.send(
            "GET",
            self._target,
            {**self._headers(poll), "Prefer": f"wait={hold}" if hold else ""},
            timeout=timeout,
            hold=hold,
            retry_headers=self._headers(poll.for_retry()),
            cancelled=cancelled,
        )

    def _succeeded(self, poll: Poll, reply: Reply) -> None:
        etag, stable = reply.headers.get("ETag", ""), reply.headers.get("Parley-Stable")
        if stable is None:
            # The values may be those of a roll-out that ignores this instance's verdict.
            raise ParleyError(_NODE_TOO_OLD)
        version = None
        if reply.status != 304:
            values = reply.json()
            if not etag or (not values and reply.body.strip() != b"{}"):
                raise ParleyError(f"the response for {self._application} is not a configuration")
            missing = [item.strip() for item in reply.headers.get("Parley-Missing", "").split(",") if item.strip()]
            self._note_missing(missing)
            version = Version(json.dumps(values), stable != "false", "application" in missing, etag)
            if self._source.is_typed and has_rival_spellings(flatten(values)):
                version.ranks = self._read_ranks(reply)
        if self._denied:
            self._denied = False
            self._on_access(True)
        with self.changed:
            if version:
                self.instance.received(poll, version)
            else:
                self.instance.unchanged(poll, etag)
            self.failure = None
            self._on_response()
            self.changed.notify_all()

    def _read_ranks(self, polled: Reply) -> dict[str, int]:
        """Asks for the layers of exactly the values that a poll has delivered."""
        target = self._source.query(f"as=explain&revision={polled.headers['Parley-Revision']}")
        headers = {"Parley-Snapshot": polled.headers["ETag"]}
        explanation = self._cluster.send("GET", target, headers, cancelled=lambda: self.closed).json()
        try:
            return rank_names(explanation, self._application, self._source.profiles)
        except (LookupError, ValueError):
            raise ParleyError(f"the response for {self._application} does not name its layers") from None

    def _note_missing(self, items: list[str]) -> None:
        names = {"application": f"the application {self._application}"}
        missing = [names.get(item, item.replace("profile:", "the profile ")) for item in items]
        if missing and missing != self.missing:
            _log.warning("the configuration of %s has no entries for %s", self._application, " or ".join(missing))
        self.missing = missing

    def _failed(self, error: ParleyError) -> None:
        if error.status in (401, 403) and not self._denied:
            self._denied = True
            self._on_access(False)
        if self.failure is None or (type(self.failure), self.failure.type) != (type(error), error.type):
            _log.warning("cannot read the configuration of %s: %s", self._application, error)
        with self.changed:
            self.failure = error
            self.changed.notify_all()
