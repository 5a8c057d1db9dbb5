"""Where the nodes are, and how the client proves who it is."""

import codecs
import os
import re
import socket
import ssl
from collections.abc import Mapping, Sequence
from pathlib import Path
from urllib.parse import SplitResult, urlsplit

from ._errors import AccessError

File = str | os.PathLike[str]

_NAME = r"[A-Za-z0-9][A-Za-z0-9._-]{0,127}"
_LABEL = rf"([A-Za-z0-9][A-Za-z0-9.-]{{0,252}}/)?{_NAME}={_NAME}"
_TOKEN = r"Authorization: Bearer +([!-~]+)|(e[wy][\w-]*\.[\w-]*\.[\w-]*)"


def check_name(what: str, name: str) -> str:
    if not re.fullmatch(_NAME, name):
        raise ValueError(f"{what} must be 1 to 128 letters, digits, dots, dashes or underscores, not {name!r}")
    return name


def parse_endpoints(given: str | Sequence[str] | None, default_scheme: str) -> list[SplitResult]:
    given = given or os.environ.get("PARLEY_ENDPOINT", "").strip() or "127.0.0.1:7070"
    nodes: list[SplitResult] = []
    for text in given.split(",") if isinstance(given, str) else given:
        url = text.strip().rstrip("/")
        try:
            node = urlsplit(url if "://" in url else f"{default_scheme}://{url}")
            valid = node.scheme in ("http", "https") and (node.hostname or "").encode("idna") and node.port != 0
        except ValueError:
            valid = False
        # The message leaves out the text, which may contain a password.
        if not valid or re.search(r"[^!-~]|[@?#]", url):
            raise ValueError(f"endpoint {len(nodes) + 1} must be a URL such as https://n1:7070, without credentials")
        nodes.append(node)
    return nodes


def identify(name: str | None, labels: Mapping[str, str] | None) -> str:
    """Returns the value of the header Parley-Client."""
    default, *inherited = (part.strip() for part in os.environ.get("PARLEY_CLIENT", "").split(","))
    host = socket.gethostname()
    name = name or default or (host if re.fullmatch(_NAME, host) else "client")
    pairs = inherited if labels is None else [f"{label}={value}" for label, value in labels.items()]
    for pair in pairs:
        if not re.fullmatch(_LABEL, pair):
            raise ValueError(f"a label must have the form zone=a, not {pair!r}")
    return ",".join([check_name("the client's name", name), *pairs])


def _file(given: File | None, variable: str) -> Path | None:
    name = given or os.environ.get(variable)
    # A daemon may change its working directory later.
    return Path(name).absolute() if name else None


def _first_line(file: Path) -> str:
    """Reads UTF-8, or UTF-16 with a byte order mark, as the nodes do."""
    with file.open("rb") as stream:
        content = stream.read(64 << 10)
    try:
        text = content.decode("utf-16" if content[:2] in (codecs.BOM_UTF16_LE, codecs.BOM_UTF16_BE) else "utf-8-sig")
    except UnicodeDecodeError:
        raise AccessError(f"{file} is neither UTF-8 nor UTF-16 with a byte order mark; save it as UTF-8") from None
    if "\0" in text:
        raise AccessError(f"{file} contains a NUL character; save it as UTF-8")
    return text.partition("\n")[0].rstrip("\r")


class Credentials:
    """The token and the certificates. Their files may be replaced at any time."""

    def __init__(self, access_file: File | None, ca_file: File | None) -> None:
        self._access = _file(access_file, "PARLEY_ACCESS_FILE")
        self._ca = _file(ca_file, "PARLEY_CA_FILE")
        self._certificate = _file(None, "PARLEY_CERTIFICATE_FILE")
        self._key = _file(None, "PARLEY_CERTIFICATE_KEY_FILE")
        self._password = _file(None, "PARLEY_CERTIFICATE_PASSWORD_FILE")
        self._tls: tuple[object, ssl.SSLContext] | None = None

    def default_scheme(self) -> str:
        return "https" if self._ca or self._certificate else "http"

    def headers(self) -> dict[str, str]:
        if self._access is None:
            return {}
        try:
            line = _first_line(self._access).strip()
        except AccessError:
            raise
        except OSError as error:
            # The message leaves out the name, because it may be the token itself, pasted into the wrong variable.
            raise AccessError(f"cannot read the access file (PARLEY_ACCESS_FILE): {error.strerror}") from None
        match = re.fullmatch(_TOKEN, line, re.ASCII)
        if not match:
            raise AccessError(f"{self._access} must contain one line: 'Authorization: Bearer <token>', or a JWT")
        return {"Authorization": f"Bearer {match[1] or match[2]}"}

    def tls(self) -> ssl.SSLContext:
        files = [file for file in (self._ca, self._certificate, self._key, self._password) if file]
        try:
            # A forked process builds a context of its own.
            stamp = os.getpid(), [(stat.st_ino, stat.st_mtime_ns, stat.st_size) for stat in map(os.stat, files)]
            if self._tls is None or self._tls[0] != stamp:
                self._tls = stamp, self._load_tls()
        except OSError as error:
            raise AccessError(f"cannot load the certificates in {', '.join(map(str, files))}: {error}") from None
        return self._tls[1]

    def _load_tls(self) -> ssl.SSLContext:
        context = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
        if self._ca:
            context.load_verify_locations(self._ca)
            # The file may name an intermediate authority without its root.
            context.verify_flags |= ssl.VERIFY_X509_PARTIAL_CHAIN
        else:
            context.load_default_certs()
        if self._certificate:
            # Without any password, OpenSSL would prompt at the terminal.
            password = _first_line(self._password) if self._password else ""
            context.load_cert_chain(self._certificate, self._key, password)
        return context
