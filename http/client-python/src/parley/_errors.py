"""The library's errors. No message contains a token or a stored value."""

from typing import Literal


class ParleyError(Exception):
    """A request failed."""

    status: int | None = None
    """The HTTP status, if a node refused the request."""
    type: str | None = None
    """The type of that refusal, such as `fenced`."""
    outcome: Literal["not-applied", "unknown"] = "not-applied"
    """Whether a write may have happened."""
    missing_permission: str | None = None
    """The permission that the request needs, such as `write config features/checkout`."""
    violations: tuple[str, ...] = ()
    """What a schema or a node objects to in a change of the configuration."""
    doubt: str | None = None
    """The kind of a change that was refused as doubtful. To make the change anyway, pass it in `allow`."""
    held_as: str | None = None
    """The kind that holds a name, if it is not the requested one: `lock`, `semaphore`, `election` or `process`."""


class UnavailableError(ParleyError, ConnectionError):
    """No node served the request in time."""


class AccessError(ParleyError, PermissionError):
    """The credentials are unreadable, invalid or insufficient."""


class ConflictError(ParleyError):
    """A write's condition or fence did not hold, or a protection forbids the write."""


class ConfigError(ParleyError, ValueError):
    """The program rejected the configuration at its start, or the cluster found a change invalid or doubtful."""


class LockTimeoutError(ParleyError, TimeoutError):
    """Others held the name for the whole wait."""
