"""Drives the Python library for the conformance suite, in the protocol of ../README.md."""

import json
import os
import sys
import threading
from datetime import datetime
from typing import Any

import parley

Json = dict[str, Any]
output_lock = threading.Lock()


def emit(**message: object) -> None:
    with output_lock:
        print(json.dumps(message), flush=True)


def flatten(tree: Json, prefix: str = "") -> Json:
    values = {}
    for name, value in tree.items():
        values |= flatten(value, f"{prefix}{name}.") if isinstance(value, dict) and value else {prefix + name: value}
    return values


def validate(tree: Json) -> Json:
    values = flatten(tree)
    if type(values.get("db.pool", 0)) is not int:
        raise ValueError(f"db.pool must be an integer, not {values['db.pool']}")
    return values


def on_change(values: Json) -> None:
    if values.get("note") == "hang":
        threading.Event().wait()
    if values.get("poison") is True or (values.get("note") == "fragile" and os.path.exists("broken")):
        raise RuntimeError("the values are poisoned")
    emit(event="config", values=values)


def forward(watch: parley.Watch) -> None:
    while True:
        try:
            for change in watch:
                value = change.text if change.type == "put" else None
                emit(event="key", type=change.type, key=change.key, value=value, revision=change.revision)
            return
        except parley.UnavailableError as error:
            print(error, file=sys.stderr)


class Adapter:
    """Has a method for each operation."""

    def __init__(self, client: parley.Client) -> None:
        self.client = client
        self.healthy = True
        self.locks: dict[str, parley.Lock] = {}
        self.terms: dict[int, parley.Term] = {}
        self.tasks: dict[str, parley.Task] = {}

    def bind(self, application: str, profiles: list[str], **options: Any) -> Json:
        self.binding = self.client.bind(
            application,
            *profiles,
            validate=validate,
            on_change=on_change,
            health_check=lambda _: self.healthy,
            **options,
        )
        return self.current()

    def typed(self, application: str, profiles: list[str]) -> Json:
        import pydantic  # Slow to import, and only this operation needs it.

        settings = pydantic.create_model("Settings", db=pydantic.create_model("Database", max_size=int))
        with self.client.bind(application, *profiles, validate=settings.model_validate) as binding:
            return {"max_size": binding.value.db.max_size}

    def current(self) -> Json:
        return {"values": self.binding.value}

    def health(self, healthy: bool) -> None:
        self.healthy = healthy

    def close(self) -> None:
        self.binding.close()

    def get(self, key: str) -> Json:
        entry = self.client.keys.get(key)
        return {"value": entry.text, "revision": entry.revision} if entry else {"value": None, "revision": 0}

    def put(self, key: str, value: str, if_revision: int | None = None, lock: str = "", term: int = 0) -> Json:
        held = self.locks[lock] if lock else self.terms.get(term)
        return {"revision": self.client.keys.put(key, value, if_revision=if_revision, lock=held)}

    def delete(self, key: str) -> None:
        self.client.keys.delete(key)

    def list(self, prefix: str) -> Json:
        return {"items": [{"key": entry.key, "value": entry.text} for entry in self.client.keys.list(prefix)]}

    def watch(self, prefix: str) -> None:
        threading.Thread(target=forward, args=[self.client.keys.watch(prefix)]).start()

    def lock(self, name: str, ttl: float, wait: float) -> Json:
        lock = self.client.lock(name, ttl=ttl, wait=wait, on_lost=lambda: emit(event="lock-lost", name=name))
        self.locks[name] = lock
        return {"token": lock.token}

    def unlock(self, name: str) -> None:
        self.locks.pop(name).release()

    def set_cluster_wide(self, changes: Json, **options: Any) -> Json:
        values = {path: value for path, value in changes.items() if value is not None}
        deletions = [path for path in changes if path not in values]
        if len(changes) > 1:
            commit = self.client.config.set_cluster_wide(values, delete=deletions, **options)
        elif values:
            commit = self.client.config.set_cluster_wide(*values.popitem(), **options)
        else:
            commit = self.client.config.delete(deletions[0], **options)
        return vars(commit)

    def get_config(self, path: str) -> Json:
        return vars(self.client.config.get(path) or parley.ConfigEntry(None, 0))

    def singleton(self, name: str, ttl: float, style: str = "") -> None:
        def lead(term: parley.Term) -> None:
            self.terms[term.token] = term
            emit(event="term-began", token=term.token)
            term.stopping.wait()
            emit(event="term-ended", token=term.token)
            if style == "stubborn":
                threading.Event().wait()

        self.tasks["singleton"] = self.client.singleton(name, lead, ttl=ttl)

    def once_per(self, name: str, period: float, ttl: float, style: str = "") -> None:
        def job(start: datetime, term: parley.Term) -> None:
            emit(event="ran", period=int(start.timestamp()) * 1000)
            if style == "failing":
                raise OSError("the disk is full")
            if style == "long":
                term.stopping.wait()

        self.tasks["once-per"] = self.client.once_per(name, period, job, ttl=ttl)

    def register(self, service: str, address: str, ttl: float) -> None:
        self.tasks["register"] = self.client.register(service, address, ttl=ttl)

    def instances(self, service: str) -> None:
        self.tasks["instances"] = self.client.instances(service, lambda found: emit(event="instances", addresses=found))

    def stop(self, what: str) -> None:
        self.tasks.pop(what).close()


with parley.Client(timeout=float(os.environ.get("ADAPTER_TIMEOUT", "30"))) as client:
    adapter = Adapter(client)
    for line in sys.stdin.buffer:
        request = json.loads(line)
        number, operation = request.pop("id"), request.pop("op").replace("-", "_")
        try:
            emit(id=number, ok=True, **getattr(adapter, operation)(**request) or {})
        except parley.ParleyError as error:
            emit(id=number, ok=False, error=str(error), outcome=error.outcome, type=error.type, doubt=error.doubt)
