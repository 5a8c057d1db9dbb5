"""A client for Parley: live configuration, keys and coordination. The manual is docs/guides/python.md."""

from ._asyncio import on_loop
from ._binding import Binding
from ._client import Client
from ._config import Commit, Config, ConfigEntry
from ._discovery import Instances
from ._entry import Entry
from ._errors import (
    AccessError,
    ConfigError,
    ConflictError,
    LockTimeoutError,
    ParleyError,
    UnavailableError,
)
from ._keys import Change, Keys, Watch
from ._lock import Lock
from ._singleton import Term
from ._task import Task
from ._transaction import Absent, Delete, Exists, Get, HasRevision, HasValue, Put, TransactionResult
from ._values import Values

__all__ = [
    "Absent",
    "AccessError",
    "Binding",
    "Change",
    "Client",
    "Commit",
    "Config",
    "ConfigEntry",
    "ConfigError",
    "ConflictError",
    "Delete",
    "Entry",
    "Exists",
    "Get",
    "HasRevision",
    "HasValue",
    "Instances",
    "Keys",
    "Lock",
    "LockTimeoutError",
    "ParleyError",
    "Put",
    "Task",
    "Term",
    "TransactionResult",
    "UnavailableError",
    "Values",
    "Watch",
    "on_loop",
]
