"""The parts of a transaction, and their JSON."""

import base64
import json
from collections.abc import Sequence
from dataclasses import dataclass, field
from typing import Any

from ._entry import TEXT, Entry
from ._strict import strict

Json = dict[str, Any]


@strict
@dataclass(frozen=True)
class Absent:
    """The condition that a key does not exist."""

    key: str

    def _json(self) -> Json:
        return _compare_revision(self.key, "=", 0)


@strict
@dataclass(frozen=True)
class Exists:
    """The condition that a key exists."""

    key: str

    def _json(self) -> Json:
        return _compare_revision(self.key, ">", 0)


@strict
@dataclass(frozen=True)
class HasRevision:
    """The condition that a key was last changed in this revision. With 0, the key must not exist."""

    key: str
    revision: int

    def _json(self) -> Json:
        return _compare_revision(self.key, "=", self.revision)


@strict
@dataclass(frozen=True)
class HasValue:
    """The condition that a key exists and has this value."""

    key: str
    value: str | bytes = field(repr=False)

    def _json(self) -> Json:
        return {"key": self.key, "target": "value", "op": "=", **_value(self.value)}


@strict
@dataclass(frozen=True)
class Put:
    """The operation that stores a value."""

    key: str
    value: str | bytes = field(repr=False)

    def _json(self) -> Json:
        content_type = {"content_type": TEXT} if isinstance(self.value, str) else {}
        return {"put": {"key": self.key, **_value(self.value), **content_type}}


@strict
@dataclass(frozen=True)
class Delete:
    """The operation that deletes a key if it exists."""

    key: str

    def _json(self) -> Json:
        return {"delete": {"key": self.key}}


@strict
@dataclass(frozen=True)
class Get:
    """The operation that reads a key, after the operations before it."""

    key: str

    def _json(self) -> Json:
        return {"get": {"key": self.key}}


Condition = Absent | Exists | HasRevision | HasValue
Operation = Put | Delete | Get


@strict
@dataclass(frozen=True)
class TransactionResult:
    """Is true if the transaction has succeeded."""

    succeeded: bool
    """Whether all conditions held, so that `then` has run, and not `otherwise`."""
    revision: int
    entries: tuple[Entry | None, ...]
    """What each `Get` of the branch that ran has read. A missing key is None."""

    def __bool__(self) -> bool:
        return self.succeeded


def encode(when: Sequence[Condition], then: Sequence[Operation], otherwise: Sequence[Operation]) -> bytes:
    parts = {"compare": when, "success": then, "failure": otherwise}
    body = {name: [each._json() for each in part] for name, part in parts.items()}
    return json.dumps(body, separators=(",", ":")).encode()


def decode(body: Json) -> TransactionResult:
    items = [result["get"]["item"] for result in body["results"] if "get" in result]
    return TransactionResult(body["succeeded"], body["revision"], tuple(item and _entry(item) for item in items))


def _entry(item: Json) -> Entry:
    value = base64.b64decode(item["value_base64"]) if "value_base64" in item else item["value"].encode()
    return Entry(item["key"], value, item["mod_revision"])


def _compare_revision(key: str, operator: str, revision: int) -> Json:
    return {"key": key, "target": "mod_revision", "op": operator, "mod_revision": int(revision)}


def _value(value: str | bytes) -> Json:
    return {"value": value} if isinstance(value, str) else {"value_base64": base64.b64encode(value).decode()}
