"""The application for gunicorn, uWSGI and Celery. Its process dies, as CRASH says, after using a pool above 1000."""

import os
import signal
from collections.abc import Callable

import parley

config = parley.Client().bind(os.environ["APPLICATION"], "prod")


def work() -> None:
    pool = config.value["db.pool"]
    with open("uses", "a") as uses:
        uses.write(f"{os.getpid()} {pool}\n")
    if pool > 1000:
        if os.environ["CRASH"] == "kill":
            os.kill(os.getpid(), signal.SIGKILL)
        os._exit(1)


def application(_: object, start_response: Callable[..., object]) -> list[bytes]:
    work()
    start_response("200 OK", [])
    return []
