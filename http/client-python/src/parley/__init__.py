"""A client for Parley: live configuration, keys, watches and locks. The manual is docs/guides/python.md."""

from ._asyncio import on_loop
from ._binding import Binding
from ._client import Client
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
from ._values import Values

__all__ = [
    "AccessError",
    "Binding",
    "Change",
    "Client",
    "ConfigError",
    "ConflictError",
    "Entry",
    "Keys",
    "Lock",
    "LockTimeoutError",
    "ParleyError",
    "UnavailableError",
    "Values",
    "Watch",
    "on_loop",
]
