"""The file from which a binding starts during an outage."""

import contextlib
import json
import logging
import os
import tempfile
from pathlib import Path

from ._instance import Version
from ._settings import File

_log = logging.getLogger("parley")


class Cache:
    """A cache that fails only causes a warning, because the program can run without it."""

    def __init__(self, path: File | None, subject: str) -> None:
        self._path = Path(path).absolute() if path else None
        self._subject = subject

    def load(self) -> Version | None:
        if self._path is None:
            return None
        try:
            saved = json.loads(self._path.read_bytes())
            if saved["subject"] == self._subject and isinstance(json.loads(saved["values"]), dict):
                return Version(saved["values"], empty=saved["empty"], ranks=dict(saved.get("ranks", {})))
            _log.warning("ignoring the cache %s, which belongs to another binding", self._path)
        except FileNotFoundError:
            pass
        except (OSError, ValueError, LookupError, TypeError) as error:
            _log.warning("ignoring the cache %s, which is unreadable (%s)", self._path, type(error).__name__)
        return None

    def save(self, version: Version | None) -> None:
        """None deletes the file."""
        if self._path is None:
            return
        try:
            if version is None:
                self._path.unlink(missing_ok=True)
            else:
                content = {"empty": version.empty, "values": version.text, "ranks": version.ranks}
                self._replace(self._path, {"subject": self._subject, **content})
        except OSError as error:
            _log.warning("cannot update the cache %s: %s", self._path, error)

    @staticmethod
    def _replace(path: Path, content: object) -> None:
        path.parent.mkdir(0o700, parents=True, exist_ok=True)
        # mkstemp creates the file with mode 0600, under a name that other workers do not use.
        descriptor, temporary = tempfile.mkstemp(dir=path.parent, prefix=f".{path.name}.")
        try:
            with open(descriptor, "w", encoding="ascii") as file:
                json.dump(content, file)
                file.flush()
                os.fsync(descriptor)
            os.replace(temporary, path)
        finally:
            with contextlib.suppress(FileNotFoundError):
                os.unlink(temporary)
