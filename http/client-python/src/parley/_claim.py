"""What an acquisition asks for. Locks, semaphores and elections follow one protocol under different names."""

from collections.abc import Sequence
from dataclasses import dataclass
from typing import Literal
from urllib.parse import quote


@dataclass(frozen=True)
class Claim:
    kind: Literal["lock", "semaphore", "election"]
    name: str
    ttl: float
    shared: bool = False
    limit: int = 1
    permits: int = 1

    def __post_init__(self) -> None:
        # The node judges all other names, but these would address something else.
        if self.name in ("", ".", ".."):
            raise ValueError(f"a name must not be {self.name!r}")
        if not 1 <= self.permits <= self.limit:
            raise ValueError(f"the permits must be from 1 to the limit, but {self.permits} of {self.limit} are not")
        check_ttl(self.ttl)

    @property
    def path(self) -> str:
        return f"/v1/{self.kind}s/{_encode(self.name)}"

    @property
    def prefix(self) -> str:
        return "" if self.kind == "lock" else f"{self.kind}/"

    def fence(self, token: int) -> str:
        return f"{self.prefix}{_encode(self.name)}:{token}"

    def fields(self, instance: str) -> dict[str, object]:
        if self.kind == "election":
            return {"candidate": instance, "value": instance}
        if self.kind == "semaphore":
            return {"owner": instance, "limit": self.limit, "permits": self.permits}
        return {"owner": instance, "mode": "shared"} if self.shared else {"owner": instance}

    def process_fence(self, process: str | None, token: str) -> str:
        """The program of a process may acquire its own name. Other tools use the token's variable for credentials."""
        is_own = process == self.name and token.isascii() and token.isdigit()
        return f"process/{_encode(self.name)}:{token}" if is_own else ""

    def fits_beside(self, held: Sequence["Claim"]) -> bool:
        """Whether a thread that has acquired these claims of the same name may wait for this one.

        It may always wait for further permits, because it may have handed the earlier ones to its workers.
        """
        return all(
            each.kind == self.kind and (self.kind == "semaphore" or (each.shared and self.shared)) for each in held
        )


def check_ttl(ttl: float) -> float:
    if not 3 <= ttl <= 86_400:
        raise ValueError(f"the TTL must be 3 to 86400 seconds, not {ttl}")
    return ttl


def in_words(kind: str) -> str:
    return "an election (a singleton or a job)" if kind == "election" else f"a {kind}"


def _encode(name: str) -> str:
    return quote(name, safe="").replace("~", "%7E")
