"""The programs that use a library: its adapter, its service and the example from its guide."""

import http.client
import json
import os
import signal
import subprocess
import threading
import time
from contextlib import suppress
from pathlib import Path
from queue import Empty, Queue
from typing import Any

from waiting import LIMIT_SECONDS, eventually, expect, require

Json = dict[str, Any]


class Program:
    def __init__(self, command: list[str], environment: dict[str, str], log: Path) -> None:
        self.name = log.stem
        self.lines: list[str] = []
        self._log = log
        with log.open("w") as errors:
            self._process = subprocess.Popen(
                command,
                cwd=log.parent,
                env=environment,
                stdin=subprocess.PIPE,
                stdout=subprocess.PIPE,
                stderr=errors,
                encoding="utf-8",
                start_new_session=True,
            )
        threading.Thread(target=self._read, daemon=True).start()

    def _read(self) -> None:
        if self._process.stdout:
            with self._process.stdout as output:
                for line in output:
                    self.received(line.rstrip("\n"))
        self.ended()

    def received(self, line: str) -> None:
        self.lines.append(line)

    def ended(self) -> None:
        """Called after the last line of output."""

    def log(self) -> str:
        return self._log.read_text(errors="replace")

    def messages(self) -> str:
        """Everything that the program has said for people, which must reveal no secret."""
        return "\n".join([self.log(), *self.lines])

    def tell(self, what: str | signal.Signals) -> None:
        """Sends a line of input, or a signal."""
        if isinstance(what, str):
            print(what, file=self._process.stdin, flush=True)
        else:
            self._process.send_signal(what)

    def end(self, cause: str | signal.Signals) -> int:
        self.tell(cause)
        return self._process.wait(LIMIT_SECONDS)

    def exit_status(self) -> int | None:
        return self._process.poll()

    def kill(self) -> None:
        if self._process.poll() is None:
            os.killpg(self._process.pid, signal.SIGKILL)
            self._process.wait()
        # A whole run starts so many programs that their pipes would exceed the usual limit of open files.
        if self._process.stdin:
            with suppress(BrokenPipeError):
                self._process.stdin.close()


class Adapter(Program):
    """Speaks the protocol in README.md."""

    def __init__(self, command: list[str], environment: dict[str, str], log: Path) -> None:
        self._replies: Queue[Json] = Queue()
        self._events: list[Json] = []
        self._last_id = 0
        super().__init__(command, environment, log)

    def received(self, line: str) -> None:
        message = json.loads(line)
        if "event" in message:
            self._events.append(message | {"at": time.monotonic()})
        else:
            self.lines.append(message.get("error") or "")
            self._replies.put(message)

    def ended(self) -> None:
        self._replies.put({"id": "none, because the adapter has exited"})

    def send(self, op: str, **arguments: object) -> None:
        self._last_id += 1
        with suppress(BrokenPipeError):
            print(json.dumps({"id": self._last_id, "op": op, **arguments}), file=self._process.stdin, flush=True)

    def reply(self) -> Json:
        try:
            reply = self._replies.get(timeout=LIMIT_SECONDS)
        except Empty:
            raise AssertionError(f"{self.name} did not reply within {LIMIT_SECONDS:.0f} s") from None
        expect("the reply's id", self._last_id, reply["id"])
        return reply

    def call(self, op: str, **arguments: object) -> Json:
        self.send(op, **arguments)
        reply = self.reply()
        require(reply["ok"], f"{op} {arguments} failed: {reply.get('error')}")
        return reply

    def fails(self, op: str, **arguments: object) -> Json:
        self.send(op, **arguments)
        reply = self.reply()
        require(not reply["ok"] and reply.get("error"), f"{op} {arguments} should have failed with a message, but gave {reply}")
        return reply

    def events(self, kind: str) -> list[Json]:
        return [event for event in self._events if event["event"] == kind]

    def values(self) -> Any:
        return self.call("current")["values"]

    def await_values(self, values: Json) -> None:
        eventually("the values of the last callback", [values], lambda: [event["values"] for event in self.events("config")[-1:]])
        eventually("the current values", values, self.values)

    def stop(self) -> None:
        if self._process.stdin:
            self._process.stdin.close()
        eventually("the exit code at the end of the input", 0, self._process.poll)


class Service(Program):
    def __init__(self, command: list[str], environment: dict[str, str], log: Path, port: int) -> None:
        self._port = port
        super().__init__(command, environment, log)

    def pool(self) -> object:
        """Returns None if the service does not answer."""
        require(self._process.poll() is None, f"{self.name} has exited with {self._process.returncode}")
        connection = http.client.HTTPConnection("127.0.0.1", self._port, timeout=5)
        try:
            connection.request("GET", "/")
            return json.load(connection.getresponse())["pool"]
        except (OSError, http.client.HTTPException):
            return None
        finally:
            connection.close()

    def stop(self) -> None:
        self._process.terminate()
        eventually("the service has stopped", True, lambda: self._process.poll() is not None)
