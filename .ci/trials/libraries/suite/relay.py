"""A network path to one node that a case can cut, without affecting the other cases."""

import select
import socket
import threading
from collections.abc import Iterator
from contextlib import contextmanager, suppress
from socketserver import BaseRequestHandler, ThreadingTCPServer
from typing import Any
from urllib.parse import urlsplit


class Relay(ThreadingTCPServer):
    daemon_threads = True

    def __init__(self, node: str) -> None:
        super().__init__(("127.0.0.1", 0), BaseRequestHandler)
        self.endpoint = f"https://127.0.0.1:{self.server_address[1]}"
        self._node_port = urlsplit(node).port or 443
        self._is_cut = False
        threading.Thread(target=self.serve_forever, args=[0.1], daemon=True).start()

    @contextmanager
    def cut(self) -> Iterator[None]:
        """A connection breaks as soon as it carries anything."""
        self._is_cut = True
        yield
        self._is_cut = False

    def finish_request(self, request: Any, client_address: Any) -> None:
        with suppress(OSError), socket.create_connection(("127.0.0.1", self._node_port)) as node:
            while True:
                source = select.select([request, node], [], [])[0][0]
                if not (data := source.recv(1 << 16)) or self._is_cut:
                    return
                (node if source is request else request).sendall(data)

    def __exit__(self, *_: object) -> None:
        self.shutdown()
        self.server_close()
