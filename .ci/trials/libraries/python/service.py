"""service APPLICATION PROFILE PORT CACHE_FILE: a Flask service whose gunicorn workers fork after it has bound."""

import sys
import time

from flask import Flask
from gunicorn.app.base import BaseApplication
from pydantic import BaseModel

import parley


class Database(BaseModel):
    pool: int


class Settings(BaseModel):
    db: Database


def resize(_: Settings) -> None:
    global resized_at  # noqa: PLW0603
    resized_at = time.monotonic()


def is_healthy(settings: Settings) -> bool:
    return settings.db.pool <= 1000 or time.monotonic() - resized_at < 2


application, profile, port, cache = sys.argv[1:]
resized_at = 0.0
config = parley.Client().bind(
    application, profile, validate=Settings.model_validate, on_change=resize, health_check=is_healthy, cache=cache
)
app = Flask(__name__)


@app.get("/")
def pool() -> dict[str, int]:
    return {"pool": config.value.db.pool}


class Server(BaseApplication):
    def load_config(self) -> None:
        for name, value in {"bind": f"127.0.0.1:{port}", "workers": 2, "preload_app": True}.items():
            self.cfg.set(name, value)

    def load(self) -> Flask:
        return app


Server().run()
