"""A key with its value."""

from dataclasses import dataclass, field

from ._strict import strict

TEXT = "text/plain; charset=utf-8"


@strict
@dataclass(frozen=True)
class Entry:
    key: str
    value: bytes = field(repr=False)
    revision: int
    """The revision of the key's last change."""

    @property
    def text(self) -> str:
        return self.value.decode()
