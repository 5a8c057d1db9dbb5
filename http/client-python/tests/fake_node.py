"""A node that serves one application, and whatever else a test scripts."""

import contextlib
import json
import threading
import time
from collections.abc import Callable
from dataclasses import dataclass
from email.message import Message
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer

SECRET = "hunter2-very-secret"
HANG, DROP = "hang", "drop"


@dataclass
class Request:
    method: str
    path: str
    headers: Message
    body: bytes
    port: int


def problem(status, kind):
    return status, {}, {"type": f"urn:parley:problem:{kind}", "detail": "Refused."}


def eventually(condition: Callable[[], object], seconds=15):
    deadline = time.monotonic() + seconds
    while not condition():
        assert time.monotonic() < deadline, "the condition did not come true"
        time.sleep(0.02)


class FakeNode:
    def __init__(self, tls=None):
        self.requests: list[Request] = []
        self.respond = self.poll
        self.stopped = threading.Event()
        self._changed = threading.Condition()
        self._count = 0
        self.publish({"db.pool": 20})
        self._server = ThreadingHTTPServer(("127.0.0.1", 0), _Handler)
        self._server.node = self
        if tls:
            self._server.socket = tls.wrap_socket(self._server.socket, server_side=True)
        self.url = f"{'https' if tls else 'http'}://127.0.0.1:{self._server.server_port}"
        threading.Thread(target=self._server.serve_forever, args=[0.02], daemon=True).start()

    def stop(self):
        self.stopped.set()
        self._server.shutdown()
        self._server.server_close()

    def script(self, *responses):
        """The last response is repeated."""
        left = list(responses)
        self.respond = lambda _: left.pop(0) if len(left) > 1 else left[0]

    def publish(self, values, stable=True, missing=""):
        with self._changed:
            self._count += 1
            headers = {"ETag": f'"{self._count}"', "Parley-Stable": str(stable).lower(), "Parley-Missing": missing}
            self._current = headers, values
            if stable:
                self._stable = self._current
            self._changed.notify_all()
            return headers["ETag"]

    def poll(self, request):
        known = request.headers["If-None-Match"]
        with self._changed:
            if request.headers["Parley-Verdict"] == "rejected" and known == self._current[0]["ETag"]:
                self._current = self._stable
            self._changed.wait_for(lambda: self._current[0]["ETag"] != known, 1 if request.headers["Prefer"] else 0)
            headers, values = self._current
        return (304, headers, b"") if headers["ETag"] == known else (200, headers, values)

    def said(self, verdict, etag=None):
        polls = [each.headers for each in self.requests if each.headers["Parley-Verdict"] == verdict]
        return [headers for headers in polls if etag in (None, headers["If-None-Match"])]


class _Handler(BaseHTTPRequestHandler):
    protocol_version = "HTTP/1.1"

    def do_GET(self):
        node = self.server.node
        body = self.rfile.read(int(self.headers["Content-Length"] or 0))
        request = Request(self.command, self.path, self.headers, body, self.client_address[1])
        node.requests.append(request)
        response = DROP if node.stopped.is_set() else node.respond(request)
        if response == HANG:
            node.stopped.wait()
        if callable(response):
            response(self.connection)
        if not isinstance(response, tuple):
            self.close_connection = True
            return
        status, headers, content = response
        content = content if isinstance(content, bytes) else json.dumps(content).encode()
        self.send_response_only(status)
        for name, value in {"Parley-Node": "fake", "Content-Length": str(len(content)), **headers}.items():
            if value:
                self.send_header(name, value)
        self.end_headers()
        self.wfile.write(content)

    do_PUT = do_POST = do_DELETE = do_GET

    def handle(self):
        with contextlib.suppress(OSError):
            super().handle()

    def log_message(self, *_):
        pass


class LockService:
    """Grants every lock, and can be told how to respond to renewals."""

    def __init__(self):
        self.renewal = (200, {}, {})
        self.grants = [(201, {}, {"token": 7, "lease": "9"})]

    def __call__(self, request):
        if request.path.startswith(("/v1/locks/", "/v1/semaphores/", "/v1/elections/")):
            return self.grants.pop(0) if len(self.grants) > 1 else self.grants[0]
        return self.renewal if request.path.endswith(":keepalive") else (200, {}, {"revision": 1})
