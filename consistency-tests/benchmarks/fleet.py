"""Local nodes and a fleet of simulated instances, for the benchmarks of roll-outs.

The fleet shares the processors with the nodes, so it is one epoll loop over plain sockets that parses no more of a response than it needs.
"""
import collections
import concurrent.futures
import contextlib
import http.client
import json
import os
import re
import resource
import select
import socket
import subprocess
import sys
import tempfile
import time
import uuid
from collections.abc import Callable, Iterator
from typing import Any

ETAG = re.compile(rb'\r\nETag: ([^\r]*)')
LENGTH = re.compile(rb'\r\nContent-Length: (\d+)')
UNAVAILABLE = b'HTTP/1.1 503'
CONNECTING_MAX = 64
RETRY_SECONDS = 1
TIMEOUT_SECONDS = 120


def arguments(*defaults: int) -> list[int]:
    return [int(word) for word in sys.argv[1:]] + list(defaults[len(sys.argv) - 1:])


@contextlib.contextmanager
def nodes(port: int, *command: str) -> Iterator[None]:
    """Runs `parley dev` or `parley cluster` on a temporary directory."""
    os.chdir(os.path.join(os.path.dirname(os.path.abspath(__file__)), '../..'))
    files_max = resource.getrlimit(resource.RLIMIT_NOFILE)[1]
    resource.setrlimit(resource.RLIMIT_NOFILE, (files_max, files_max))
    with tempfile.TemporaryDirectory() as work:
        process = subprocess.Popen(['./parley', *command, '--port', str(port), '--data', f'{work}/data'], stdout=subprocess.PIPE, text=True)
        try:
            if not any(line.startswith('ready') for line in process.stdout or []):
                sys.exit('the nodes did not start')
            await_instance_requests(port)
            yield
        finally:
            process.terminate()
            process.wait()


def await_instance_requests(port: int) -> None:
    """A new cluster agrees on its format level shortly after it is ready. Until then, it expects the reports of version 1.0."""
    headers = {'Parley-Session': str(uuid.uuid4()), 'Parley-Verdict': 'leaving'}
    for _ in range(10 * TIMEOUT_SECONDS):
        with contextlib.closing(http.client.HTTPConnection('127.0.0.1', port, timeout=TIMEOUT_SECONDS)) as connection:
            connection.request('GET', '/v1/config-apps/probe?as=layers&client=probe', headers=headers)
            if connection.getresponse().getheader('Parley-Stable'):
                return
        time.sleep(0.1)
    sys.exit('the nodes do not accept verdicts')


def call(port: int, request: str, body: object = None) -> Any:
    with contextlib.closing(http.client.HTTPConnection('127.0.0.1', port, timeout=TIMEOUT_SECONDS)) as connection:
        method, path = request.split()
        connection.request(method, path, None if body is None else json.dumps(body), {'Content-Type': 'application/json'})
        response = connection.getresponse()
        text = response.read().decode()
        if response.status >= 400:
            sys.exit(f'{request} was refused: {text}')
        return json.loads(text)


class Instance:
    """Applies every configuration at once, so each poll after the first says `healthy` about the newest ETag.

    Like Parley's own clients, it sends a new verdict without waiting, so that the response confirms the delivery.
    """

    __slots__ = ('connection', 'has_values', 'poll', 'received', 'report', 'request', 'target')

    def __init__(self, port: int, name: str, application: str, profile: str, wait_seconds: int) -> None:
        head = (f'GET /v1/config-apps/{application}?as=layers&secrets=open&profiles={profile}&client={name} HTTP/1.1\r\n'
                f'Host: 127.0.0.1\r\nParley-Session: {uuid.uuid4()}\r\n')
        self.target, self.received, self.has_values = f'{application}/{profile}', b'', False
        self.poll = f'{head}Parley-Verdict: healthy\r\nPrefer: wait={wait_seconds}\r\nIf-None-Match: %s\r\n\r\n'.encode()
        self.report = f'{head}Parley-Verdict: healthy\r\nIf-None-Match: %s\r\n\r\n'.encode()
        self.connection = socket.create_connection(('127.0.0.1', port))
        self.request = f'{head}Parley-Verdict: trying\r\n\r\n'.encode()
        self.connection.sendall(self.request)

    def read(self) -> bytes | None:
        """Once a response is complete, sends the next poll unless the node has refused this one, and returns the response."""
        data = self.connection.recv(1 << 16)
        if not data:
            sys.exit('a node closed the connection of an instance')
        self.received = data = self.received + data
        body = data.find(b'\r\n\r\n') + 4
        if body < 4:
            return None
        if not data.startswith(b'HTTP/1.1 304'):
            length = LENGTH.search(data, 0, body)
            if not (len(data) >= body + int(length[1]) if length else data.endswith(b'\r\n0\r\n\r\n')):
                return None
        self.received = b''
        if data.startswith(UNAVAILABLE):
            return data
        etag = ETAG.search(data, 0, body)
        if not etag or data.find(b'\r\nParley-Stable: ', 0, body) < 0:
            sys.exit(f'an instance got an unexpected response: {data[:2000]!r}')
        self.request = (self.poll if data.startswith(b'HTTP/1.1 304') else self.report) % etag[1]
        self.connection.sendall(self.request)
        return data


class Fleet:
    """The instances make progress only inside this class's methods, so use `call` and `sleep` of the fleet once it has instances."""

    def __init__(self, port: int, wait_seconds: int = 30) -> None:
        self.port, self.wait_seconds = port, wait_seconds
        self.instances: dict[int, Instance] = {}
        self.epoll = select.epoll()
        self.caller = concurrent.futures.ThreadPoolExecutor(1)
        self.started = self.responses = self.refusals = 0
        self.retries: collections.deque[tuple[float, Instance]] = collections.deque()
        self.on_values: Callable[[Instance, bytes], None] = lambda instance, response: None

    def add(self, application: str, profile: str, node: int = 0) -> None:
        self.run_until('first responses', lambda: len(self.instances) - self.started < CONNECTING_MAX)
        instance = Instance(self.port + node, f'web-{len(self.instances)}', application, profile, self.wait_seconds)
        self.instances[instance.connection.fileno()] = instance
        self.epoll.register(instance.connection, select.EPOLLIN)

    def run_until(self, what: str, condition: Callable[[], bool], seconds: float = TIMEOUT_SECONDS) -> None:
        deadline = time.monotonic() + seconds
        while not condition():
            if time.monotonic() > deadline:
                sys.exit(f'waited {seconds} s for {what}')
            while self.retries and self.retries[0][0] <= time.monotonic():
                refused = self.retries.popleft()[1]
                refused.connection.sendall(refused.request)
            events = self.epoll.poll(0.02)
            for descriptor, _ in events:
                self.serve(self.instances[descriptor])
            if 0 < len(events) < 16:
                time.sleep(0.002)  # Waking up for each single response would cost more than handling it.

    def serve(self, instance: Instance) -> None:
        response = instance.read()
        if response is None:
            return
        self.responses += 1
        if response.startswith(UNAVAILABLE):
            if not self.refusals:
                print('a node refused a poll with 503, so the figures include retries', file=sys.stderr)
            self.refusals += 1
            self.retries.append((time.monotonic() + RETRY_SECONDS, instance))
        elif response.startswith(b'HTTP/1.1 200'):
            self.started += not instance.has_values
            instance.has_values = True
            self.on_values(instance, response)

    def sleep(self, seconds: float) -> None:
        end = time.monotonic() + seconds
        self.run_until('the end of a pause', lambda: time.monotonic() >= end, seconds + TIMEOUT_SECONDS)

    def timed_call(self, request: str, body: object = None) -> tuple[Any, float]:
        """Returns the response, and the `time.monotonic()` at which it arrived."""
        pending = self.caller.submit(lambda: (call(self.port, request, body), time.monotonic()))
        self.run_until(request, pending.done)
        return pending.result()

    def call(self, request: str, body: object = None) -> Any:
        return self.timed_call(request, body)[0]

    def settle(self) -> None:
        """Waits until every instance has its configuration, and the nodes have stopped recording reports."""
        self.run_until('first responses', lambda: self.started == len(self.instances))
        revision = None
        for _ in range(TIMEOUT_SECONDS // 2):
            previous, revision = revision, self.call('GET /v1/status')['revision']
            if revision == previous and not self.retries:
                return
            self.sleep(2)
        sys.exit('the idle fleet keeps causing writes')
