#!/usr/bin/python3
"""etcdctl.py ENDPOINT: the commands of etcdctl for daily use, and what they print. What each cluster has of its own is left out."""
import json
import os
import re
import subprocess
import sys
import time

os.environ.update(ETCDCTL_API="3", ETCDCTL_ENDPOINTS=sys.argv[1])


def plain(text):
    text = re.sub(r'"(cluster_id|member_id|revision|raft_term|\w+_revision)" ?: ?\d+', r'"\1":N', text)
    text = re.sub(r'^{"level":"warn".*\n', "", text, flags=re.MULTILINE)  # of the client's own repetitions
    text = re.sub(r"(?<=ruler/)[0-9a-f]+|\b[0-9a-f]{14,16}\b", "ID", text)
    text = re.sub(r"127\.0\.0\.1:\d+", "ENDPOINT", text)
    return re.sub(r"[\d.]+[mµ]?s\b|remaining\(\d+s\)", "TIME", text)


def etcdctl(*arguments, given=None):
    """Runs a command, and shows it with its output and exit code."""
    done = subprocess.run(["etcdctl", *arguments], input=given, text=True, capture_output=True, timeout=20, check=False)
    print(plain(f"$ etcdctl {' '.join(arguments)}\n{done.stdout}{done.stderr}"), end="")
    if done.returncode:
        print("exit code", done.returncode)
    return done.stdout


class Lasting:
    """A command that goes on until it is stopped."""

    def __init__(self, *arguments):
        print(plain("$ etcdctl " + " ".join(argument for argument in arguments if not argument.startswith("--rev="))))
        self.process = subprocess.Popen(["etcdctl", *arguments], stdout=subprocess.PIPE, text=True)

    def show(self, lines):
        for _ in range(lines):
            print(plain(self.process.stdout.readline()), end="")

    def stop(self):
        self.process.terminate()
        self.process.wait()


etcdctl("put", "color", "blue")
etcdctl("put", "color", "green", "--prev-kv")
etcdctl("put", "colors/1", "red")
etcdctl("put", "colors/2", "yellow")
etcdctl("get", "color")
etcdctl("get", "colors/", "--prefix", "--order", "DESCEND", "--sort-by", "KEY")
etcdctl("get", "color", "--print-value-only")
etcdctl("get", "color", "--rev", "999999999")
etcdctl("del", "colors/1", "--prev-kv")
etcdctl("txn", given='value("color") = "green"\ncreate("colors/1") = "0"\n\nput color black\nget color\n\nget colors/2\n\n')
etcdctl("txn", given='value("color") = "green"\n\nput color white\n\nget color\ndel colors/2\n\n')

revision = json.loads(etcdctl("put", "size", "1", "-w", "json"))["header"]["revision"]
watch = Lasting("watch", "size", "--prev-kv", f"--rev={revision}")
watch.show(3)
etcdctl("put", "size", "2")
etcdctl("del", "size")
watch.show(9)
watch.stop()

lease = etcdctl("lease", "grant", "600").split()[1]
etcdctl("put", "tied", "here", "--lease", lease)
etcdctl("lease", "keep-alive", "--once", lease)
etcdctl("lease", "timetolive", lease, "--keys")
etcdctl("lease", "revoke", lease)
etcdctl("lease", "revoke", lease)
etcdctl("get", "tied")

etcdctl("lock", "door", "echo", "inside")
first = Lasting("elect", "ruler", "first")
first.show(2)
listener = Lasting("elect", "--listen", "ruler")
listener.show(2)
second = Lasting("elect", "ruler", "second")
first.stop()
second.show(2)
listener.show(2)
listener.stop()
second.stop()


def await_copy(key, value):
    """Waits until the mirror has it."""
    for _ in range(200):
        found = subprocess.run(["etcdctl", "get", key, "--print-value-only"], stdout=subprocess.PIPE, text=True, check=False)
        if found.stdout.strip() == value:
            return
        time.sleep(0.1)


# From one prefix to another, so that the server is read, watched and written to as both ends of a mirror are.
etcdctl("put", "colors/3", "pink")
mirror = Lasting("make-mirror", "--prefix", "colors/", "--dest-prefix", "mirrored/", sys.argv[1])
await_copy("mirrored/3", "pink")
etcdctl("put", "colors/4", "grey")
etcdctl("del", "colors/3")
await_copy("mirrored/4", "grey")
await_copy("mirrored/3", "")
etcdctl("get", "mirrored/", "--prefix")
mirror.stop()

etcdctl("endpoint", "health")


def fields(*arguments):
    """The names of what a cluster says about itself."""
    answer = json.loads(subprocess.run(["etcdctl", *arguments, "-w", "json"], stdout=subprocess.PIPE, check=True).stdout)
    print(" ".join(arguments), "has", sorted(answer["members"][0] if "members" in answer else answer[0]["Status"]))


fields("member", "list")
fields("endpoint", "status")
