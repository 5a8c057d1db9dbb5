import json
from urllib.parse import parse_qs, urlsplit

import pytest
from fake_node import DROP, LockService, eventually, problem

import parley

TOO_OLD = problem(404, "not-found")


class Cluster:
    """Stores the job's record. The schedule is due every 100 seconds, and the time is 1050."""

    def __init__(self, record=None):
        self.record, self.revision, self.drops_claims, self.calendars = record, 1, False, 0

    def __call__(self, request):
        if request.path.startswith("/v1/calendar"):
            self.calendars += 1
            earliest = int(parse_qs(urlsplit(request.path).query).get("from", [9999])[0])
            return 200, {}, {"now": 1050, "due": 1000 if earliest <= 1000 else None, "next": 1100}
        if not request.path.startswith("/v1/kv/"):
            return LockService()(request)
        if request.method == "GET":
            return (200, {"ETag": f'"{self.revision}"'}, self.record) if self.record else problem(404, "no-such-key")
        self.record, self.revision = json.loads(request.body), self.revision + 1
        is_dropped = self.drops_claims and self.record["state"] == "running"
        return DROP if is_dropped else (200, {}, {"revision": self.revision})


@pytest.mark.parametrize(
    ("record", "start", "state", "runs"),
    [
        (None, 1050, "scheduled", []),
        ({"start": 700, "state": "done", "next": 800}, 1000, "done", [1000]),
        ({"start": 700, "state": "done"}, 1000, "done", [1000]),
        ({"start": 700, "state": "done", "next": 1700}, 700, "done", []),
        ({"start": 1000, "state": "running", "next": 1000}, 1000, "running", []),
    ],
    ids=["new", "missed", "without next", "changed", "claimed by another"],
)
def test_only_the_latest_time_that_was_scheduled_runs(node, client, record, start, state, runs):
    node.respond, ran = Cluster(record), []
    with client.on_schedule("a", "0 2 * * *", lambda due, _: ran.append(due.timestamp()), zone="Etc/GMT+1"):
        expected = {"start": start, "state": state, "next": 1100}
        eventually(lambda: (node.respond.record or {}).items() >= expected.items())
    assert ran == runs
    assert parse_qs(urlsplit(node.requests[0].path).query) == {"schedule": ["0 2 * * *"], "zone": ["Etc/GMT+1"]}


def test_a_claim_without_a_response_is_settled_by_a_read(node, client):
    node.respond, ran = Cluster({"start": 900, "state": "done", "next": 1000}), []
    node.respond.drops_claims = True
    client.on_schedule("a", "0 2 * * *", lambda due, _: ran.append(due.timestamp()))
    eventually(lambda: (node.respond.record["start"], node.respond.record["state"]) == (1000, "done"))
    assert ran == [1000]


def test_the_call_fails_if_the_schedule_is_bad_or_all_nodes_are_too_old(node, other):
    with parley.Client([node.url, other.url]) as client:
        for response, message in ((problem(400, "invalid"), "400"), (TOO_OLD, "the nodes are too old")):
            node.script(response)
            other.script(response)
            with pytest.raises(parley.ParleyError, match=message):
                client.on_schedule("a", "0 2 * * *", print)
        node.respond = Cluster()
        client.on_schedule("a", "0 2 * * *", print)
        eventually(lambda: node.respond.record)


def test_a_later_404_is_retried(node, client):
    def respond(request):
        if request.path.startswith("/v1/calendar") and cluster.calendars and len(refusals) < 2:
            refusals.append(request)
            return TOO_OLD
        return cluster(request)

    node.respond, cluster, refusals = respond, Cluster(), []
    client.on_schedule("a", "0 2 * * *", print)
    eventually(lambda: cluster.record)
    assert len(refusals) == 2
