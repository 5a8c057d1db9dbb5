"""A client for Parley: live configuration, keys and coordination. The manual is docs/guides/python.md."""

from ._asyncio import on_loop
from ._binding import Binding
from ._client import Client
from ._config import Commit, Config, ConfigEntry
from ._discovery import Instances
from ._errors import (
    AccessError,
    ConfigError,
    ConflictError,
    LockTimeoutError,
    ParleyError,
    UnavailableError,
)
from ._keys import Change, Entry, Keys, Watch
from ._lock import Lock
from ._singleton import Term
from ._task import Task
from ._values import Values

__all__ = [
    "AccessError",
    "Binding",
    "Change",
    "Client",
    "Commit",
    "Config",
    "ConfigEntry",
    "ConfigError",
    "ConflictError",
    "Entry",
    "Instances",
    "Keys",
    "Lock",
    "LockTimeoutError",
    "ParleyError",
    "Task",
    "Term",
    "UnavailableError",
    "Values",
    "Watch",
    "on_loop",
]
