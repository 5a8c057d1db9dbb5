"""restarts.py CLIENTS ROUNDS: runs the trial with the clients that ./try has built. The logs stay in CLIENTS/run."""

import itertools
import os
import re
import secrets
import shutil
import signal
import subprocess
import sys
import threading
import time
import urllib.request
from collections import Counter
from collections.abc import Callable
from pathlib import Path

from cluster import NODES, clean_environment
from programs import Adapter, Program
from waiting import eventually, expect, require

ROOT = Path.cwd()
CLIENTS = Path(sys.argv[1])
WORK = CLIENTS / "run"
PORT = int(os.environ.get("PORT", "9700"))
JAVA = ["java", "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-Xmx128m", "-cp"]
ETCD_CLIENTS = {"etcd": [f"{CLIENTS}/etcd"], "jetcd": [*JAVA, f"{CLIENTS}/classes:{CLIENTS}/jetcd/*", "JetcdTraffic"]}
LIBRARIES = {
    "python": [sys.executable, "-B", f"{ROOT}/.ci/trials/libraries/python/adapter.py"],
    "node": ["node", f"{CLIENTS}/adapter.mjs"],
    "go": [f"{CLIENTS}/go"],
    "java": [*JAVA, f"{CLIENTS}/classes:{ROOT}/http/target/parley.jar", "ConformanceAdapter"],
}

programs: dict[str, Program] = {}
# For each client, "ok" or the failure of each step.
results: dict[str, list[str]] = {}


def start_node(node: int) -> None:
    peers = (f"{each}=127.0.0.1:{PORT + 10 + each}:{PORT + 20 + each}:{PORT + 30 + each}/{PORT + each}" for each in NODES)
    settings = {
        "id": f"n{node}",
        "port": PORT + node,
        "data": f"n{node}",
        "secret-file": "secret",
        "http.stop-delay": "3s",
        "zookeeper.embedded.server-id": node,
        "zookeeper.embedded.peers": ",".join(peers),
    }
    command = [str(ROOT / os.environ.get("PARLEY", "parley")), "node", *(f"--{name}={value}" for name, value in settings.items())]
    programs[f"n{node}"] = Program(command, clean_environment(), WORK / f"n{node}.log")


def await_ready(port: int) -> None:
    def is_ready() -> bool:
        try:
            with urllib.request.urlopen(f"http://127.0.0.1:{port}/readyz", timeout=5):
                return True
        except OSError:
            return False

    eventually(f"the readiness of port {port}", True, is_ready)


def start_proxy() -> None:
    """Uses the manual's configuration, without TLS."""
    text = (ROOT / "docs/operating/proxies.md").read_text().split("```haproxy\n")[1].split("```")[0]
    text = re.sub(r"bind .*", f"bind 127.0.0.1:{PORT}", text)
    text = re.sub(r"ssl ca-file \S+ verifyhost \S+", "", text).replace("alpn h2", "proto h2")
    text = re.sub(r"10\.0\.0\.(\d):7070", lambda address: f"127.0.0.1:{PORT + int(address[1])}", text)
    (WORK / "haproxy.conf").write_text(text)
    programs["haproxy"] = Program(["/usr/sbin/haproxy", "-db", "-n", "200", "-f", "haproxy.conf"], {}, WORK / "haproxy.log")
    await_ready(PORT)


def repeat(client: str, step: Callable[[str], None]) -> None:
    def run() -> None:
        for number in itertools.count():
            try:
                step(str(number))
                results[client].append("ok")
            except AssertionError as failure:
                results[client].append(str(failure))
            time.sleep(0.2)

    results[client] = []
    threading.Thread(target=run, daemon=True).start()


def use_curl(value: str) -> None:
    options = ["-sS", "--fail-with-body", "-m10", f"http://127.0.0.1:{PORT}/v1/kv/curl"]
    command = ["curl", "--fail-early", "-XPUT", "-d", value, *options, "--next", *options]
    done = subprocess.run(command, capture_output=True, text=True, check=False)
    require(done.returncode == 0 and done.stdout.endswith(value), done.stderr + done.stdout)


def use_library(adapter: Adapter) -> None:
    name, key = adapter.name, f"{adapter.name}/key"

    def step(value: str) -> None:
        # The write is fenced, so it fails if the lock was lost.
        adapter.call("put", key=key, value=value, lock=name)
        expect("the value", value, adapter.call("get", key=key)["value"])
        if value.endswith("0"):
            adapter.call("set-cluster-wide", changes={f"{name}/prod/step": int(value)})
            written = [str(number) for number in range(int(value) + 1)]
            eventually("the watch's events", written, lambda: [event["value"] for event in adapter.events("key")], 10)

    adapter.call("watch", prefix=key)
    adapter.call("lock", name=name, ttl=10, wait=0)
    repeat(name, step)


def start_clients() -> None:
    endpoints = ",".join(f"http://127.0.0.1:{PORT + node}" for node in NODES)
    environment = clean_environment() | {"PARLEY_ENDPOINT": endpoints, "PYTHONPATH": f"{ROOT}/http/client-python/src"}
    for name, command in ETCD_CLIENTS.items():
        programs[name] = Program(command, environment, WORK / f"{name}.log")
        results[name] = programs[name].lines
    for name, command in LIBRARIES.items():
        programs[name] = adapter = Adapter(command, environment, WORK / f"{name}.log")
        use_library(adapter)
    repeat("curl", use_curl)


def await_progress() -> None:
    """A client that hangs or has exited reports no failure."""
    before = {client: len(steps) for client, steps in results.items()}
    eventually("the clients without progress", [], lambda: [client for client in results if len(results[client]) == before[client]])


def failures(client: str) -> list[str]:
    return [result for result in results[client] if result != "ok"]


def restart(node: int) -> str:
    began = time.monotonic()
    expect("the node's exit code", 0, programs[f"n{node}"].end(signal.SIGTERM))
    stopped = time.monotonic()
    start_node(node)
    await_ready(PORT + node)
    return f"n{node} stopped in {stopped - began:.1f} s and started in {time.monotonic() - stopped:.1f} s"


def report() -> int:
    failed = 0
    for client, steps in results.items():
        found = failures(client)
        failed += bool(found)
        for failure, count in Counter(found).most_common(5):
            print(f"  {count} times: {failure:.300}")
        print(f"{client}: {len(found)} of {len(steps)} steps failed")
    return failed


def main() -> None:
    signal.signal(signal.SIGTERM, lambda *_: sys.exit(143))
    shutil.rmtree(WORK, ignore_errors=True)
    WORK.mkdir()
    (WORK / "secret").touch(0o600)
    (WORK / "secret").write_text(secrets.token_hex(24))
    try:
        for node in NODES:
            start_node(node)
        for node in NODES:
            await_ready(PORT + node)
        start_proxy()
        start_clients()
        await_progress()
        for number, node in itertools.product(range(int(sys.argv[2])), NODES):
            print(f"round {number + 1}: {restart(node)}; {sum(len(failures(client)) for client in results)} failures so far")
            await_progress()
    finally:
        signal.signal(signal.SIGTERM, signal.SIG_IGN)
        failed = report()
        for program in programs.values():
            program.kill()
    print(f"{len(results) - failed} passed, {failed} failed")
    sys.exit(bool(failed))


if __name__ == "__main__":
    main()
