"""Drives the Python library for the conformance suite, in the protocol of ../README.md."""

import json
import math
import os
import sys
import threading
import time
from concurrent.futures import Future, ThreadPoolExecutor
from datetime import datetime
from typing import Any

import timing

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


def condition(key: str, revision: int = 0, value: str | None = None) -> parley.HasRevision | parley.HasValue:
    return parley.HasRevision(key, revision) if value is None else parley.HasValue(key, value)


def operation(op: str, key: str, value: str = "") -> parley.Put | parley.Delete | parley.Get:
    return parley.Put(key, value) if op == "put" else parley.Delete(key) if op == "delete" else parley.Get(key)


def increment(entry: parley.Entry | None) -> str:
    return str(int(entry.text) + 1 if entry else 1)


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

    def fenced(self, lock: str = "", term: int = 0, **options: Any) -> Json:
        """Returns the options with the fence that a request names."""
        return options | ({"lock": self.locks[lock] if lock else self.terms[term]} if lock or term else {})

    def put(self, key: str, value: str, **options: Any) -> Json:
        return {"revision": self.client.keys.put(key, value, **self.fenced(**options))}

    def delete_prefix(self, prefix: str, **fence: Any) -> Json:
        return {"deleted": self.client.keys.delete_prefix(prefix, **self.fenced(**fence))}

    def transaction(self, when: list[Json], then: list[Json], otherwise: list[Json], **fence: Any) -> Json:
        result = self.client.keys.transaction(
            when=[condition(**each) for each in when],
            then=[operation(**each) for each in then],
            otherwise=[operation(**each) for each in otherwise],
            **self.fenced(**fence),
        )
        values = [entry and entry.text for entry in result.entries]
        return {"succeeded": result.succeeded, "revision": result.revision, "values": values}

    def update(self, key: str, workers: int, times: int, **fence: Any) -> None:
        def work() -> None:
            for _ in range(times):
                self.client.keys.update(key, increment, **self.fenced(**fence))

        with ThreadPoolExecutor(workers) as pool:
            for worker in [pool.submit(work) for _ in range(workers)]:
                worker.result()

    def slip(self, what: str, key: str) -> Json:
        options = {"empty-condition": "if_revision", "empty-fence": "lock", "misspelt-option": "if_revison"}
        if what == "extra-argument":
            return {"revision": self.client.keys.put(key, "slipped", 0)}
        value = 0 if what == "misspelt-option" else None
        return {"revision": self.client.keys.put(key, "slipped", **{options[what]: value})}

    def time(self, call: str, name: str, bytes: int, count: int) -> Json:
        return timing.compare(self.client, call, name, bytes, count)

    def delete(self, key: str) -> None:
        self.client.keys.delete(key)

    def list(self, prefix: str) -> Json:
        return {"items": [{"key": entry.key, "value": entry.text} for entry in self.client.keys.list(prefix)]}

    def watch(self, prefix: str) -> None:
        threading.Thread(target=forward, args=[self.client.keys.watch(prefix)]).start()

    def lock(self, name: str, wait: float | str, **options: Any) -> Json:
        acquire = self.client.semaphore if "limit" in options else self.client.lock
        seconds = math.inf if wait == "forever" else wait
        lock = acquire(name, wait=seconds, on_lost=lambda: emit(event="lock-lost", name=name), **options)
        self.locks[name] = lock
        return {"token": lock.token}

    def unlock(self, name: str) -> None:
        self.locks.pop(name).release()

    def nested_lock(self, name: str, outer: str, inner: str, elsewhere: bool = False) -> None:
        asked: Future[Future[None]] = Future()

        def ask() -> None:
            with self.client.lock(name, wait=60) if inner == "lock" else self.client.semaphore(name, 2, wait=60):
                pass

        def own(*_: parley.Term) -> None:
            if elsewhere:
                answer = pool.submit(ask)
                time.sleep(1)
            else:
                answer = Future()
                try:
                    answer.set_result(ask())
                except parley.ParleyError as error:
                    answer.set_exception(error)
            asked.set_result(answer)

        with ThreadPoolExecutor(1) as pool:
            with self.client.lock(name) if outer == "lock" else self.client.singleton(name, own):
                if outer == "lock":
                    own()
                answer = asked.result()
            answer.result()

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
            if style in ("returning", "resigning"):
                term.on_stop(lambda: emit(event="term-ended", token=term.token))
                if style == "resigning":
                    term.release()
                return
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

    def on_schedule(self, name: str, schedule: str, **options: Any) -> None:
        def job(start: datetime, _: parley.Term) -> None:
            emit(event="ran", period=int(start.timestamp()) * 1000)

        self.tasks["on-schedule"] = self.client.on_schedule(name, schedule, job, **options)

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
        number, method = request.pop("id"), request.pop("op").replace("-", "_")
        try:
            emit(id=number, ok=True, **getattr(adapter, method)(**request) or {})
        except parley.ParleyError as error:
            details = {name: getattr(error, name) for name in ("outcome", "type", "doubt", "held_as")}
            emit(id=number, ok=False, error=str(error), **details)
        except (TypeError, ValueError) as error:
            emit(id=number, ok=False, error=str(error), outcome="not-applied")
