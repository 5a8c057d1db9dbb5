"""Sends each request to the node that served last, and moves on if that node is unreachable, silent or unable to serve.

A silent node looks like a slow one. Every request here is safe to repeat, so the first attempt at each node is short,
and each further pass over the nodes allows twice as long.
"""

import http.client
import ssl
import time
from collections.abc import Callable, Mapping, Sequence
from urllib.parse import SplitResult

from . import _fork
from ._errors import AccessError, ConfigError, ConflictError, ParleyError, UnavailableError
from ._http import CANCEL_INTERVAL, CancelledError, Node, Reply
from ._settings import Credentials

_REFUSALS = {401: AccessError, 403: AccessError, 409: ConflictError, 412: ConflictError}
# A doubtful change is no ConflictError, because programs repeat a write after a conflict.
_REFUSALS_BY_TYPE = {"rejected": ConfigError, "doubtful-change": ConfigError, "too-few-votes": UnavailableError}
# The cluster remembers these refusals by the Idempotency-Key, so they also settle the earlier attempts.
_FINAL_STATUSES = (404, 409, 412, 428)


class Cluster:
    """Thread-safe."""

    def __init__(self, urls: Sequence[SplitResult], credentials: Credentials, identity: str, timeout: float) -> None:
        self.nodes = [Node(url, credentials) for url in urls]
        self.identity = identity
        self.name = identity.partition(",")[0]
        self.timeout = timeout
        self._credentials = credentials
        self._current = 0

    def send(
        self,
        method: str,
        target: str,
        headers: Mapping[str, str] | None = None,
        body: bytes = b"",
        *,
        timeout: float | None = None,
        attempt: float = 2.0,
        hold: float = 0.0,
        accepts: int = 304,
        retry_headers: Mapping[str, str] | None = None,
        is_new: bool = False,
        cancelled: Callable[[], bool] = lambda: False,
    ) -> Reply:
        """Returns a response whose status is 2xx or `accepts`.

        `hold` is how long a node may hold the request on purpose. `retry_headers` replace `headers` after the first
        attempt, and must not ask the node to hold the request. A request that `is_new` moves on from a node that
        does not know it yet.
        """
        _fork.notice()
        deadline = time.monotonic() + hold + (self.timeout if timeout is None else timeout)
        causes: dict[Node, str] = {}
        untrusted: set[Node] = set()
        too_old: set[Node] = set()
        in_doubt = False
        attempts = 0
        try:
            while (left := deadline - time.monotonic()) > 0 and len(untrusted) < len(self.nodes):
                index = self._current
                node = self.nodes[index]
                limit = min(left, attempt * 2 ** min(attempts // len(self.nodes), 3))
                ends = min(deadline, time.monotonic() + hold + limit)
                sent = {"Parley-Client": self.identity, **self._credentials.headers(), **(headers or {})}
                connection = None
                try:
                    connection = node.connect(limit)
                    reply = node.exchange(connection, method, target, sent, body, ends, cancelled)
                except (OSError, http.client.HTTPException) as error:
                    if isinstance(error, ParleyError):
                        raise
                    in_doubt |= connection is not None
                    # An HTTPException quotes what it could not parse.
                    cause = error if isinstance(error, OSError) else "the response is not valid HTTP"
                    causes[node] = f"{node.url.geturl()}: {cause}"
                    if isinstance(error, ssl.SSLCertVerificationError):
                        untrusted.add(node)
                        causes[node] += "; check PARLEY_CA_FILE"
                else:
                    if reply.status < 300 or reply.status == accepts:
                        in_doubt = True
                        return _from_parley(node, target, reply)
                    refusal = _refusal(node, reply)
                    if refusal.type == "too-few-votes":
                        # The proposal was aborted for good, and a retry would only get this response again.
                        in_doubt = False
                        raise refusal
                    if is_new and reply.status == 404 and refusal.type:
                        too_old.add(node)
                        refusal.args = (f"the nodes are too old: {target.partition('?')[0]} needs a version after 1.5",)
                        if len(too_old) == len(self.nodes):
                            raise refusal
                    elif reply.status < 500 and reply.status not in (408, 429):
                        in_doubt &= not (refusal.type and reply.status in _FINAL_STATUSES)
                        raise refusal
                    in_doubt |= reply.status >= 500 and reply.status not in (503, 507)
                    causes[node] = str(refusal)
                if self._current == index:
                    self._current = (index + 1) % len(self.nodes)
                if retry_headers is not None:
                    headers, hold = retry_headers, 0.0
                attempts += 1
                passes, position = divmod(attempts, len(self.nodes))
                _pause(0 if position else min(0.05 * 2 ** min(passes, 4), deadline - time.monotonic()), cancelled)
            raise UnavailableError(f"no node is available ({'; '.join(causes.values())})")
        except ParleyError as error:
            if in_doubt and method != "GET":
                error.outcome = "unknown"
                error.args = (f"{error}; the write may have happened",)
            raise


def _from_parley(node: Node, target: str, reply: Reply) -> Reply:
    """A wrong address may belong to a server that responds with 200 to everything."""
    if target.startswith("/v1/") and not any(name.lower().startswith("parley-") for name in reply.headers):
        raise ParleyError(f"{node.url.geturl()} does not respond like a Parley node")
    return reply


def _refusal(node: Node, reply: Reply) -> ParleyError:
    problem = reply.json()
    kind = str(problem.get("type", "")).partition("urn:parley:problem:")[2]
    detail = f"{kind}: {problem.get('detail', '')}" if kind else "and not like a Parley node"
    violations = tuple(f"{each.get('field')}: {each.get('rule')}" for each in problem.get("errors", ())) if kind else ()
    detail += "".join(f" {violation}" for violation in violations[:5] if violation not in detail)
    error_class = _REFUSALS_BY_TYPE.get(kind) or _REFUSALS.get(reply.status, ParleyError)
    error = error_class(f"{node.url.geturl()} responded with {reply.status} {detail}")
    error.status, error.type = reply.status, kind or None
    error.missing_permission, error.violations = problem.get("missing"), violations
    error.doubt = problem.get("allow") if kind else None
    error.held_as = problem.get("held_as") if kind else None
    return error


def _pause(seconds: float, cancelled: Callable[[], bool]) -> None:
    until = time.monotonic() + seconds
    while not cancelled():
        if (left := until - time.monotonic()) <= 0:
            return
        time.sleep(min(left, CANCEL_INTERVAL))
    raise CancelledError
