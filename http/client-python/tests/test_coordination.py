"""What the conformance suite cannot provoke on a real cluster."""

import asyncio
import json
import math
import queue
import threading
from urllib.parse import parse_qs, urlsplit

import pytest
from fake_node import DROP, LockService, eventually, problem

import parley


def count(node, method):
    return sum(request.method == method for request in node.requests)


def test_a_change_carries_its_options_and_reports_pending_nodes(node, client, caplog):
    node.script((202, {}, {"revision": 8, "pending": ["n3"], "warnings": [{"message": "two spellings"}]}))
    commit = client.config.set_cluster_wide("a", None, if_unchanged=("a", 7), wait_for_all=True, comment="why")
    assert commit == parley.Commit(8, ("n3",), ("two spellings",)) and "two spellings" in caplog.text
    assert "applied=all" in node.requests[0].path
    condition = {"prefixes": ["a"], "since": 7}
    assert json.loads(node.requests[0].body) == {
        "changes": [{"path": "a", "value": None}],
        "comment": "why",
        "unchanged": condition,
    }


def test_a_failed_change_says_who_objected_and_whether_it_happened(node, client):
    status, headers, body = problem(422, "rejected")
    node.script((status, headers, body | {"errors": [{"field": "a", "rule": "n2: too large"}]}))
    with pytest.raises(ValueError, match="a: n2: too large"):
        client.config.set_cluster_wide("a", 1)
    for last, outcome in ((problem(503, "too-few-votes"), "not-applied"), (problem(503, "no-quorum"), "unknown")):
        node.script(DROP, last)
        with pytest.raises(ConnectionError) as raised:
            client.config.set_cluster_wide("a", 1)
        assert raised.value.outcome == outcome


def allowed_kinds(node):
    return [parse_qs(urlsplit(request.path).query, keep_blank_values=True).get("allow") for request in node.requests]


def test_a_doubtful_change_names_its_kind_and_is_not_repeated(node, client):
    status, headers, body = problem(409, "doubtful-change")
    node.script((status, headers, body | {"allow": "odd-path"}))
    for call in (
        lambda: client.config.set_cluster_wide("a", 1, allow=[]),
        lambda: client.config.set_cluster_wide({"a": 1}, allow=["x", "y&z"]),
        lambda: client.config.delete("a", allow=["x"]),
    ):
        with pytest.raises(parley.ConfigError) as raised:
            call()
        assert (raised.value.doubt, raised.value.outcome) == ("odd-path", "not-applied")
    assert allowed_kinds(node) == [None, ["x,y&z"], ["x"]]


def test_an_older_node_gets_the_change_without_its_kinds_unless_it_may_have_happened(node, client):
    older = problem(400, "unknown-parameter")
    node.script(older, (200, {}, {"revision": 8}), DROP, older)
    assert client.config.set_cluster_wide("a", 1, allow=["x"]).revision == 8
    with pytest.raises(parley.ParleyError) as raised:
        client.config.set_cluster_wide("a", 1, allow=["x"])
    assert (raised.value.doubt, raised.value.outcome) == (None, "unknown")
    assert allowed_kinds(node) == [["x"], None, ["x"], ["x"]]


def test_wrong_arguments_send_nothing(node, client):
    for call in (
        lambda: client.config.set_cluster_wide("a"),
        lambda: client.config.set_cluster_wide("a", math.nan),
        lambda: client.singleton("..", print),
        lambda: client.singleton("a", None),
        lambda: client.once_per("a", 1.5, print),
        lambda: client.once_per("a", 60, lambda: None),
        lambda: client.config.set_cluster_wide("a/", 1),
        lambda: client.config.set_cluster_wide("a", 1, allow="odd-path"),
        lambda: client.register("a", ""),
    ):
        with pytest.raises((TypeError, ValueError)):
            call()
    assert not node.requests


def test_a_singleton_campaigns_after_a_failure_and_resigns_only_when_its_function_has_returned(node, client):
    def run(term):
        if not count(node, "DELETE"):
            raise SystemExit
        running.set()
        term.stopping.wait()
        renewals = count(node, "POST")
        eventually(lambda: count(node, "POST") > renewals)
        resignations.append(count(node, "DELETE"))

    node.respond, running, resignations = LockService(), threading.Event(), []
    client.singleton("indexer", run, ttl=6)
    assert running.wait(15)
    client.close()
    assert (resignations, count(node, "DELETE")) == ([1], 2)


def test_closing_gives_up_on_a_function_that_does_not_stop(node, client, caplog):
    node.respond, running = LockService(), threading.Event()
    with client.singleton("indexer", lambda _: running.set() or node.stopped.wait(), ttl=3):
        assert running.wait(15)
    assert count(node, "DELETE") == 1 and "has not stopped" in caplog.text


@pytest.mark.parametrize("is_own", [True, False])
def test_a_claim_without_a_response_runs_the_job_only_if_it_was_stored(node, client, is_own):
    def respond(request):
        if not request.path.startswith("/v1/kv/"):
            return LockService()(request)
        if request.method == "PUT":
            record.update(json.loads(request.body) | ({} if is_own else {"claim": "another"}))
            fences.add((record["state"], request.headers.get("Parley-Fence") or None))
            return DROP if record["state"] == "running" else (200, {}, {"revision": 6})
        reads.append(bool(record))
        return 200 if record else 404, {"ETag": '"5"', "Date": "Thu, 01 Jan 2015 10:59:59 GMT"}, record

    node.respond, record, reads, runs, fences = respond, {}, [], [], set()
    client.once_per("report", 3600, lambda start, _: runs.append(start.isoformat()))
    eventually(lambda: sum(reads) >= 3)
    assert runs == ["2015-01-01T10:00:00+00:00"] * is_own
    assert sorted(fences) == [("done", None)] * is_own + [("running", "election/report:7")]


@pytest.mark.parametrize("options", [{}, {"timeout": 0.01}])
def test_an_async_singleton_has_only_its_own_timeout_and_keeps_its_term_to_the_end(node, client, monkeypatch, options):
    default = parley._asyncio._Default(0.01)
    monkeypatch.setattr(parley._asyncio, "_CALLBACK_TIMEOUT", default)
    monkeypatch.setattr(parley.on_loop.__wrapped__, "__defaults__", (default,))

    async def index(term):
        try:
            await asyncio.sleep(300 if options else 0.2)
            events.append("finished")
        finally:
            await asyncio.sleep(0.2)
            events.append(term.held)
            term.stopping.set()

    async def main():
        work = parley.on_loop(index, **options)
        await asyncio.to_thread(client.singleton, "indexer", work, ttl=300)
        await asyncio.to_thread(eventually, lambda: count(node, "DELETE"))
        await asyncio.to_thread(client.close)

    node.respond, events = LockService(), []
    asyncio.run(main())
    assert set(events) == ({True} if options else {"finished", True})


def test_a_function_that_closes_its_own_task_and_goes_on_loses_its_term(node, client):
    node.respond, tasks = LockService(), queue.Queue()
    tasks.put(client.singleton("indexer", lambda _: tasks.get().close() or node.stopped.wait(), ttl=3))
    eventually(lambda: count(node, "DELETE") == 1)


def test_a_function_can_close_its_own_task(node, client):
    node.respond, tasks = LockService(), queue.Queue()
    tasks.put(client.singleton("indexer", lambda _: tasks.get().close(), ttl=300))
    eventually(lambda: count(node, "DELETE") == 1)
