"""Roll-outs to servers that start and replace their own workers. Apart from the options below, they run with their defaults."""

import http.client
import os
import time
from collections.abc import Callable
from contextlib import suppress
from dataclasses import dataclass
from functools import partial
from signal import SIGHUP, SIGINT, SIGTERM, Signals

from ending_cases import BAD, GOOD, STABLE, STARTS
from programs import Program
from trial import Trial
from waiting import LIMIT_SECONDS, eventually, require


@dataclass(frozen=True)
class Server:
    library: str
    command: str
    recycling: str = ""
    """The options with which no worker lives as long as a stage."""
    reload: Signals | str | None = None
    """A signal or a command."""
    stop: Signals = SIGTERM
    producer: str = ""
    """The command that supplies work, if requests do not."""


GUNICORN = "/usr/bin/gunicorn --bind 127.0.0.1:{port} --workers 2 worker"
UWSGI = "/usr/bin/uwsgi_python3 --http-socket 127.0.0.1:{port} --module worker"
CELERY = "/usr/bin/python3 -m celery --app tasks worker --concurrency 2"
PM2 = "{pm2}-runtime start {installed}/worker.cjs"

SERVERS = {
    "gunicorn": Server("python", GUNICORN, "--max-requests 15", SIGHUP),
    "gunicorn_preload": Server("python", f"{GUNICORN} --preload", "--max-requests 15", SIGHUP),
    "uwsgi": Server("python", UWSGI, stop=SIGINT),
    "uwsgi_master": Server("python", f"{UWSGI} --master --processes 2", "--max-requests 15", SIGHUP, SIGINT),
    "uwsgi_threads": Server("python", f"{UWSGI} --master --processes 2 --enable-threads", "--max-requests 15", SIGHUP, SIGINT),
    "celery": Server("python", CELERY, "--max-tasks-per-child 3", producer="/usr/bin/python3 -m tasks"),
    "pm2": Server("node", PM2, reload="{pm2} reload all"),
    "pm2_cluster": Server("node", f"{PM2} --instances 2", reload="{pm2} reload all"),
}


def serve(server: Server, event: str, trial: Trial) -> None:
    port, uses = next(trial.ports), trial.directory / "uses"
    pool = BAD if event in ("crash", "kill") else GOOD
    variables = {
        "APPLICATION": trial.app,
        "CRASH": event,
        "PORT": str(port),
        "PARLEY_CLIENT": trial.app,
        "PYTHONPATH": ":".join(map(str, [trial.installed, *trial.installed.glob("venv/lib/*/site-packages")])),
        "PM2_HOME": str(trial.directory),
        # Otherwise pm2 asks its makers for a newer version.
        "PM2_DISCRETE_MODE": "true",
        "PM2_DISABLE_VERSION_CHECK": "true",
    }

    def start(command: str) -> Program:
        pm2 = os.path.abspath("target/tools/pm2/node_modules/.bin/pm2")
        words = [word.format(port=port, installed=trial.installed, pm2=pm2) for word in command.split()]
        return trial.program(words[0], words[1:], **variables)

    def workers_with(value: int) -> int:
        """Also sends a request."""
        connection = http.client.HTTPConnection("127.0.0.1", port, timeout=5)
        with suppress(OSError, http.client.HTTPException):
            connection.request("GET", "/")
            connection.getresponse().read()
        connection.close()
        return len({line for line in uses.read_text().splitlines() if line.endswith(f" {value}")})

    def serve_for(seconds: float) -> None:
        deadline = time.monotonic() + seconds
        while time.monotonic() < deadline:
            workers_with(pool)
            time.sleep(0.1)

    def is_running() -> bool:
        serve_for(1)
        return bool(trial.cluster.call("GET", rollout)["state"] == "running")

    uses.touch()
    trial.set({"db.pool": STABLE})
    with STARTS:
        process = start(f"{server.command} {server.recycling if event == 'recycling' else ''}")
        if server.producer:
            start(server.producer)
        eventually("a worker has used the stable value", True, lambda: workers_with(STABLE) > 0)
    try:
        serve_for(2)
        rollout = trial.roll_out({"db.pool": pool}, "15s")
        eventually("a worker has used the new value", True, lambda: workers_with(pool) > 0)
        serve_for(2)
        before = workers_with(pool)
        if event == "restart":
            process.end(server.stop)
            process = start(server.command)
        elif event == "reload" and isinstance(server.reload, str):
            start(server.reload)
        elif event == "reload" and server.reload:
            process.tell(server.reload)
        eventually("the roll-out is running", False, is_running, 2 * LIMIT_SECONDS)
        result = trial.cluster.call("GET", rollout)
        require((result["state"] == "finished") == (pool == GOOD), f"the roll-out ended wrongly: {result}")
        require(pool == BAD or workers_with(GOOD) > before, "no worker was replaced")
        if result["state"] == "paused":
            trial.cluster.call("POST", f"{rollout}:abort")
        # Without a master, nothing restarts uWSGI.
        if pool == BAD and server.command != UWSGI:
            uses.write_text("")
            eventually("the workers have recovered", True, lambda: workers_with(STABLE) >= (1 if server.command == PM2 else 2))
            process.end(server.stop)
    finally:
        # The workers of pm2 are not in its process group.
        if server.library == "node":
            process.end(server.stop)


def server_cases(library: str) -> dict[str, Callable[[Trial], None]]:
    cases: dict[str, Callable[[Trial], None]] = {}
    for name, server in SERVERS.items():
        if server.library == library:
            good = {"restart": True, "reload": server.reload, "recycling": server.recycling}
            for event in ("crash", "kill", *filter(good.get, good)):
                cases[f"server_{name}_{event}"] = partial(serve, server, event)
    return cases
