"""Decides what the next request of an instance says. It has no clock, I/O or threads.

- A new verdict is sent without waiting, so that the response confirms its delivery. Later polls repeat it, and wait.
- Rejections go first. Until they are delivered, new values are ignored, because they may contain what was rejected.
- Values that are not stable are healthy only if a check has passed since the previous request ended.
"""

from dataclasses import dataclass, field, replace
from typing import Literal
from urllib.parse import quote


@dataclass(eq=False)
class Version:
    """One delivery of values. Versions are compared by identity, because equal values can be delivered twice."""

    text: str = field(repr=False)
    """Canonical JSON, in which `1` differs from `true` although Python's values are equal."""
    stable: bool = True
    empty: bool = False
    """Whether the application's own layers have no entry."""
    etag: str = ""
    ranks: dict[str, int] = field(default_factory=dict)
    """The position of each name's layer. It is empty unless some name has several spellings."""

    def has_values_of(self, other: "Version") -> bool:
        return (self.text, self.ranks) == (other.text, other.ranks)


@dataclass(frozen=True)
class Poll:
    verdict: Literal["trying", "healthy", "rejected", "leaving"]
    version: Version | None
    running: Version | None
    reason: str = ""
    waits: bool = False
    orderly: bool = False

    def headers(self) -> dict[str, str]:
        return {
            "Parley-Verdict": self.verdict,
            "If-None-Match": self.version.etag if self.version else "",
            "Parley-Running": self.running.etag if self.running else "",
            "Parley-Reason": quote(self.reason[:300], errors="replace"),
            "Parley-Ending": "orderly" if self.orderly else "",
        }

    def for_retry(self) -> "Poll":
        """A health check is no longer fresh after a failover."""
        is_stale = self.verdict == "healthy" and self.version is not None and not self.version.stable
        return replace(self, verdict="trying") if is_stale else self


class Instance:
    def __init__(self) -> None:
        self.offer: Version | None = None
        """The version that the program should try next."""
        self.running: Version | None = None
        self.leaving = False
        self.delay_reason = ""
        """Why the program has no verdict yet, if that takes unusually long."""
        self._orderly = False
        self._newest: Version | None = None
        self._reported_healthy: Version | None = None
        self._undelivered: list[Poll] = []
        self._last_rejection: Poll | None = None
        self._check: bool | None = None
        self._has_left = False

    def next(self) -> Poll | None:
        """Returns the request to send now, or None once the instance has left. Changes nothing."""
        newest, running = self._newest, self.running
        if self._undelivered:
            return self._undelivered[0]
        healthy = newest is not None and newest is running and (newest.stable or self._check)
        if healthy and self._reported_healthy is not newest:
            return Poll("healthy", newest, running)
        if self.leaving:
            return None if self._has_left else Poll("leaving", newest, running, orderly=self._orderly)
        if self._last_rejection and self._last_rejection.version is newest:
            return replace(self._last_rejection, waits=True)
        if healthy:
            return Poll("healthy", newest, running, waits=True)
        return Poll("trying", newest, running, self.delay_reason, waits=newest is not None)

    def is_outdated(self, sent: Poll) -> bool:
        """A failed check does not outdate a poll, because the node asks again before it relies on a check."""
        due = self.next()
        return due is not None and due.verdict != "trying" and due != sent

    def is_on_trial(self) -> bool:
        return not self.leaving and self.running is not None and not self.running.stable

    def has_verdict(self) -> bool:
        return self.running is not None or self._last_rejection is not None

    def may_be_canary(self) -> bool:
        """A node counts an instance as a canary even before its first response has arrived."""
        return self._newest is None or not self._newest.stable

    def needs_check(self) -> bool:
        return self.is_on_trial() and self._newest is self.running and self._check is None and not self._undelivered

    def owes_report(self) -> bool:
        """Whether a roll-out would miss something if the process ended now."""
        return bool(self._undelivered) or (not self._has_left and self._newest is not None and not self._newest.stable)

    def received(self, sent: Poll, version: Version) -> None:
        known = sent.version
        # A proxy may drop If-None-Match.
        if known and (known.etag, known.text, known.stable) == (version.etag, version.text, version.stable):
            self.unchanged(sent, version.etag)
            return
        self._delivered(sent)
        if not self._undelivered and not self.leaving:
            self._newest = self.offer = version

    def unchanged(self, sent: Poll, etag: str) -> None:
        self._delivered(sent)
        if sent.version:
            # The ETag of a 304 also carries the node's receipt for the verdict.
            sent.version.etag = etag or sent.version.etag
            self._newest = sent.version

    def _delivered(self, sent: Poll) -> None:
        if sent.verdict == "rejected" and not sent.waits:
            del self._undelivered[0]
            self._reported_healthy = None
        elif sent.verdict == "healthy":
            self._reported_healthy = sent.version
        self._has_left = sent.verdict == "leaving" and sent.orderly == self._orderly
        self.expire_check()

    def expire_check(self) -> None:
        """A check that failed stands until another one passes."""
        if self._check:
            self._check = None

    def accepted(self, version: Version) -> None:
        """Only the rejection of a stable version can be withdrawn in this way."""
        if self._last_rejection and self._last_rejection.version is version:
            if not version.stable:
                return
            self._last_rejection = None
        self.running, self._check = version, None

    def leave(self, orderly: bool, failure: str) -> None:
        """May be called again once more is known about the ending."""
        self.leaving = True
        if orderly and not self._orderly:
            self._orderly, self._has_left = True, False
        if failure and not self._orderly and self._newest and not self._newest.stable:
            self.rejected(self._newest, failure)

    def checked(self, version: Version, passed: bool) -> None:
        if version is self.running:
            self._check = passed

    def rejected(self, version: Version, reason: str) -> None:
        if self._last_rejection and self._last_rejection.version is version:
            return
        self._last_rejection = Poll("rejected", version, self.running, reason)
        self._undelivered.append(self._last_rejection)
        self.offer = None
        if self.running is version:
            self.running = None


def has_vanished(version: Version, last_stable: Version | None) -> bool:
    """Whether the application has lost its last entry, other than by the revert of a roll-out."""
    return version.empty and last_stable is not None and not last_stable.empty
