"""Keys and their watches."""

import base64
import contextlib
import random
import time
import uuid
from collections import deque
from collections.abc import Callable, Iterator, Sequence
from dataclasses import dataclass
from typing import Literal
from urllib.parse import quote

from . import _transaction
from ._callbacks import synchronous
from ._entry import TEXT, Entry
from ._errors import ParleyError
from ._failover import Cluster
from ._http import CancelledError, Reply
from ._lock import LEASE_GONE, Lock
from ._strict import NOT_GIVEN, strict
from ._transaction import Condition, Get, Operation, TransactionResult

_WATCH_WAIT = 4
_CONFLICT_PAUSE_MIN = 0.005
_CONFLICT_PAUSE_MAX = 0.25

Fences = Lock | Sequence[Lock]


@strict
@dataclass(frozen=True)
class Change(Entry):
    """An event of a watch. The value of a deletion is empty."""

    type: Literal["put", "delete"]


@strict
class Watch:
    """Iterates over the changes below a prefix, each once and in order. After an error, iterating again resumes it."""

    def __init__(
        self, cluster: Cluster, prefix: str, start: int | None, cancelled: Callable[[], bool] = lambda: False
    ) -> None:
        self._cluster, self._cancelled = cluster, cancelled
        self._target = f"/v1/watch?prefix={quote(prefix, safe='')}&base64"
        self._pending: deque[Change] = deque()
        self._closed = False
        self._next = start or 0
        self._log: str | None = None
        """The log of the revisions. It is None before the first poll, and empty until a node has named it."""
        if start is None:
            self._poll("&wait=0s", 0)

    def __iter__(self) -> "Watch":
        return self

    def __next__(self) -> Change:
        with contextlib.suppress(CancelledError):
            while not self._has_ended():
                if self._pending:
                    return self._pending.popleft()
                # The first poll returns at once, so that the watch knows its log before the cluster can be replaced.
                hold = 0 if self._log is None else _WATCH_WAIT
                # The poll is stale, so that the watch waits through a loss of the quorum instead of failing.
                self._poll(f"&from={self._next}&wait={hold}s&consistency=stale", hold)
                if hold and not self._pending and len(self._cluster.nodes) > 1:
                    # A node that is cut off from the cluster still serves watches. This request moves away from it.
                    with contextlib.suppress(ParleyError):
                        self._cluster.send("GET", "/readyz", timeout=3, cancelled=self._has_ended)
        raise StopIteration

    def _has_ended(self) -> bool:
        return self._closed or self._cancelled()

    def _is_between_revisions(self) -> bool:
        return not self._pending

    def _poll(self, query: str, hold: int) -> None:
        headers = {"Accept": "application/json"}
        reply = self._cluster.send("GET", self._target + query, headers, hold=hold, cancelled=self._has_ended)
        page = reply.json()
        log = reply.headers.get("Parley-Log", self._log or "")
        if self._log and log != self._log:
            error = ParleyError("the watch cannot resume, because the cluster's data has been replaced")
            error.status, error.type = 410, "compacted"
            raise error
        self._log = log
        self._pending.extend(
            Change(event["key"], base64.b64decode(event.get("value_base64", "")), page["revision"], event["type"])
            for event in page["events"]
        )
        self._next = max(self._next, page["next"])

    def close(self) -> None:
        """Ends the iteration. Any thread may call this."""
        self._closed = True

    def __enter__(self) -> "Watch":
        return self

    def __exit__(self, *_: object) -> None:
        self.close()


@strict
class Keys:
    """The key-value store, as `Client.keys`."""

    def __init__(self, cluster: Cluster, on_watch: Callable[[Watch], None]) -> None:
        self._cluster, self._on_watch = cluster, on_watch

    def get(self, key: str) -> Entry | None:
        reply = self._read(key)
        return Entry(key, reply.body, reply.mod_revision()) if reply else None

    def put(
        self,
        key: str,
        value: str | bytes,
        *,
        if_revision: int = NOT_GIVEN,
        ttl: float | None = None,
        lock: Fences = NOT_GIVEN,
    ) -> int:
        """Returns the revision of the write. With `if_revision=0`, the key must not exist.

        With `ttl`, the key is deleted after that many seconds, unless it is written again.
        """
        if ttl is not None and not 1 <= ttl <= 86_400:
            raise ValueError(f"the TTL of a key must be 1 to 86400 seconds, not {ttl}")
        query = "" if ttl is None else f"?ttl={round(ttl * 1000)}ms"
        return self._write(key, value, write_headers(if_revision, lock), query).revision

    def update(self, key: str, function: Callable[[Entry | None], str | bytes], *, lock: Fences = NOT_GIVEN) -> Entry:
        """Replaces the value with what the function returns for the key's entry, and returns the new entry.

        If somebody else changes the key in between, the function is called again, until the client's timeout. The key
        keeps its lease and its content type.
        """
        compute, fence = synchronous(function, "entry"), {"Parley-Fence": _fence(lock)}
        deadline, pause = time.monotonic() + self._cluster.timeout, _CONFLICT_PAUSE_MIN
        while True:
            reply = self._read(key)
            entry = Entry(key, reply.body, reply.mod_revision()) if reply else None
            value = compute(entry)
            if not isinstance(value, str | bytes):
                raise TypeError(f"update(): the function must return str or bytes, not {type(value).__name__}")
            headers, query = write_headers(entry.revision if entry else 0) | fence, ""
            if reply and (content_type := reply.headers["Content-Type"]):
                headers["Content-Type"] = content_type
            if reply and (lease := reply.headers["Parley-Lease"]):
                query = f"?lease={lease}"
            try:
                return self._write(key, value, headers, query)
            except ParleyError as error:
                # The end of the lease has deleted the key.
                is_conflict = error.type in ("precondition-failed", *LEASE_GONE) and error.outcome == "not-applied"
                if not is_conflict or time.monotonic() + pause > deadline:
                    raise
            # The module's own generator may be seeded alike in all contenders.
            time.sleep(random.SystemRandom().uniform(0, pause))
            pause = min(2 * pause, _CONFLICT_PAUSE_MAX)

    def delete(self, key: str, *, if_revision: int = NOT_GIVEN, lock: Fences = NOT_GIVEN) -> bool:
        """Returns whether the key existed."""
        return self._send("DELETE", key, write_headers(if_revision, lock)).headers.get("Parley-Deleted") != "0"

    def delete_prefix(self, prefix: str, *, lock: Fences = NOT_GIVEN) -> int:
        """Deletes all keys that begin with the prefix, and returns their number."""
        if not prefix:
            raise ValueError("the prefix must not be empty, because that would delete every key")
        target = f"/v1/kv?prefix={quote(prefix, safe='')}"
        return int(self._cluster.send("DELETE", target, write_headers(lock=lock)).json()["deleted"])

    def transaction(
        self,
        *,
        when: Sequence[Condition] = (),
        then: Sequence[Operation] = (),
        otherwise: Sequence[Operation] = (),
        lock: Fences = NOT_GIVEN,
    ) -> TransactionResult:
        """Runs `then` if all conditions hold, and `otherwise` if not, in one revision."""
        then, otherwise = tuple(then), tuple(otherwise)
        headers = write_headers(lock=lock) | {"Content-Type": "application/json"}
        if all(isinstance(operation, Get) for operation in then + otherwise):
            # Reads are safe to repeat, and the cluster limits the size of a response that it must remember.
            del headers["Idempotency-Key"]
        body = _transaction.encode(when, then, otherwise)
        return _transaction.decode(self._cluster.send("POST", "/v1/txn", headers, body).json())

    def list(self, prefix: str) -> Iterator[Entry]:
        """Iterates over the keys with this prefix, all as of one revision, and reads one page at a time."""
        for _, entries in read_pages(self._cluster, prefix, lambda: False):
            yield from entries

    def watch(self, prefix: str, *, start: int | None = None) -> Watch:
        """Watches from the revision `start`, or else from the moment of this call."""
        watch = Watch(self._cluster, prefix, start)
        self._on_watch(watch)
        return watch

    def _read(self, key: str) -> Reply | None:
        try:
            return self._send("GET", key, {})
        except ParleyError as error:
            if error.type == "no-such-key":
                return None
            raise

    def _write(self, key: str, value: str | bytes, headers: dict[str, str], query: str) -> Entry:
        if isinstance(value, str):
            value, headers = value.encode(), {"Content-Type": TEXT} | headers
        return Entry(key, value, int(self._send("PUT", key, headers, value, query).json()["revision"]))

    def _send(self, method: str, key: str, headers: dict[str, str], body: bytes = b"", query: str = "") -> Reply:
        path, path_headers = locate("/v1/kv/", key)
        return self._cluster.send(method, path + query, headers | path_headers, body)


def locate(route: str, key: str) -> tuple[str, dict[str, str]]:
    """Returns the path of a key or a configuration entry, and the headers that go with it."""
    if not key:
        raise ValueError("a key or a path must not be empty")
    path = route + quote(key).replace(".", "%2E")
    # The node compares the paths, because a proxy that merges slashes or resolves dots would change the key.
    return path, {"Parley-Path": path} if "//" in path or "/%2E" in path else {}


def read_pages(cluster: Cluster, prefix: str, cancelled: Callable[[], bool]) -> Iterator[tuple[int, list[Entry]]]:
    """Yields the revision of the listing and the entries of each page."""
    target, after = f"/v1/kv?prefix={quote(prefix, safe='')}&base64&limit=1000", ""
    while True:
        page = cluster.send("GET", target + after, cancelled=cancelled).json()
        entries = [Entry(it["key"], base64.b64decode(it["value_base64"]), it["mod_revision"]) for it in page["items"]]
        yield page["revision"], entries
        if not page["next"]:
            return
        after = f"&after={quote(page['next'], safe='')}"


def write_headers(if_revision: int = NOT_GIVEN, lock: Fences = NOT_GIVEN) -> dict[str, str]:
    headers = {"Idempotency-Key": uuid.uuid4().hex, "Parley-Fence": _fence(lock)}
    if if_revision == 0:
        headers["If-None-Match"] = "*"
    elif if_revision is not NOT_GIVEN:
        headers["If-Match"] = f'"{if_revision:d}"'
    return headers


def _fence(locks: Fences) -> str:
    if locks is NOT_GIVEN:
        return ""
    if fences := [lock.fence for lock in ([locks] if isinstance(locks, Lock) else locks)]:
        return ", ".join(fences)
    raise ValueError("the list of locks is empty; leave it out if you want no fence")
