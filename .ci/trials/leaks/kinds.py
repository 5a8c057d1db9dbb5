"""For each kind of thing, a function that creates one with the given name, uses it and removes it."""

import http.client
import json
from collections.abc import Callable
from contextlib import closing
from typing import Any

EVENTS = {"Accept": "text/event-stream"}
WEBSOCKET = {"Connection": "Upgrade", "Upgrade": "websocket", "Sec-WebSocket-Version": "13", "Sec-WebSocket-Key": "A" * 22 + "=="}


class Client:
    """One connection to a node. Every refusal is an error, so that no kind can go untested."""

    def __init__(self, port: int, token: str) -> None:
        self.port = port
        self.token = token
        self.connection = http.client.HTTPConnection("127.0.0.1", port, timeout=60)

    def send(self, method: str, path: str, body: object, headers: dict[str, str]) -> http.client.HTTPResponse:
        content = None if body is None else json.dumps(body).encode()
        self.connection.request(method, f"/v1/{path}", content, {"Authorization": f"Bearer {self.token}", **headers})
        response = self.connection.getresponse()
        if response.status >= 300:
            raise RuntimeError(f"{method} {path}: {response.status} {response.read().decode()}")
        return response

    def call(self, method: str, path: str, body: object = None) -> Any:
        return json.loads(self.send(method, path, body, {}).read() or "null")

    def put_and_delete(self, path: str, body: object, allow: str = "") -> None:
        self.call("PUT", f"{path}&allow={allow}" if allow else path, body)
        self.call("DELETE", path)

    def abandon(self, path: str, headers: dict[str, str]) -> None:
        """Opens a stream on a new connection, and leaves without a word."""
        with closing(Client(self.port, self.token)) as other, other.send("GET", path, None, headers) as response:
            if response.length:
                raise RuntimeError(f"{path} opened no stream: {response.read().decode()}")

    def close(self) -> None:
        self.connection.close()


def lease(client: Client, name: str) -> None:
    granted = client.call("POST", "leases", {"ttl": "1h"})["id"]
    client.call("PUT", f"kv/{name}?lease={granted}", 1)
    client.call("DELETE", f"leases/{granted}")


def hold(client: Client, path: str, claim: dict[str, object]) -> None:
    token = client.call("POST", path, {"ttl": "1h", **claim})["token"]
    client.call("DELETE", f"{path}/holders/{token}")


def service(client: Client, name: str) -> None:
    client.call("PUT", f"config/{name}/prod/pool", 1)
    client.call("GET", f"config-apps/{name}?profiles=prod&client={name}")
    client.call("DELETE", f"config/{name}/prod/pool")


def rollout(client: Client, name: str) -> None:
    plan = {"changes": [{"path": f"{name}/test/pool", "value": 1}], "stages": [{"percent": 50, "for": "1h"}]}
    client.call("POST", f"config-rollouts/{client.call('POST', 'config-rollouts', plan)['id']}:abort")


def review(client: Client, name: str) -> None:
    opened = client.call("POST", "config-reviews", {"changes": [{"path": f"{name}/prod/pool", "value": 1}]})
    client.call("POST", f"config-reviews/{opened['id']}:reject")


def singleton(client: Client, name: str) -> None:
    client.call("POST", "singletons", {"name": name, "kind": "heartbeat", "arguments": {"key": "beat"}})
    client.call("DELETE", f"processes/{name}")


def user(client: Client, name: str) -> None:
    client.call("PUT", f"access/roles/{name}", {"permissions": ["read key *"]})
    client.call("PUT", f"access/users/{name}", {"roles": [name]})
    with closing(Client(client.port, client.call("POST", "access/tokens", {"user": name})["token"])) as own:
        own.call("GET", "kv?prefix=none")
    client.call("DELETE", f"access/users/{name}")
    client.call("DELETE", f"access/roles/{name}")


def messages(client: Client, path: str, field: str) -> None:
    client.call("POST", f"{path}/messages", {field: "hello"})
    client.call("DELETE", path)


def group(client: Client, name: str) -> None:
    client.call("PUT", f"groups/{name}/members/{name}?ttl=1h", {})
    client.call("DELETE", f"groups/{name}/members/{name}")


KINDS: dict[str, Callable[[Client, str], None]] = {
    "watches": lambda client, name: client.abandon(f"watch?key={name}", EVENTS),
    "chat-clients": lambda client, name: client.abandon(f"chat/rooms/{name}/ws?user={name}", WEBSOCKET),
    "group-streams": lambda client, name: client.abandon(f"groups/{name}/events", EVENTS),
    "services": service,
    "singletons": singleton,
    "channels": lambda client, name: messages(client, f"channels/{name}", "data"),
    "rooms": lambda client, name: messages(client, f"chat/rooms/{name}", "text"),
    "groups": group,
    "keys": lambda client, name: client.put_and_delete(f"kv/{name}", 1),
    "leases": lease,
    "locks": lambda client, name: hold(client, f"locks/{name}", {"owner": name}),
    "semaphores": lambda client, name: hold(client, f"semaphores/{name}", {"owner": name, "limit": 2}),
    "elections": lambda client, name: hold(client, f"elections/{name}", {"candidate": name}),
    "guards": lambda client, name: client.put_and_delete(f"locks/{name}/guards/g", {"prefix": f"{name}/"}),
    "quotas": lambda client, name: client.put_and_delete(f"quotas/{name}/*", {"keys": 1}),
    "schemas": lambda client, name: client.put_and_delete(f"config-schemas/{name}/pool", {"title": name}),
    "protections": lambda client, name: client.put_and_delete(f"config-protections?profiles={name}", {"approvals": 1}, "unknown-scope"),
    "freezes": lambda client, name: client.put_and_delete(f"config-freezes?profiles={name}", None, "unknown-scope"),
    "rollouts": rollout,
    "reviews": review,
    "hooks": lambda client, name: client.put_and_delete(
        f"hooks/{name}", {"event": "node_left", "url": f"http://127.0.0.1:{client.port + 20}/{name}"}
    ),
    "users": user,
}
