"""Runs the trial. The script "try" describes the options."""

import argparse
import asyncio
import os
import resource
import shutil
import signal
import subprocess
import sys
from pathlib import Path

from limits import Limit, table
from nodes import Nodes
from sharing import Sharing
from team import Receiver
from upgrade import Upgrade

TEAMS = 50
# These limits take longer to fill than all others together, and their items stay on the disk.
ONLY_IF_NAMED = {"users", "tokens"}


async def run(nodes: Nodes, limits: dict[str, Limit], release: str | None) -> None:
    program = [os.path.abspath(os.environ.get("PARLEY", "parley"))]
    receiver = Receiver()
    await asyncio.start_server(receiver.serve, "127.0.0.1", nodes.receiver_port)
    if release:
        jar = subprocess.check_output([".ci/build-release", release], text=True).strip()
        jdk = subprocess.check_output(["./parley", "--print-build-jdk"], text=True).strip()
        options = ["-XX:+UseSerialGC", "-XX:+ExitOnOutOfMemoryError", *os.environ.get("PARLEY_JAVA_OPTIONS", "").split(), "-Xmx512m"]
        await Upgrade(nodes, [f"{jdk}/bin/java", *options, "-jar", jar], program, limits).run()
    else:
        await Sharing(nodes, program, limits, receiver).run(TEAMS)


def main() -> None:
    parser = argparse.ArgumentParser()
    parser.add_argument("--port", type=int, default=24811)
    parser.add_argument("--upgrade-from")
    parser.add_argument("limits", nargs="*")
    options = parser.parse_args()
    limits = table(options.port)
    if not set(options.limits) <= set(limits):
        parser.error(f"the limits are {', '.join(limits)}")
    chosen = options.limits or set(limits) - ONLY_IF_NAMED
    signal.signal(signal.SIGTERM, lambda *_: sys.exit(143))
    _, open_files_max = resource.getrlimit(resource.RLIMIT_NOFILE)
    resource.setrlimit(resource.RLIMIT_NOFILE, (open_files_max, open_files_max))
    directory = Path("target/teams", str(options.port)).absolute()
    shutil.rmtree(directory, ignore_errors=True)
    directory.mkdir(parents=True)
    nodes = Nodes(directory, options.port)
    try:
        asyncio.run(run(nodes, {name: limit for name, limit in limits.items() if name in chosen}, options.upgrade_from))
    finally:
        nodes.kill()
        for data in directory.glob("n?"):
            shutil.rmtree(data)
    print("passed")


if __name__ == "__main__":
    main()
