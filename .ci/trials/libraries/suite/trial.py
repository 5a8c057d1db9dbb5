"""One case for one library, with an application, a user and programs of its own."""

import secrets
import stat
from collections.abc import Iterator
from pathlib import Path
from typing import Any

from cluster import Cluster, clean_environment
from programs import Adapter, Json, Program, Service
from waiting import eventually, expect, require

# Is stored only as a secret, and looked for in everything that a library says.
SECRET = "Zq7xVj3Kw9Yb5Xg2"


class Trial:
    def __init__(self, cluster: Cluster, library: str, case: str, work: Path, ports: Iterator[int]) -> None:
        self.cluster = cluster
        self.library = library
        self.ports = ports
        self.app = f"{library}-{case.replace('_', '-')}"
        self.directory = work / self.app
        self.cache = self.directory / "cache"
        self.access_file = self.directory / "access"
        self.programs: list[Program] = []
        self.installed = work / library / "installed"
        self._tokens: list[str] = []
        self._rollouts: list[str] = []

    def prepare(self) -> None:
        self.directory.mkdir()
        permissions = [f"read {kind} {app}/*" for kind in ("config", "secret") for app in (self.app, "application", "orders")]
        owned = ("key {}/*", "lock {}", "lock {}-*", "key once-per/{}-*", "key services/{}/*")
        permissions += [f"{verb} {what.format(self.app)}" for verb in ("read", "write") for what in owned]
        permissions += [f"write config {prefix}/*" for prefix in (self.app, "limits")]
        self.cluster.call("PUT", f"/v1/access/roles/{self.app}", {"permissions": permissions})
        self.cluster.call("PUT", f"/v1/access/users/{self.app}", {"roles": [self.app]})
        self.first_token_id = self.new_token("1h")

    def new_token(self, ttl: str) -> str:
        """Replaces the token in the access file, and returns its id."""
        created = self.cluster.call("POST", "/v1/access/tokens", {"user": self.app, "ttl": ttl})
        self.use_token(created["token"])
        return str(created["id"])

    def use_token(self, token: str) -> None:
        self._tokens.append(token)
        replacement = self.directory / "access.new"
        replacement.write_text(f"Authorization: Bearer {token}\n")
        replacement.replace(self.access_file)

    def use_unknown_token(self) -> None:
        self.use_token(self._tokens[-1][:-16] + secrets.token_hex(8))

    def _changes(self, values: Json) -> list[Json]:
        """None deletes an entry, and SECRET is sealed."""
        layer = f"{self.app}/prod/"
        changes = []
        for name, value in values.items():
            stored = self.cluster.call("POST", "/v1/config-seals", {"layer": layer, "value": value})["sealed"] if value == SECRET else value
            changes.append({"path": layer + name.replace(".", "/")} | ({"delete": True} if value is None else {"value": stored}))
        return changes

    def set(self, values: Json) -> None:
        self.cluster.call("POST", "/v1/config-releases", {"changes": self._changes(values)})

    def roll_out(self, values: Json, duration: str = "1h") -> str:
        """Gives the values to one instance, and returns the roll-out's address."""
        plan = {"changes": self._changes(values), "stages": [{"instances": 1, "for": duration}]}
        self._rollouts.append(f"/v1/config-rollouts/{self.cluster.call('POST', '/v1/config-rollouts', plan)['id']}")
        return self._rollouts[-1]

    def await_state(self, rollout: str, state: str) -> None:
        eventually("the roll-out's state", state, lambda: self.cluster.call("GET", rollout)["state"])

    def instances(self) -> Any:
        return self.cluster.call("GET", f"/v1/config-instances/{self.app}")["items"]

    def stored_keys(self) -> dict[str, str]:
        return {item["key"]: item["value"] for item in self.cluster.call("GET", f"/v1/kv?prefix={self.app}/")["items"]}

    def cached(self) -> str:
        """The content of the cache, which is a file or a directory of files, and private."""
        try:
            files = {path: path.stat() for path in [self.cache, *self.cache.glob("*")] if path.is_file()}
            for path, status in files.items():
                expect(f"the mode of {path.name}", "0o600", oct(stat.S_IMODE(status.st_mode)))
            return "".join(path.read_text() for path in files)
        except FileNotFoundError:  # A temporary file has just been renamed.
            return self.cached()

    def await_cached(self, text: str) -> None:
        eventually(f"the cache has {text}", True, lambda: text in self.cached())

    def _launch(self, program: str, arguments: list[str], variables: dict[str, str]) -> tuple[list[str], dict[str, str], Path]:
        name = f"{self.app}-{len(self.programs) + 1}"
        usual = {
            "PARLEY_ENDPOINT": ",".join(self.cluster.endpoints),
            "PARLEY_CA_FILE": str(self.cluster.ca_file),
            "PARLEY_ACCESS_FILE": str(self.access_file),
            "PARLEY_CLIENT": f"{name},zone=a",
        }
        return [str(self.installed / program), *arguments], clean_environment() | usual | variables, self.directory / f"{name}.log"

    def adapter(self, **variables: str) -> Adapter:
        adapter = Adapter(*self._launch("adapter", [], variables))
        self.programs.append(adapter)
        return adapter

    def binding(self, **more: object) -> Json:
        """The arguments of `bind`."""
        return {"application": self.app, "profiles": ["prod"], **more}

    def bound(self, values: Json, **variables: str) -> Adapter:
        """Stores the values, and returns an adapter that has bound them with the cache."""
        self.set(values)
        adapter = self.adapter(**variables)
        expect("the first values", values, adapter.call("bind", **self.binding(cache=str(self.cache)))["values"])
        return adapter

    def service(self, cache: Path) -> Service:
        port = next(self.ports)
        service = Service(*self._launch("service", [self.app, "prod", str(port), str(cache)], {}), port)
        self.programs.append(service)
        return service

    def program(self, executable: str, arguments: list[str], **variables: str) -> Program:
        self.programs.append(Program(*self._launch(executable, arguments, variables)))
        return self.programs[-1]

    def check_for_leaks(self) -> None:
        said = {program.name: program.messages() for program in self.programs}
        said["the list of instances"] = str(self.instances())
        said |= {rollout: str(self.cluster.call("GET", rollout)) for rollout in self._rollouts}
        for where, text in said.items():
            require(SECRET[:8] not in text and SECRET[-8:] not in text, f"{where} reveals the secret: {text:.2000}")
            require(not any(token[-16:] in text for token in self._tokens), f"{where} reveals a token")

    def end(self) -> None:
        for program in self.programs:
            program.kill()
