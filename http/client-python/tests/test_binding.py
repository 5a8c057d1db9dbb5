import asyncio
import sys
import threading
import time
from urllib.parse import unquote

import pydantic
import pytest
from fake_node import DROP, HANG, SECRET, eventually, problem

import parley
from parley import _binding
from parley._values import split_dots


class Database(pydantic.BaseModel):
    pool: int


class Settings(pydantic.BaseModel):
    db: Database


@pytest.fixture(autouse=True)
def _quick_checks(monkeypatch):
    monkeypatch.setattr(_binding, "_CHECK_INTERVAL", 0.05)


def test_calls_back_once_for_each_change_of_a_value(node, client):
    seen = []
    binding = client.bind("orders", "prod", "eu", on_change=lambda values: seen.append(values["db.pool"]))
    assert seen == [20]
    assert node.requests[0].path == "/v1/config-apps/orders?secrets=open&profiles=prod,eu"
    for pool in (20, 1, True):
        etag = node.publish({"db.pool": pool})
        eventually(lambda etag=etag: node.said("healthy", etag))
    assert repr(seen) == "[20, 1, True]"
    binding.close()
    assert node.said("leaving")


@pytest.mark.parametrize("refuse", [int, sys.exit, lambda value: {}[value]])
def test_a_callback_that_raises_rejects_without_quoting(node, client, caplog, refuse):
    binding = client.bind("orders", on_change=lambda values: "bad" in values and refuse(values["bad"]))
    etag = node.publish({"db.pool": 30, "bad": SECRET})
    eventually(lambda: node.said("rejected", etag))
    assert binding.value == {"db.pool": 20}
    assert "test_binding.py" in node.said("rejected")[0]["Parley-Reason"]
    assert SECRET not in caplog.text + unquote(node.said("rejected")[0]["Parley-Reason"])


def test_a_literal_message_is_reported(client):
    def refuse(_):
        raise ValueError("a pool needs a connection")

    with pytest.raises(parley.ConfigError, match="a pool needs a connection"):
        client.bind("orders", on_change=refuse)


@pytest.mark.parametrize("quote", [str, str.upper, str.encode, lambda secret: secret[3:9]])
def test_a_message_is_logged_and_reported_without_the_values(node, client, caplog, quote):
    def connect(values):
        if "password" in values:
            raise OSError(111, f"cannot log in with {quote(values['password'])} now")

    client.bind("orders", on_change=connect)
    node.publish({"password": "pässwört-Xq7"})
    eventually(lambda: node.said("rejected"))
    for text in (caplog.text, unquote(node.said("rejected")[0]["Parley-Reason"])):
        assert "[Errno 111] cannot log in with *** now" in text


def test_a_failed_stable_value_is_retried_and_the_previous_one_restored_meanwhile(node, client, monkeypatch):
    monkeypatch.setattr(_binding, "_RETRY_DELAY_MIN", 0.05)
    seen = []

    def resize(values):
        seen.append(values["db.pool"])
        assert seen[-1] == 20 or seen.count(30) == 3

    client.bind("orders", on_change=resize)
    etag = node.publish({"db.pool": 30})
    eventually(lambda: node.said("healthy", etag))
    assert seen == [20, 30, 30, 20, 30]


def test_a_hanging_callback_is_logged_and_reported(node, client, monkeypatch, caplog):
    monkeypatch.setattr(_binding, "_SLOW_CALLBACK", 0.05)
    release = threading.Event()
    client.bind("orders", on_change=lambda values: values["db.pool"] == 30 and release.wait())
    etag = node.publish({"db.pool": 30}, stable=False)
    eventually(
        lambda: any(poll["Parley-Reason"] for poll in node.said("trying", etag)) and "not returned" in caplog.text
    )
    release.set()
    eventually(lambda: node.said("healthy", etag))


def test_pydantic_validates_and_its_error_names_only_the_field(node, client):
    assert client.bind("orders", validate=Settings.model_validate).value.db.pool == 20
    node.publish({"db": {"pool": SECRET}}, missing="profile:prdo")
    with pytest.raises(ValueError, match=r"db\.pool: int_parsing.*profile prdo") as raised:
        client.bind("orders", "prdo", validate=Settings.model_validate)
    assert SECRET not in str(raised.value) and raised.value.__context__ is None


def test_dots_become_levels():
    tree = {"db": {"a.b": 1}, "db.pool": 2, "level.org.shop": "debug", "level.org": "warn", "none": {}}
    assert split_dots(tree) == {
        "db": {"a": {"b": 1}, "pool": 2},
        "level": {"org": "warn", "org.shop": "debug"},
        "none": {},
    }


def test_indexes_become_lists_unless_they_have_gaps():
    tree = {f"db.hosts[{index}].port": index for index in range(12)} | {"pages[404]": "a", "grid[0][0]": 1}
    hosts = [{"port": index} for index in range(12)]
    assert split_dots(tree) == {"db": {"hosts": hosts}, "pages": {"404": "a"}, "grid": [[1]]}


def test_no_repr_shows_a_value():
    assert SECRET not in repr([parley.Values({"a": SECRET}), parley.Change("a", SECRET.encode(), 1, "put")])


def test_a_program_that_rejects_a_rollout_at_its_start_gets_the_stable_values(node, client):
    node.publish({"db.pool": "many"}, stable=False)
    assert client.bind("orders", validate=Settings.model_validate).value.db.pool == 20


def test_three_failed_checks_in_a_row_reject_a_rollout(node, client):
    results = [True, False, False, True, False, False, False]
    binding = client.bind("orders", health_check=lambda _: results.pop(0))
    etag = node.publish({"db.pool": 5000}, stable=False)
    eventually(lambda: node.said("rejected", etag) and binding.value["db.pool"] == 20)
    assert results == []


def test_a_late_rejection_reverts_during_an_outage_and_is_delivered_afterwards(node, client):
    binding = client.bind("orders")
    assert not binding.reject("nothing is on trial")
    etag = node.publish({"db.pool": 5000, "password": SECRET}, stable=False)
    eventually(lambda: node.said("healthy", etag))
    node.script(DROP)
    eventually(lambda: not node.requests[-1].headers["Prefer"])
    assert binding.reject(f"cannot log in with {SECRET}")
    eventually(lambda: binding.value["db.pool"] == 20)
    node.respond = node.poll
    node.requests.clear()
    eventually(lambda: node.said("rejected", etag))
    assert unquote(node.said("rejected")[0]["Parley-Reason"]) == "cannot log in with ***"


def test_a_rejection_cancels_the_waiting_poll(node, client):
    node.publish({"db.pool": 30}, stable=False)
    node.respond = lambda request: HANG if request.headers["Prefer"] else node.poll(request)
    binding = client.bind("orders")
    eventually(lambda: node.requests[-1].headers["Prefer"])
    binding.reject("slow")
    eventually(lambda: node.said("rejected"), 5)


def test_a_hanging_check_confirms_nothing_and_does_not_hold_up_the_revert(node, client):
    binding = client.bind("orders", health_check=lambda _: node.stopped.wait())
    etag = node.publish({"db.pool": 30}, stable=False)
    eventually(lambda: binding.value["db.pool"] == 30)
    node.publish({"db.pool": 20})
    eventually(lambda: binding.value["db.pool"] == 20)
    assert not node.said("healthy", etag)


def test_starts_from_the_last_stable_values_during_an_outage(node, client, tmp_path):
    cache = tmp_path / "new" / "cache"
    with client.bind("orders", cache=cache):
        etag = node.publish({"db.pool": 30}, stable=False)
        eventually(lambda: node.said("healthy", etag))
    assert cache.stat().st_mode & 0o777 == 0o600 and list(cache.parent.iterdir()) == [cache]
    node.script(problem(503, "no-quorum"))
    with pytest.raises(ConnectionError, match="no-quorum"):
        client.bind("billing", cache=cache, timeout=0.3)
    binding = client.bind("orders", cache=cache, timeout=0.3)
    assert binding.value["db.pool"] == 20
    node.respond = node.poll
    eventually(lambda: binding.value["db.pool"] == 30)


@pytest.mark.parametrize("content", [b"", b"[]", b"{}", b"\xff"])
def test_a_damaged_cache_is_replaced(client, tmp_path, content):
    (tmp_path / "cache").write_bytes(content)
    client.bind("orders", cache=tmp_path / "cache")
    assert "db.pool" in (tmp_path / "cache").read_text()


def test_denied_access_deletes_the_cache_until_it_is_granted_again(node, client, tmp_path, caplog):
    cache = tmp_path / "cache"
    binding = client.bind("orders", cache=cache)
    node.script(problem(403, "forbidden"), problem(401, "unauthenticated"))
    eventually(lambda: not cache.exists() and "unauthenticated" in caplog.text)
    node.respond = node.poll
    eventually(cache.exists)
    binding.close()
    node.script(problem(403, "forbidden"))
    with pytest.raises(PermissionError):
        client.bind("orders", cache=cache)
    assert not cache.exists()


def test_keeps_its_values_when_the_application_vanishes(node, client, tmp_path):
    binding = client.bind("orders", cache=tmp_path / "cache")
    etag = node.publish({}, missing="application")
    eventually(lambda: node.said("rejected", etag))
    assert binding.value == client.bind("orders", cache=tmp_path / "cache").value == {"db.pool": 20}


def test_reverted_first_values_disappear_and_each_warning_comes_once(node, client, caplog):
    node.publish({}, missing="application, profile:prod")
    binding = client.bind("orders", "prod")
    node.publish({"shared": 1}, missing="application, profile:prod")
    eventually(lambda: binding.value)
    assert caplog.text.count("the application orders or the profile prod") == 1
    node.publish({"db.pool": 20}, stable=False)
    eventually(lambda: "db.pool" in binding.value)
    node.publish({}, missing="application")
    eventually(lambda: not binding.value)


def test_takes_no_values_from_a_node_that_ignores_verdicts(node, client):
    node.script((200, {"ETag": '"1"'}, {"db.pool": 5000}))
    with pytest.raises(parley.ParleyError, match=r"version 1\.5 or newer"):
        client.bind("orders")


def test_does_not_spin_behind_a_proxy_that_drops_headers(node, client):
    node.script((200, {"ETag": '"1"', "Parley-Stable": "true"}, {}))
    client.bind("orders")
    time.sleep(1)
    assert len(node.requests) < 10


def test_async_callbacks_run_on_the_loop_and_can_reject(node, client):
    threads = set()

    async def resize(values):
        await asyncio.sleep(0)
        threads.add(threading.current_thread())
        assert values["db.pool"] < 100

    async def main():
        with pytest.raises(TypeError, match="on_loop"):
            client.bind("orders", health_check=resize)
        with pytest.raises(parley.ConfigError, match="on_loop"):
            client.bind("orders", on_change=lambda values: resize(values))  # noqa: PLW0108
        with pytest.raises(parley.ConfigError, match="to_thread"):
            client.bind("orders", on_change=parley.on_loop(resize, timeout=1))
        binding = await asyncio.to_thread(client.bind, "orders", on_change=parley.on_loop(resize))
        etag = node.publish({"db.pool": 5000})
        await asyncio.to_thread(eventually, lambda: node.said("rejected", etag))
        assert binding.value["db.pool"] == 20

    asyncio.run(main())
    assert threads == {threading.current_thread()}
