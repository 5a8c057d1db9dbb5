"""A function that returns, and the callbacks that stop its work."""

import asyncio
import queue
import threading

import pytest
from fake_node import LockService, eventually, problem

import parley


@pytest.fixture
def locks(node):
    node.respond = LockService()
    return node.respond


def resignations(node):
    return sum(request.method == "DELETE" for request in node.requests)


def marks(node):
    return [request.path for request in node.requests if request.path.endswith("/returned")]


@pytest.mark.parametrize("mark", [(204, {}, b""), problem(404, "not-found"), problem(503, "format-level")])
def test_a_function_that_returns_keeps_its_term_and_is_logged_once(node, client, locks, caplog, mark):
    node.respond = lambda request: mark if request.path.endswith("/returned") else locks(request)
    terms = queue.Queue()
    client.singleton("a/b", terms.put, ttl=600)
    term = terms.get(timeout=5)
    assert not term.stopping.wait(2.5) and term.held and not resignations(node)
    assert set(marks(node)) == {"/v1/elections/a%2Fb/holders/7/returned"}
    marked = len(marks(node))
    term.release()
    assert terms.get(timeout=5).held
    eventually(lambda: len(marks(node)) > marked)
    assert [" has returned" in message for message in caplog.messages] == [True]


@pytest.mark.parametrize("ending", ["close", "release", "failure", "loss", "release in a callback"])
def test_stop_callbacks_run_once_last_first_and_before_the_resignation(node, client, locks, caplog, ending):
    def note(name):
        node.stopped.wait(0.1)
        calls.append((name, resignations(node)))

    def lead(term):
        if calls:
            return
        term.on_stop(lambda: note("first"))
        term.on_stop(term.release if ending == "release in a callback" else lambda: None)
        term.on_stop(lambda: 1 / 0)
        term.on_stop(lambda: note("last"))
        terms.put(term)
        if ending == "failure":
            raise OSError

    calls, terms = [], queue.Queue()
    task = client.singleton("a", lead, ttl=3)
    term = terms.get(timeout=5)
    if ending == "loss":
        locks.renewal = problem(409, "fenced")
    elif ending != "failure":
        (term.release if ending == "release" else task.close)()
    eventually(lambda: resignations(node))
    term.on_stop(lambda: calls.append("late"))
    client.close()
    assert calls == [("last", 0), ("first", 0), "late"] and "ZeroDivisionError" in caplog.text


def test_a_function_that_resigns_or_obeys_has_not_returned_early(node, client, locks, caplog):
    def lead(term):
        if not resignations(node):
            return term.release()
        unblocked = threading.Event()
        term.on_stop(unblocked.set)
        blocked.set()
        return unblocked.wait()

    blocked = threading.Event()
    with client.singleton("a", lead, ttl=20):
        assert blocked.wait(5)
    assert (resignations(node), marks(node), caplog.messages) == (2, [], [])


def test_a_callback_that_closes_its_task_does_not_wait_for_itself(node, client, locks):
    terms, stopped = queue.Queue(), threading.Event()
    task = client.singleton("a", terms.put, ttl=20)
    term = terms.get(timeout=5)
    term.on_stop(stopped.set)
    term.on_stop(task.close)
    term.stopping.set()
    assert stopped.wait(10)
    eventually(lambda: resignations(node))


def test_a_hanging_callback_costs_the_term_and_prevents_the_next_one(node, client, locks):
    def lead(term):
        term.on_stop(finished.wait)
        terms.put(term)

    finished, terms = threading.Event(), queue.Queue()
    client.singleton("a", lead, ttl=3)
    terms.get(timeout=5).release()
    eventually(lambda: resignations(node))
    with pytest.raises(queue.Empty):
        terms.get(timeout=1.5)
    finished.set()
    assert terms.get(timeout=5).held


@pytest.mark.parametrize("start", ["singleton", "once_per"])
def test_a_function_does_not_wait_for_its_own_term(node, client, locks, start):
    def lead(*_):
        try:
            results.put(client.lock("a", wait=60))
        except parley.ParleyError as error:
            results.put(error)

    missing, results = (404, {"Date": "Thu, 01 Jan 2015 10:00:00 GMT"}, {}), queue.Queue()
    node.respond = lambda request: missing if request.method == "GET" else locks(request)
    getattr(client, start)("a", *[60] * (start == "once_per"), lead)
    assert "already holds a as an election" in str(results.get(timeout=5))


def test_a_coroutine_owns_its_term_and_can_register_late(client, locks):
    async def lead(term):
        async def stop():
            events.append(term.held)

        with pytest.raises(parley.ParleyError, match="already holds"):
            async with client.async_lock("a", wait=60):
                pass
        term.stopping.set()
        term.on_stop(parley.on_loop(stop))

    async def main():
        await asyncio.to_thread(client.singleton, "a", parley.on_loop(lead))
        await asyncio.to_thread(eventually, lambda: events)
        await asyncio.to_thread(client.close)

    events = []
    asyncio.run(main())
    assert events[0] is True
