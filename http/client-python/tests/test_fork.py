"""Each program runs in a process of its own, because a fork would copy the test's node."""

import os
import subprocess
import sys
import textwrap
import time
from pathlib import Path

import pytest
from fake_node import LockService, eventually

import parley


def start(node, program, before=""):
    environment = os.environ | {"PARLEY_ENDPOINT": node.url, "PYTHONPATH": str(Path(parley.__file__).parents[1])}
    prelude = f"import os, signal, sys, threading, time\n{before}\nimport parley\n"
    prelude += "signal.alarm(20)\nclient = parley.Client()\n"
    command = [sys.executable, "-u", "-c", prelude + textwrap.dedent(program)]
    return subprocess.Popen(command, env=environment, stdout=subprocess.PIPE, text=True)


def test_a_child_follows_with_its_own_session_and_leaves_at_its_exit(node):
    program = """
        changed = threading.Event()
        binding = client.bind("orders", on_change=lambda values: values["db.pool"] == 30 and changed.set())
        # Another thread may hold the binding's locks at the moment of a fork.
        with binding._cache_lock:
            child = os.fork()
            if not child:
                signal.alarm(20)
                print(changed.wait(10))
                sys.exit()
        os.waitpid(child, 0)
        print(changed.wait(10))
        """

    def sessions(verdict):
        return {headers["Parley-Session"] for headers in node.said(verdict)}

    with start(node, program) as process:
        eventually(lambda: len(sessions("healthy")) == 2)
        node.publish({"db.pool": 30})
        assert process.stdout.read().split() == ["True", "True"]
    assert len(sessions("leaving")) == 2


@pytest.mark.parametrize(
    "before", ["", "import logging, random; os.register_at_fork = lambda **_: None"], ids=["hooks", "no hooks"]
)
def test_only_a_child_that_reads_is_a_canary(node, before):
    program = """
        binding = client.bind("orders")
        for reads in (False, True):
            if not (child := os.fork()):
                signal.alarm(20)
                print(reads and binding.value["db.pool"])
                os._exit(0)
            os.waitpid(child, 0)
        """
    node.publish({"db.pool": 30}, stable=False)
    with start(node, program, before) as process:
        assert process.stdout.read().split() == ["False", "30"]
    assert len({request.headers["Parley-Session"] for request in node.requests}) == 2
    child, parent = node.said("leaving")
    assert (child["Parley-Parent"], child["Parley-Ending"]) == (parent["Parley-Session"], "orderly")


def test_a_child_inherits_neither_a_lock_nor_a_connection(node):
    program = """
        with client.lock("printer", ttl=60) as lock:
            if child := os.fork():
                os.waitpid(child, 0)
            else:
                client.keys.put("child", "1")
            try:
                print(lock.held, lock.lost.is_set(), client.keys.put("fenced", "1", lock=lock))
            except parley.ConflictError:
                print(lock.held, lock.lost.is_set(), "refused")
        """
    node.respond = LockService()
    with start(node, program) as process:
        assert process.stdout.read().splitlines() == ["False True refused", "True False 1"]
    assert [request.method for request in node.requests] == ["POST", "PUT", "PUT", "DELETE"]
    assert [request.path for request in node.requests if request.port != node.requests[0].port] == ["/v1/kv/child"]


def test_a_process_that_a_callback_forks_does_not_follow(node):
    program = """
        done, parent = threading.Event(), os.getpid()
        def on_change(values):
            if values["db.pool"] == 30 and os.getpid() == parent:
                if not (child := os.fork()):
                    time.sleep(0.5)
                    os._exit(0)
                os.waitpid(child, 0)
                done.set()
        client.bind("orders", on_change=on_change)
        print("bound")
        done.wait()
        """
    with start(node, program) as process:
        process.stdout.readline()
        node.publish({"db.pool": 30})
    assert len({request.headers["Parley-Session"] for request in node.requests}) == 1


def test_a_child_follows_the_instances_and_leaves_the_registration_to_its_parent(node):
    program = """
        client.register("orders", "a:1")
        orders = client.instances("orders")
        if not os.fork():
            signal.alarm(20)
            client.keys.put("forked", "")
            while not orders.value:
                time.sleep(0.02)
            print(*orders.value)
            sys.exit()
        os.wait()
        """

    def respond(request):
        has_forked = any(each.path.endswith("forked") for each in node.requests)
        events = [{"type": "put", "key": "services/orders/b:1", "value_base64": "Yjox"}] * has_forked
        time.sleep(0.05)
        return 200, {}, {"revision": 1, "lease": "9", "items": [], "events": events, "next": 0}

    node.respond = respond
    with start(node, program) as process:
        assert process.stdout.read().split() == ["b:1"]
    assert [request.path for request in node.requests if request.method == "DELETE"] == ["/v1/leases/9"]
