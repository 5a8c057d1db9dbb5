"""What the conformance suite cannot provoke in updates and transactions."""

import json

import pytest
from fake_node import DROP, problem

import parley

WRITTEN, CONFLICT = (200, {}, {"revision": 9}), problem(412, "precondition-failed")


def stored(revision, value, **headers):
    return 200, {"ETag": f'"{revision}"', **headers}, value


def test_an_update_starts_again_after_a_conflict_or_the_end_of_the_lease(node, client):
    leased = stored(5, b"b", **{"Parley-Lease": "3", "Content-Type": "text/csv"})
    node.script(
        stored(4, b"a"), CONFLICT, leased, problem(409, "lease-not-found"), problem(404, "no-such-key"), WRITTEN
    )
    assert client.keys.update("k", lambda entry: f"{entry and entry.text}!") == parley.Entry("k", b"None!", 9)
    puts = node.requests[1::2]
    assert [(put.path, put.body, put.headers["If-Match"] or put.headers["If-None-Match"]) for put in puts] == [
        ("/v1/kv/k", b"a!", '"4"'),
        ("/v1/kv/k?lease=3", b"b!", '"5"'),
        ("/v1/kv/k", b"None!", "*"),
    ]
    assert puts[1].headers["Content-Type"] == "text/csv"
    assert len({put.headers["Idempotency-Key"] for put in puts}) == 3


@pytest.mark.parametrize(("write", "outcome"), [(DROP, "unknown"), (problem(409, "fenced"), "not-applied")])
def test_an_update_is_not_repeated_after_another_failure(node, client, write, outcome):
    node.respond, calls = lambda request: stored(4, b"a") if request.method == "GET" else write, []
    with pytest.raises(parley.ParleyError) as raised:
        client.keys.update("k", lambda entry: calls.append(entry) or "b")
    assert (raised.value.outcome, len(calls)) == (outcome, 1)


def test_an_update_gives_up_at_the_timeout(node, client):
    node.respond = lambda request: stored(4, b"a") if request.method == "GET" else CONFLICT
    with pytest.raises(parley.ConflictError):
        client.keys.update("k", lambda _: "b")
    assert 4 <= len(node.requests) < 200


def test_an_update_whose_function_returns_nothing_writes_nothing(node, client):
    node.script(stored(4, b"a"))
    with pytest.raises(TypeError, match="must return str or bytes"):
        client.keys.update("k", lambda _: None)
    assert len(node.requests) == 1


def test_a_transaction_is_repeated_with_its_key_and_carries_binary_values(node, client):
    item = {"key": "b", "value_base64": "/w==", "mod_revision": 3}
    results = [{"get": {"item": item}}, {"delete": {"deleted": 1}}, {"get": {"item": None}}]
    node.script(DROP, (200, {}, {"succeeded": False, "revision": 4, "results": results}))
    result = client.keys.transaction(when=[parley.HasValue("a", b"")], then=(parley.Put(key, b"\xff") for key in "a"))
    assert not result and result.entries == (parley.Entry("b", b"\xff", 3), None)
    first, second = node.requests
    assert first.headers["Idempotency-Key"] == second.headers["Idempotency-Key"] is not None
    assert json.loads(second.body) == {
        "compare": [{"key": "a", "target": "value", "op": "=", "value_base64": ""}],
        "success": [{"put": {"key": "a", "value_base64": "/w=="}}],
        "failure": [],
    }
