"""The adapter's operation `time`: compares calls of the library with the same requests through http.client."""

import contextlib
import http.client
import json
import os
import ssl
import statistics
import time
import uuid
from collections.abc import Callable
from pathlib import Path
from typing import Any
from urllib.parse import quote, urlsplit

import parley

WARM_UP = 10
Call = Callable[[], object]


class Plain:
    """One kept connection to the node with which the library begins."""

    def __init__(self) -> None:
        tls = ssl.create_default_context(cafile=os.environ["PARLEY_CA_FILE"])
        self.connection = http.client.HTTPSConnection(
            urlsplit(os.environ["PARLEY_ENDPOINT"].split(",")[0]).netloc, context=tls
        )
        self.authorization = Path(os.environ["PARLEY_ACCESS_FILE"]).read_text().partition(":")[2].strip()

    def send(self, method: str, target: str, body: str = "", **headers: str) -> tuple[http.client.HTTPMessage, bytes]:
        headers = {name.replace("_", "-"): value for name, value in headers.items()}
        if method != "GET":
            headers["Idempotency-Key"] = uuid.uuid4().hex
        self.connection.request(method, target, body.encode() or None, headers | {"Authorization": self.authorization})
        response = self.connection.getresponse()
        content = response.read()
        if response.status >= 300:
            raise OSError(f"{method} {target}: {response.status} {content!r}")
        return response.headers, content

    def json(self, method: str, target: str, body: str = "") -> Any:
        return json.loads(self.send(method, target, body)[1])

    def update(self, path: str) -> None:
        headers, value = self.send("GET", path)
        json.loads(self.send("PUT", path, value.decode(), If_Match=headers["ETag"])[1])

    def transact(self, key: str, value: str) -> None:
        condition = {"key": key, "target": "mod_revision", "op": ">", "mod_revision": 0}
        body = {"compare": [condition], "success": [{"put": {"key": key, "value": value}}]}
        self.json("POST", "/v1/txn", json.dumps(body))

    def hold(self, path: str, **fields: object) -> None:
        grant = self.json("POST", path, json.dumps({"owner": "plain", "ttl": "15s", **fields}))
        self.send("DELETE", f"/v1/leases/{grant['lease']}")

    def close(self) -> None:
        self.connection.close()


def compare(client: parley.Client, call: str, name: str, size: int, count: int) -> dict[str, float]:
    keys, key, value, encoded = client.keys, f"{name}key", "x" * size, quote(name, safe="")
    path = f"/v1/kv/{quote(key)}"
    with contextlib.closing(Plain()) as plain:
        calls: dict[str, tuple[Call, Call]] = {
            "put-ttl": (lambda: keys.put(key, value, ttl=60), lambda: plain.json("PUT", f"{path}?ttl=60s", value)),
            "delete-prefix": (
                lambda: keys.delete_prefix(name),
                lambda: plain.json("DELETE", f"/v1/kv?prefix={encoded}"),
            ),
            "transaction": (
                lambda: keys.transaction(when=[parley.Exists(key)], then=[parley.Put(key, value)]),
                lambda: plain.transact(key, value),
            ),
            "update": (lambda: keys.update(key, lambda entry: entry.text), lambda: plain.update(path)),
            "shared-lock": (
                lambda: client.lock(name, shared=True).release(),
                lambda: plain.hold(f"/v1/locks/{encoded}", mode="shared"),
            ),
            "semaphore": (
                lambda: client.semaphore(name, 2).release(),
                lambda: plain.hold(f"/v1/semaphores/{encoded}", limit=2),
            ),
        }
        if call in ("transaction", "update"):
            keys.put(key, value)
        samples: dict[str, list[float]] = {"library": [], "plain": []}
        for _ in range(WARM_UP + count):
            for seconds, function in zip(samples.values(), calls[call], strict=True):
                if call == "delete-prefix":
                    keys.put(key, value)
                began = time.perf_counter()
                function()
                seconds.append(time.perf_counter() - began)
    return {side: statistics.median(seconds[WARM_UP:]) for side, seconds in samples.items()}
