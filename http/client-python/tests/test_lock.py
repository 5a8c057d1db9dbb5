import asyncio
import json
import math
import random
import re
import threading
import time
from concurrent.futures import ThreadPoolExecutor
from urllib.parse import unquote

import pytest
from fake_node import DROP, HANG, LockService, eventually, problem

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


def test_only_a_grant_that_may_be_old_is_renewed_at_once(node, client, locks):
    def renewals():
        return sum(request.path.endswith(":keepalive") for request in node.requests)

    client.lock("prompt", ttl=600).release()
    assert renewals() == 0
    node.respond = lambda request: time.sleep(0.3) or locks(request)
    with client.lock("late", ttl=3):
        assert renewals() == 1


def test_shared_locks_and_semaphores_say_what_they_want_and_fence_together(node, client, locks):
    held = [client.lock("a", shared=True), client.semaphore("b", 3, permits=2)]
    client.keys.put("job", "1", lock=held)
    shared, permits, put = node.requests
    assert (shared.path, json.loads(shared.body)["mode"]) == ("/v1/locks/a", "shared")
    assert permits.path == "/v1/semaphores/b" and json.loads(permits.body).items() >= {("limit", 3), ("permits", 2)}
    assert put.headers["Parley-Fence"] == "a:7, semaphore/b:7"


def test_every_name_is_one_segment_of_the_path_and_one_fence(node, client, locks):
    generator = random.Random(1)
    for _ in range(15):
        name = "n" + "".join(generator.choices("a7./:,%~ +@?#\r\nü😀", k=12))
        with client.lock(name, ttl=600) as lock:
            encoded = node.requests[-1].path.removeprefix("/v1/locks/")
        assert re.fullmatch(r"([A-Za-z0-9._-]|%[0-9A-F]{2})+", encoded) and unquote(encoded) == name
        assert (lock.name, lock.fence) == (name, f"{encoded}:7")


def test_only_the_refusal_of_an_older_node_calls_it_too_old_for_a_name(node, client):
    status, headers, body = problem(400, "malformed-path")
    for detail, is_old in (("A name must be 1 to 128 letters, digits, dots, …", True), ("Refused.", False)):
        node.script((status, headers, body | {"detail": detail}))
        with pytest.raises(parley.ParleyError) as raised:
            client.lock("orders/7")
        assert ("too old" in str(raised.value)) == is_old


def test_a_refusal_says_how_the_name_is_held(node, client):
    status, headers, body = problem(409, "lock-held")
    node.script((status, headers, body | {"held_as": "election"}))
    with pytest.raises(parley.LockTimeoutError, match="as an election") as raised:
        client.lock("nightly")
    assert (raised.value.held_as, raised.value.outcome) == ("election", "not-applied")


def test_the_program_of_a_process_sends_its_fence_and_stops_waiting_when_that_fails(node, client, locks, monkeypatch):
    monkeypatch.setenv("PARLEY_PROCESS", "nightly")
    for name, token, fence in (
        ("nightly", "parley_a", None),
        ("other", "4", None),
        ("nightly", "4", "process/nightly:4"),
    ):
        monkeypatch.setenv("PARLEY_TOKEN", token)
        with client.lock(name):
            assert node.requests[-1].headers["Parley-Fence"] == fence
    locks.grants = [problem(409, "fenced"), *locks.grants]
    with pytest.raises(parley.ConflictError):
        client.lock("nightly", wait=math.inf)


def test_an_endless_wait_outlasts_an_outage_at_its_start(node, caplog):
    node.script(problem(503, "no-quorum"))
    with parley.Client(node.url, timeout=1) as client, ThreadPoolExecutor() as pool:
        with pytest.raises(parley.UnavailableError):
            client.lock("printer", wait=60)
        waiter = pool.submit(client.lock, "printer", wait=math.inf)
        eventually(lambda: "still waiting" in caplog.text or waiter.done())
        node.respond = LockService()
        assert waiter.result().held


KINDS = {
    "exclusive": lambda client, **options: client.lock("a", **options),
    "shared": lambda client, **options: client.lock("a", shared=True, **options),
    "1 of 3": lambda client, **options: client.semaphore("a", 3, **options),
    "2 of 3": lambda client, **options: client.semaphore("a", 3, permits=2, **options),
}
COMPATIBLE = [{"shared"}, {"1 of 3"}, {"2 of 3"}, {"1 of 3", "2 of 3"}]


@pytest.mark.parametrize("outer", KINDS)
def test_a_thread_does_not_wait_for_what_it_holds(node, client, locks, outer):
    for inner, acquire in KINDS.items():
        with KINDS[outer](client, ttl=600):
            if {outer, inner} in COMPATIBLE:
                acquire(client, wait=60).release()
                continue
            sent = len(node.requests)
            with pytest.raises(parley.ParleyError, match="already holds") as raised:
                acquire(client, wait=60)
            assert (raised.value.outcome, len(node.requests)) == ("not-applied", sent)


def test_a_thread_may_wait_for_a_permit_that_it_has_handed_to_a_worker(node, client, locks):
    handed_on = [client.semaphore("a", 2, wait=60) for _ in range(2)]
    assert client.semaphore("a", 2, wait=60).held and all(permit.held for permit in handed_on)


def test_the_node_decides_for_all_who_do_not_wait_for_themselves(node, client, locks):
    with client.lock("a", ttl=3) as outer, parley.Client(node.url) as another, ThreadPoolExecutor() as pool:
        client.lock("a").release()
        client.lock("b", wait=1).release()
        another.lock("a", wait=1).release()
        pool.submit(client.lock, "a", wait=1).result().release()
        locks.renewal = problem(409, "fenced")
        assert outer.lost.wait(5)
        locks.renewal = (200, {}, {})
        client.lock("a", wait=1).release()


def test_a_task_does_not_wait_for_itself_but_other_tasks_do(client, locks):
    async def enter():
        async with client.async_semaphore("a", 2, wait=1) as lock:
            assert lock.held

    async def main():
        asyncio.get_running_loop().set_default_executor(ThreadPoolExecutor(1))
        async with client.async_lock("a"):
            with pytest.raises(parley.ParleyError, match="task already holds"):
                await enter()
            await asyncio.create_task(enter())
        await enter()
        # One thread acquires both locks, but for different callers.
        await asyncio.gather(*(asyncio.to_thread(client.lock, "a", wait=1) for _ in range(2)))

    asyncio.run(main())


@pytest.mark.parametrize("response", [QUEUED, (201, {}, {"token": 7, "lease": "9"})], ids=["queued", "granted"])
def test_a_cancelled_task_leaves_nothing_behind(node, client, locks, response):
    async def enter():
        async with client.async_lock("a", wait=math.inf):
            pytest.fail("the task was cancelled")

    async def main():
        task = asyncio.create_task(enter())
        await asyncio.to_thread(eventually, lambda: node.requests)
        task.cancel()
        await asyncio.wait([task])
        cancelled.set()

    cancelled, locks.grants = threading.Event(), [response]
    node.respond = lambda request: cancelled.wait(5) and locks(request)
    asyncio.run(main())
    eventually(lambda: revocations(node) == ["/v1/leases/9"])
