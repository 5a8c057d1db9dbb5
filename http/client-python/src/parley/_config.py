"""Changes of the configuration, on which the nodes vote."""

import json
import logging
from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass, field
from typing import Any
from urllib.parse import quote

from ._errors import ParleyError
from ._failover import Cluster
from ._http import Reply
from ._keys import Fences, locate, write_headers
from ._strict import NOT_GIVEN, strict

_log = logging.getLogger("parley")

_VOTE_TIMEOUT = 5.0


@strict
@dataclass(frozen=True)
class ConfigEntry:
    value: Any = field(repr=False)
    revision: int
    """The revision of the entry's last change."""


@strict
@dataclass(frozen=True)
class Commit:
    revision: int
    pending: tuple[str, ...]
    """With `wait_for_all`, the nodes that did not confirm in time. The change is committed nevertheless."""
    warnings: tuple[str, ...] = ()
    """What the node finds suspicious, such as a change of a value's type. The library also logs these."""


@strict
class Config:
    """The entries of the configuration, as `Client.config`."""

    def __init__(self, cluster: Cluster) -> None:
        self._cluster = cluster

    def get(self, path: str) -> ConfigEntry | None:
        """Reads the stable value. A secret stays encrypted."""
        target, headers = locate("/v1/config/", path)
        try:
            reply = self._cluster.send("GET", target, headers | {"Parley-Client": ""})
        except ParleyError as error:
            if error.type == "no-such-path":
                return None
            raise
        return ConfigEntry(json.loads(reply.body), reply.mod_revision())

    def set_cluster_wide(
        self,
        path: str | Mapping[str, Any],
        value: Any = NOT_GIVEN,
        *,
        delete: Sequence[str] = (),
        if_revision: int = NOT_GIVEN,
        if_unchanged: tuple[str, int] = NOT_GIVEN,
        lock: Fences = NOT_GIVEN,
        wait_for_all: bool = False,
        comment: str = "",
        allow: Sequence[str] = (),
    ) -> Commit:
        """Sets a path to a JSON value, or all paths of a mapping. Returns once the change is committed.

        The paths in `delete` are deleted in the same change. `if_revision` is a condition on a single path, and
        `if_unchanged` is a prefix below which nothing may have changed after a revision. `allow` lists the kinds
        of doubtful changes to insist on, as `ParleyError.doubt` names them.
        """
        if isinstance(path, str) == (value is NOT_GIVEN):
            raise TypeError("pass either a path and a value, or a mapping from paths to values")
        values = {path: value} if isinstance(path, str) else path
        for name in values:
            if name.endswith("/"):
                raise ValueError(f"the path {name} must end with a name, not with a slash")
        changes = [{"path": name, "value": each} for name, each in values.items()]
        changes += [{"path": name, "delete": True} for name in delete]
        release: dict[str, object] = {"changes": changes, "comment": comment}
        if if_unchanged is not NOT_GIVEN:
            release["unchanged"] = {"prefixes": [if_unchanged[0]], "since": if_unchanged[1]}
        body = json.dumps(release, allow_nan=False, ensure_ascii=False, separators=(",", ":")).encode()
        # The node gives up before the client does, because only the node knows what became of the change.
        timeout = min(_VOTE_TIMEOUT, self._cluster.timeout / 2)
        target = f"/v1/config-releases?applied={'all' if wait_for_all else 'none'}&timeout={round(timeout * 1000)}ms"
        headers = write_headers(if_revision, lock)

        def send(parameter: str) -> Reply:
            return self._cluster.send("POST", target + parameter, headers, body, attempt=timeout + 1)

        result = _send_allowing(send, allow).json()
        warnings = tuple(warning["message"] for warning in result.get("warnings", ()))
        for warning in warnings:
            _log.warning("committed revision %d with a warning: %s", result["revision"], warning)
        return Commit(result["revision"], tuple(result.get("pending", ())), warnings)

    def delete(
        self,
        path: str,
        *,
        if_revision: int = NOT_GIVEN,
        if_unchanged: tuple[str, int] = NOT_GIVEN,
        lock: Fences = NOT_GIVEN,
        wait_for_all: bool = False,
        comment: str = "",
        allow: Sequence[str] = (),
    ) -> Commit:
        """Deletes an entry if it exists. The options are those of `set_cluster_wide`."""
        return self.set_cluster_wide(
            {},
            delete=[path],
            if_revision=if_revision,
            if_unchanged=if_unchanged,
            lock=lock,
            wait_for_all=wait_for_all,
            comment=comment,
            allow=allow,
        )


def _send_allowing(send: Callable[[str], Reply], kinds: Sequence[str]) -> Reply:
    if kinds:
        try:
            return send(f"&allow={quote(','.join(kinds), safe='')}")
        except ParleyError as error:
            # A node of version 1.5 does not know the parameter, and has none of the newer doubts.
            if (error.type, error.outcome) != ("unknown-parameter", "not-applied"):
                raise
    return send("")
