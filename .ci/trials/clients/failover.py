#!/usr/bin/python3
"""Two members of Patroni keep their state in Parley instead of etcd, while a client writes numbered rows to PostgreSQL.

failover.py NODES FOLDER: NODES is what 'parley cluster' printed, FOLDER an empty folder for all data. Ends with an error when the failover
takes too long, when an acknowledged row is lost or doubled, or when PostgreSQL changes its leader because a node of Parley was killed.
With LOGIN_PASSWORD, Patroni signs in, and the primary must first stay in place for longer than two lifetimes of a login.
"""
import json
import os
import pathlib
import re
import signal
import socket
import subprocess
import sys
import threading
import time
import urllib.request

import psutil
import psycopg2

TTL_SECONDS = 20  # the least that Patroni takes
LOOP_SECONDS = 2
# When the lease has ended, the replica finds out whether it may lead, and PostgreSQL promotes itself.
PROMOTION_SECONDS = 10
SIGNED_IN_SECONDS = 12 * 60
PASSWORD = os.environ.get("LOGIN_PASSWORD")
# Without use_proxies, Patroni 3.0 asks for the members before it signs in, which today's etcd refuses too.
CREDENTIALS = {"username": "patroni", "password": PASSWORD, "use_proxies": True} if PASSWORD else {}

nodes = {url.rpartition(":")[2]: int(pid) for pid, url in re.findall(r"pid=(\d+) url=(\S+)", pathlib.Path(sys.argv[1]).read_text())}
folder = pathlib.Path(sys.argv[2]).resolve()
# PostgreSQL refuses to run as root.
user = {"user": "postgres", "group": "postgres", "extra_groups": []} if os.geteuid() == 0 else {}


def free_port():
    with socket.socket() as probe:
        probe.bind(("127.0.0.1", 0))
        return probe.getsockname()[1]


def wait_for(what, seconds, condition):
    """Returns what the condition returns as soon as that is something."""
    began = time.monotonic()
    while time.monotonic() < began + seconds:
        result = condition()
        if result:
            print(f"{what}: after {time.monotonic() - began:.1f} s", flush=True)
            return result
        time.sleep(0.2)
    sys.exit(f"{what}: not within {seconds} s; {members()}")


class Member:
    """Patroni, and the PostgreSQL server that it runs."""

    def __init__(self, name):
        self.name = name
        self.port = free_port()
        self.data = folder / name
        self.config = folder / f"{name}.json"
        address = f"127.0.0.1:{self.port}"
        self.rest = f"127.0.0.1:{free_port()}"
        login = {"username": "postgres", "password": "postgres"}
        self.config.write_text(json.dumps({
            "scope": "rows",
            "name": name,
            "restapi": {"listen": self.rest, "connect_address": self.rest},
            "etcd3": CREDENTIALS | {"hosts": [f"127.0.0.1:{port}" for port in nodes]},
            "bootstrap": {
                "dcs": {
                    "ttl": TTL_SECONDS,
                    "loop_wait": LOOP_SECONDS,
                    "retry_timeout": 5,
                    "synchronous_mode": True,
                    "postgresql": {"use_pg_rewind": True, "parameters": {"fsync": "off", "shared_buffers": "16MB"}},
                },
                "initdb": ["data-checksums", {"encoding": "UTF8"}, {"locale": "C"}],
            },
            "postgresql": {
                "listen": address,
                "connect_address": address,
                "data_dir": str(self.data),
                "bin_dir": "/usr/lib/postgresql/15/bin",
                "pgpass": str(folder / f"{name}.pgpass"),
                "parameters": {"unix_socket_directories": str(folder)},
                "pg_hba": ["local all all trust", "host all all 127.0.0.1/32 trust", "host replication all 127.0.0.1/32 trust"],
                "authentication": {"superuser": login, "replication": login},
            },
        }))

    def start(self):
        with open(folder / f"{self.name}.log", "ab") as log:
            self.patroni = subprocess.Popen(["patroni", self.config], stdout=log, stderr=log, cwd=folder, **user)

    def kill(self):
        """As if the machine lost its power: nothing can say goodbye."""
        self.patroni.kill()
        self.patroni.wait()
        try:
            server = psutil.Process(int((self.data / "postmaster.pid").read_text().split()[0]))
            server.suspend()
            for process in [*server.children(recursive=True), server]:
                process.kill()
        except (FileNotFoundError, psutil.NoSuchProcess):
            pass  # it does not run

    def node(self):
        """The port of the Parley node that Patroni talks to."""
        for connection in psutil.Process(self.patroni.pid).connections():
            if connection.raddr and str(connection.raddr.port) in nodes and connection.status == psutil.CONN_ESTABLISHED:
                return str(connection.raddr.port)
        return None


def patronictl(*arguments):
    command = ["patronictl", "-c", both[0].config, *arguments]
    return subprocess.run(command, capture_output=True, text=True, timeout=60, check=False)


def members():
    """Names by role, of the members whose PostgreSQL runs. To ask Patroni itself takes far less processor time than patronictl."""
    for member in both:
        try:
            with urllib.request.urlopen(f"http://{member.rest}/cluster", timeout=5) as answer:
                rows = json.load(answer)["members"]
                return {row["role"]: row["name"] for row in rows if row["state"] in ("running", "streaming")}
        except (OSError, KeyError, ValueError):
            pass  # it does not run, or has no cluster yet
    return {}


def are(leader, replica):
    return lambda: members() == {"leader": leader, "sync_standby": replica}


class Writer(threading.Thread):
    """Writes rows with rising numbers through whichever server is the primary. After a failure it goes on with the next number."""

    def __init__(self):
        super().__init__(daemon=True)
        self.acknowledged = []
        self.number = 0
        self.failures = 0
        self.stopped = False

    @staticmethod
    def connect():
        return psycopg2.connect(
            host="127.0.0.1,127.0.0.1", port=",".join(str(member.port) for member in both), user="postgres", dbname="postgres",
            target_session_attrs="read-write", connect_timeout=2)

    def run(self):
        while not self.stopped:
            try:
                connection = self.connect()
                connection.autocommit = True
                cursor = connection.cursor()
                while not self.stopped:
                    self.number += 1
                    cursor.execute("INSERT INTO written VALUES (%s)", (self.number,))
                    self.acknowledged.append(self.number)
                    time.sleep(0.01)
            except psycopg2.Error:
                self.failures += 1
                time.sleep(0.1)

    def goes_on(self):
        before = len(self.acknowledged)
        return lambda: len(self.acknowledged) > before + 10


def stored():
    connection = Writer.connect()
    with connection, connection.cursor() as cursor:
        cursor.execute("SELECT number FROM written ORDER BY number")
        return [number for number, in cursor.fetchall()]


def expect_no_failover(writer: Writer, seconds: int, failures_before: int, situation: str) -> None:
    time.sleep(seconds)
    wait_for("rows are written", 10, writer.goes_on())
    if writer.failures != failures_before or not are("pg1", "pg2")():
        sys.exit(f"{writer.failures - failures_before} failures {situation}; {members()}")
    print(f"the primary stayed for {seconds} s {situation}", flush=True)


def run():
    first, second = both
    first.start()
    wait_for("the first member leads", 40, lambda: "leader" in members())
    second.start()
    wait_for("the second one follows", 40, are("pg1", "pg2"))
    print(patronictl("list").stdout)
    with Writer.connect() as connection, connection.cursor() as cursor:
        cursor.execute("CREATE TABLE written (number int)")
    writer = Writer()
    writer.start()
    wait_for("rows are written", 10, writer.goes_on())

    first.kill()
    after = writer.goes_on()
    wait_for("PostgreSQL of the leader killed, the other takes writes", TTL_SECONDS + PROMOTION_SECONDS, after)
    first.start()
    wait_for("the killed one follows", 40, are("pg2", "pg1"))

    switched = patronictl("switchover", "--force", "--master", "pg2", "--candidate", "pg1")
    print(switched.stdout, switched.stderr)
    wait_for("switched back", 40, are("pg1", "pg2"))
    wait_for("rows are written", 10, writer.goes_on())

    failed = writer.failures
    if CREDENTIALS:
        expect_no_failover(writer, SIGNED_IN_SECONDS, failed, "while Patroni was signed in")

    leader_node = first.node()
    os.kill(nodes[leader_node], signal.SIGKILL)
    print(f"killed the node at port {leader_node}, which the leader's Patroni talked to")
    # A lease that nobody keeps alive has ended by then.
    expect_no_failover(writer, TTL_SECONDS + LOOP_SECONDS, failed, "after a node of Parley was killed")

    writer.stopped = True
    writer.join(10)
    rows = stored()
    lost = set(writer.acknowledged) - set(rows)
    if lost or len(set(rows)) != len(rows):
        sys.exit(f"of {len(writer.acknowledged)} acknowledged rows are lost: {sorted(lost)}; {len(rows) - len(set(rows))} are doubled")
    print(f"{len(writer.acknowledged)} acknowledged rows, none lost or doubled; the client met {writer.failures} failures")


signal.signal(signal.SIGTERM, lambda *_: sys.exit("ended from outside"))
both = Member("pg1"), Member("pg2")
try:
    run()
finally:
    for member in both:
        if hasattr(member, "patroni"):
            member.kill()
