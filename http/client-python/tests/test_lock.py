import json
import threading
import time

import pytest
from fake_node import DROP, HANG, LockService, problem

import parley

QUEUED = (202, {}, {"lease": "9"})


@pytest.fixture
def locks(node):
    node.respond = LockService()
    return node.respond


def revocations(node):
    return [request.path for request in node.requests if request.method == "DELETE"]


def test_a_lock_outlasts_its_ttl_and_fences_writes(node, client, locks):
    with client.lock("printer", ttl=3) as lock:
        assert not lock.lost.wait(3.2) and lock.held
        client.keys.put("job", "1", lock=lock)
        assert {request.headers["Parley-Fence"] for request in node.requests[1:]} == {"printer:7"}
    assert revocations(node) == ["/v1/leases/9"]
    assert not lock.held and not lock.lost.wait(0.2)


def test_the_holder_learns_of_the_loss_before_the_lease_can_expire(node, client, locks):
    def respond(request):
        if not request.path.endswith(":keepalive"):
            return locks(request)
        renewals.append(time.monotonic())
        # The lease's time runs from before this delay.
        return HANG if len(renewals) > 1 else time.sleep(0.8) or locks.renewal

    node.respond, renewals, lost = respond, [], threading.Event()
    lock = client.lock("printer", ttl=6, on_lost=lost.set)
    assert lost.wait(10)
    assert 4 < time.monotonic() - renewals[0] < 6
    assert lock.lost.is_set() and not lock.held


def test_the_holder_learns_soon_that_the_lock_was_taken_away(client, locks):
    lock = client.lock("printer", ttl=6)
    locks.renewal = problem(409, "fenced")
    assert lock.lost.wait(4)


def test_a_waiter_keeps_its_place_through_failures(node, client, locks):
    locks.grants[:0] = [QUEUED, DROP, QUEUED]
    assert client.lock("printer", wait=20).token == 7
    claims = [json.loads(request.body) for request in node.requests if request.body]
    assert [claim.get("lease") for claim in claims] == [None, "9", "9", "9"]


def test_a_waiter_whose_lease_has_ended_queues_again(client, locks):
    locks.grants[:0] = [QUEUED, problem(409, "lease-not-found")]
    assert client.lock("printer", wait=20).held


def test_a_waiter_that_gives_up_leaves_the_queue(node, client, locks):
    locks.grants = [QUEUED, problem(409, "lock-held")]
    with pytest.raises(parley.LockTimeoutError):
        client.lock("printer", wait=0)
    assert revocations(node) == ["/v1/leases/9"]
