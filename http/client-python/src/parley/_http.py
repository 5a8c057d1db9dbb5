"""HTTP/1.1 exchanges with one node. Unlike those of http.client, they have a deadline and can be cancelled."""

import contextlib
import http.client
import io
import json
import socket
import ssl
import time
import weakref
from collections.abc import Callable, Mapping
from dataclasses import dataclass
from email.message import Message
from typing import Any, cast
from urllib.parse import SplitResult

from . import _fork
from ._settings import Credentials

CANCEL_INTERVAL = 0.2
_IDLE_MAX = 8
_BODY_MAX = 64 << 20


class CancelledError(Exception):
    """The sender no longer wants the response."""


@dataclass(repr=False)
class Reply:
    status: int
    headers: Message
    body: bytes
    sent_at: float

    def json(self) -> dict[str, Any]:
        """Returns an empty object if the body is not a JSON object."""
        try:
            parsed = json.loads(self.body)
        except (ValueError, RecursionError):
            return {}
        return parsed if isinstance(parsed, dict) else {}

    def mod_revision(self) -> int:
        """Reads the ETag, which a proxy may have weakened."""
        return int(self.headers["ETag"].strip('W/"'))


class _Reader(io.RawIOBase):
    """Stands in for the socket of an HTTPResponse."""

    def __init__(self, connection: socket.socket, deadline: float, cancelled: Callable[[], bool]) -> None:
        self._connection, self._deadline, self._cancelled = connection, deadline, cancelled

    def makefile(self, _mode: str) -> io.BufferedReader:
        return io.BufferedReader(self)

    def readable(self) -> bool:
        return True

    def readinto(self, buffer: Any) -> int:
        while (left := self._deadline - time.monotonic()) > 0:
            self._connection.settimeout(min(left, CANCEL_INTERVAL))
            with contextlib.suppress(TimeoutError):
                return self._connection.recv_into(buffer)
            if self._cancelled():
                raise CancelledError
        raise TimeoutError("no response in time")


class Node:
    """The connections to one node. Thread-safe."""

    def __init__(self, url: SplitResult, credentials: Credentials) -> None:
        self.url = url
        self._credentials = credentials
        self._idle: list[socket.socket] = []
        self._all: weakref.WeakSet[socket.socket] = weakref.WeakSet()
        _fork.register(self)

    def connect(self, timeout: float) -> socket.socket:
        while connection := self._take_idle():
            # A write to a connection that the node has closed would have an unknown outcome for no reason.
            if _is_open(connection):
                connection.settimeout(timeout)
                return connection
            connection.close()
        with _fork.postponed():
            tls = self._credentials.tls() if self.url.scheme == "https" else None
        connection = socket.create_connection((self.url.hostname, self.url.port or (443 if tls else 80)), timeout)
        connection.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
        if tls:
            with _fork.postponed():
                connection = tls.wrap_socket(connection, server_hostname=self.url.hostname)
        self._all.add(connection)
        return connection

    def exchange(
        self,
        connection: socket.socket,
        method: str,
        target: str,
        headers: Mapping[str, str],
        body: bytes,
        deadline: float,
        cancelled: Callable[[], bool],
    ) -> Reply:
        lines = [f"{method} {self.url.path}{target} HTTP/1.1", f"Host: {self.url.netloc}"]
        lines += [f"{name}: {value}" for name, value in headers.items() if value]
        lines += [] if method == "GET" else [f"Content-Length: {len(body)}"]
        sent_at = time.monotonic()
        try:
            connection.sendall("\r\n".join([*lines, "", ""]).encode("latin-1") + body)
            reader = cast(socket.socket, _Reader(connection, deadline, cancelled))
            with http.client.HTTPResponse(reader, method=method) as response:
                response.begin()
                content = response.read(_BODY_MAX + 1)
                if response.length or len(content) > _BODY_MAX:
                    raise ConnectionError("the response is incomplete or too large")
        except BaseException:
            connection.close()
            raise
        if response.will_close or len(self._idle) >= _IDLE_MAX:
            connection.close()
        else:
            self._idle.append(connection)
        return Reply(response.status, response.headers, content, sent_at)

    def close_idle(self) -> None:
        while connection := self._take_idle():
            connection.close()

    def _take_idle(self) -> socket.socket | None:
        try:
            return self._idle.pop()
        except IndexError:
            return None

    def _after_fork(self) -> None:
        # Closing the child's descriptor sends nothing, so the parent's connection stays intact.
        self._idle = []
        for connection in list(self._all):
            connection.close()


def _is_open(connection: socket.socket) -> bool:
    connection.setblocking(False)
    try:
        connection.recv(1)
    except OSError as error:
        return isinstance(error, BlockingIOError | ssl.SSLWantReadError)
    return False
