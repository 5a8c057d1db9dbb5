"""Three nodes with TLS and access control, their faults, and an administrator's requests."""

import http.client
import json
import os
import signal
import ssl
import subprocess
import time
import uuid
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path
from typing import Any

from waiting import LIMIT_SECONDS, eventually, require

NODES = (1, 2, 3)


def clean_environment() -> dict[str, str]:
    """The caller's own cluster and credentials must not reach the programs under test."""
    return {name: value for name, value in os.environ.items() if not name.startswith("PARLEY_") or name.startswith("PARLEY_JAVA_")}


class Cluster:
    """Clients begin with node 1, so the faults strike there. The administrator uses the other two."""

    def __init__(self, launcher: str, directory: Path, first_port: int) -> None:
        self._launcher = launcher
        self._directory = directory
        self._ports = {node: first_port + node - 1 for node in NODES}
        self._processes: dict[int, subprocess.Popen[bytes]] = {}
        self._authorization = ""
        self.endpoints = [f"https://127.0.0.1:{port}" for port in self._ports.values()]
        self.ca_file = directory / "pki/ca.pem"
        self.foreign_ca_file = directory / "foreign/ca.pem"
        self.outage_began = 0.0

    def start(self) -> None:
        self._directory.mkdir()
        for authority in ("pki", "foreign"):
            self._command("cert", "create", "--out", authority, *(f"n{node}=127.0.0.1:{port}" for node, port in self._ports.items()))
        self._tls = ssl.create_default_context(cafile=self.ca_file)
        for node in NODES:
            self._launch(node)
        self._await_ready()
        self._authorization = (self._directory / "pki/admin.access").read_text().removeprefix("Authorization:").strip()

    def stop(self) -> None:
        for process in self._processes.values():
            process.kill()
            process.wait()

    @contextmanager
    def hung_node(self) -> Iterator[None]:
        self._processes[1].send_signal(signal.SIGSTOP)
        yield
        self._processes[1].send_signal(signal.SIGCONT)
        self._await_ready()

    @contextmanager
    def restart(self) -> Iterator[None]:
        self._processes[1].terminate()
        self._processes[1].wait(LIMIT_SECONDS)
        yield
        self._launch(1)
        self._await_ready()

    @contextmanager
    def outage(self) -> Iterator[None]:
        """Each node fails in its own way: the first hangs, the second is dead, and the third has no majority."""
        with self.hung_node():
            self._processes[2].kill()
            self._processes[2].wait()
            self.outage_began = time.monotonic()
            yield
            self._launch(2)

    def call(self, method: str, target: str, body: object = None) -> Any:
        """Sends a request as the administrator, and repeats it while the cluster is recovering. Bytes are sent as they are."""
        content = body if body is None or isinstance(body, bytes) else json.dumps(body).encode()
        headers = {"Authorization": self._authorization}
        if target in ("/v1/txn", "/v1/config-releases", "/v1/config-rollouts"):
            headers["Idempotency-Key"] = str(uuid.uuid4())
        deadline = time.monotonic() + LIMIT_SECONDS
        while True:
            for node in NODES[1:]:
                status, text = self._send(node, method, target, content, headers)
                if 200 <= status < 300:
                    return json.loads(text or "null")
                require(status >= 500 and time.monotonic() < deadline, f"{method} {target}: {status} {text}")
                # On a busy machine a vote can time out, and the same key would only replay that refusal.
                if "too-few-votes" in text:
                    headers["Idempotency-Key"] = str(uuid.uuid4())
            time.sleep(0.2)

    def _send(self, node: int, method: str, target: str, body: bytes | None, headers: dict[str, str]) -> tuple[int, str]:
        connection = http.client.HTTPSConnection("127.0.0.1", self._ports[node], timeout=15, context=self._tls)
        try:
            connection.request(method, target, body, headers)
            response = connection.getresponse()
            return response.status, response.read().decode()
        except (OSError, http.client.HTTPException) as failure:
            return 503, str(failure)
        finally:
            connection.close()

    def _command(self, *arguments: str) -> None:
        environment = clean_environment()
        done = subprocess.run(
            [self._launcher, *arguments], cwd=self._directory, env=environment, capture_output=True, text=True, check=False
        )
        require(done.returncode == 0, f"parley {arguments[0]} failed: {done.stderr}")

    def _launch(self, node: int) -> None:
        peers = (f"{each}=127.0.0.1:{port + 15000}:{port + 20000}:{port + 10000}/{port}" for each, port in self._ports.items())
        settings = {
            "id": f"n{node}",
            "port": self._ports[node],
            "data": f"n{node}",
            "secret-file": "pki/secret",
            "config.key-file": "pki/config.key",
            "access.initial-admin-file": "pki/admin.access",
            "tls.directory": f"pki/n{node}/tls",
            "tls.mode": "require",
            "zookeeper.embedded.server-id": node,
            "zookeeper.embedded.peers": ",".join(peers),
        }
        command = [self._launcher, "node", *(f"--{name}={value}" for name, value in settings.items())]
        with (self._directory / f"n{node}.out").open("w") as output:
            # Linux divides processor time by sessions. In the suite's session, all nodes together would get the share of one program.
            self._processes[node] = subprocess.Popen(
                command,
                cwd=self._directory,
                env=clean_environment(),
                stdin=subprocess.DEVNULL,
                stdout=output,
                stderr=output,
                start_new_session=True,
            )

    def _await_ready(self) -> None:
        def status(node: int) -> int:
            require(self._processes[node].poll() is None, f"node {node} exited: {(self._directory / f'n{node}.out').read_text()}")
            return self._send(node, "GET", "/readyz", None, {})[0]

        eventually("the nodes' readiness", [200] * len(NODES), lambda: [status(node) for node in NODES], 3 * LIMIT_SECONDS)
