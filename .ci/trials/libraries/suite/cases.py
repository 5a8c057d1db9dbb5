"""The cases that need a healthy cluster. They run side by side."""

import re
import threading
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor, wait
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer

from programs import Json
from trial import SECRET, Trial
from waiting import eventually, expect, require

FIRST = {"db.pool": 20, "db.password": SECRET, "note": "first-note"}


def mentions(reply: Json, pattern: str) -> None:
    require(re.search(pattern, reply["error"], re.IGNORECASE), f"the error does not match /{pattern}/: {reply['error']}")


def change(trial: Trial) -> None:
    adapter = trial.bound(FIRST)
    trial.set({"db.pool": 30, "note": "Grüße ✓"})
    adapter.await_values(FIRST | {"db.pool": 30, "note": "Grüße ✓"})
    trial.set({"note": None})
    adapter.await_values({"db.pool": 30, "db.password": SECRET})
    adapter.call("close")
    adapter.stop()


def good_rollout(trial: Trial) -> None:
    adapter = trial.bound(FIRST)
    rollout = trial.roll_out({"note": "second-note"}, "3s")
    adapter.await_values(FIRST | {"note": "second-note"})
    trial.await_state(rollout, "finished")
    trial.await_cached("second-note")
    expect("the instances", [adapter.name], [instance["client"] for instance in trial.instances()])


def rejection(trial: Trial) -> None:
    adapter = trial.bound(FIRST)
    for bad in ({"poison": True}, {"db.pool": "many"}, {"db.pool": SECRET}):
        trial.await_state(trial.roll_out(dict(bad)), "stopped")
        expect("the values after a rejection", FIRST, adapter.values())
    trial.set({"db.pool": 30})
    adapter.await_values(FIRST | {"db.pool": 30})


def rejected_stable_value(trial: Trial) -> None:
    adapter = trial.bound(FIRST)
    trial.set({"poison": True, "note": "second-note"})
    eventually("the instance's state", ["rejected"], lambda: [instance["state"] for instance in trial.instances()])
    expect("the values after a rejection", FIRST, adapter.values())
    require("second-note" not in trial.cached(), "the cache has rejected values")
    trial.set({"poison": None})
    adapter.await_values(FIRST | {"note": "second-note"})


def failed_callback(trial: Trial) -> None:
    def callbacks() -> int:
        return len(adapter.events("config"))

    adapter = trial.bound(FIRST)
    (trial.directory / "broken").touch()
    before = callbacks()
    trial.await_state(trial.roll_out({"note": "fragile"}), "stopped")
    eventually("the callback has got the stable values again", True, lambda: callbacks() > before)
    before = callbacks()
    trial.set({"note": "fragile"})
    eventually("the callback has got the previous values again", True, lambda: callbacks() > before)
    adapter.await_values(FIRST)
    eventually("the instance's state", ["rejected"], lambda: [instance["state"] for instance in trial.instances()])
    (trial.directory / "broken").unlink()
    adapter.await_values(FIRST | {"note": "fragile"})
    eventually("the instance's state", ["current"], lambda: [instance["state"] for instance in trial.instances()])


def hanging_callback(trial: Trial) -> Iterator[None]:
    adapter = trial.bound(FIRST)
    trial.set({"note": "hang"})
    # The other cases run during the 30 seconds that a callback may take.
    yield
    eventually("a warning gives the cause", True, lambda: "has not returned" in adapter.log())
    eventually("the list of instances gives the cause", True, lambda: "has not returned" in str(trial.instances()))


def late_failure(trial: Trial) -> None:
    adapter = trial.bound(FIRST)
    rollout = trial.roll_out({"note": "second-note"})
    adapter.await_values(FIRST | {"note": "second-note"})
    eventually("the roll-out's applied clients", 1, lambda: trial.cluster.call("GET", rollout)["clients"]["applied"])
    require("second-note" not in trial.cached(), "the cache has the values of an unfinished roll-out")
    adapter.call("health", healthy=False)
    trial.await_state(rollout, "stopped")
    adapter.await_values(FIRST)


def application_vanishes(trial: Trial) -> None:
    # A shared layer stays, so the response is not simply empty.
    profiles = ["prod", trial.app]
    trial.cluster.call("PUT", f"/v1/config/application/{trial.app}/note", "shared-note")
    trial.set(FIRST)
    values = FIRST | {"note": "shared-note"}
    adapter = trial.adapter()
    adapter.call("bind", **trial.binding(profiles=profiles, cache=str(trial.cache)))
    trial.await_cached(SECRET)
    logged = len(adapter.log())
    trial.set(dict.fromkeys(FIRST))
    eventually("the instance's state", ["rejected"], lambda: [instance["state"] for instance in trial.instances()])
    eventually("a warning names the application", True, lambda: trial.app in adapter.log()[logged:])
    expect("the values", values, adapter.values())
    adapter.stop()
    adapter = trial.adapter()
    expect("the values after a restart", values, adapter.call("bind", **trial.binding(profiles=profiles, cache=str(trial.cache)))["values"])
    require(SECRET in trial.cached(), "the cache has lost the values")
    trial.set({"db.pool": 30})
    adapter.await_values({"db.pool": 30, "note": "shared-note"})


def first_values_are_reverted(trial: Trial) -> None:
    adapter = trial.adapter()
    expect("the first values", {}, adapter.call("bind", **trial.binding())["values"])
    eventually("a warning names the application", True, lambda: trial.app in adapter.log())
    rollout = trial.roll_out({"db.pool": 20})
    adapter.await_values({"db.pool": 20})
    trial.cluster.call("POST", f"{rollout}:abort")
    adapter.await_values({})


def expired_token(trial: Trial) -> None:
    adapter = trial.bound(FIRST)

    def may_read() -> object:
        adapter.send("get", key=f"{trial.app}/a")
        return adapter.reply()["ok"]

    trial.new_token("2s")
    trial.cluster.call("DELETE", f"/v1/access/tokens/{trial.first_token_id}")
    eventually("a read succeeds", False, may_read)
    mentions(adapter.fails("get", key=f"{trial.app}/a"), "token")
    eventually("a warning gives the cause", True, lambda: bool(re.search("token|permission", adapter.log().replace(trial.app, ""))))
    expect("the values", FIRST, adapter.values())
    trial.new_token("1h")
    trial.set({"db.pool": 30})
    adapter.await_values(FIRST | {"db.pool": 30})
    require(may_read(), "a read fails with the new token")


def keys(trial: Trial) -> None:
    adapter, key = trial.adapter(), f"{trial.app}/a"
    expect("a missing key", None, adapter.call("get", key=key)["value"])
    first = adapter.call("put", key=key, value="1", if_revision=0)["revision"]
    expect("the outcome of creating it again", "not-applied", adapter.fails("put", key=key, value="2", if_revision=0)["outcome"])
    second = adapter.call("put", key=key, value="Grüße\n✓", if_revision=first)["revision"]
    expect("the outcome with an old revision", "not-applied", adapter.fails("put", key=key, value="3", if_revision=first)["outcome"])
    read = adapter.call("get", key=key)
    expect("the key", ("Grüße\n✓", second), (read["value"], read["revision"]))
    adapter.call("delete", key=key)
    expect("a deleted key", None, adapter.call("get", key=key)["value"])
    expect("the outcome without the permission", "not-applied", adapter.fails("put", key="forbidden", value="1")["outcome"])

    unusual = {f"{trial.app}/{name}": value for name, value in {"a b+c?d#e%41&ü": "1", "x//y/../z": "2", "empty": ""}.items()}
    for name, value in unusual.items():
        adapter.call("put", key=name, value=value)
        expect(f"the value of {name}", value, adapter.call("get", key=name)["value"])
    expect("the stored keys", unusual, trial.stored_keys())


def long_list(trial: Trial) -> None:
    # A page has 1,000 keys at most.
    items = [{"key": f"{trial.app}/a+b &/{number:04}", "value": str(number)} for number in range(1100)]
    for start in range(0, len(items), 100):
        trial.cluster.call("POST", "/v1/txn", {"success": [{"put": item} for item in items[start : start + 100]]})
    trial.cluster.call("PUT", f"/v1/kv/{trial.app}/other", b"1")
    listed = trial.adapter().call("list", prefix=f"{trial.app}/a+b &/")["items"]
    expect("the number of keys", len(items), len(listed))
    expect("the keys", items, listed)


def unanswered_write(trial: Trial) -> None:
    idempotency_keys: list[str | None] = []

    class HangsUp(BaseHTTPRequestHandler):
        def do_PUT(self) -> None:
            idempotency_keys.append(self.headers["Idempotency-Key"])
            self.rfile.read(int(self.headers["Content-Length"] or 0))

        do_POST = do_PUT

    with ThreadingHTTPServer(("127.0.0.1", next(trial.ports)), HangsUp) as server:
        threading.Thread(target=server.serve_forever, daemon=True).start()
        adapter = trial.adapter(PARLEY_ENDPOINT=f"http://127.0.0.1:{server.server_port}", ADAPTER_TIMEOUT="8")
        try:
            expect("the outcome", "unknown", adapter.fails("put", key=f"{trial.app}/a", value="1")["outcome"])
        finally:
            server.shutdown()
    require(len(set(idempotency_keys)) == 1 and idempotency_keys[0], f"the attempts had the Idempotency-Keys {idempotency_keys}")


def lock_contention(trial: Trial) -> None:
    holder, rival, key = trial.adapter(), trial.adapter(), f"{trial.app}/job"
    first = holder.call("lock", name=trial.app, ttl=10, wait=0)["token"]
    rival.fails("lock", name=trial.app, ttl=10, wait=0)
    # This wait outlasts the holder's TTL, so it fails only if the holder renews its lease.
    rival.fails("lock", name=trial.app, ttl=10, wait=12)
    holder.call("put", key=key, value="first", lock=trial.app)
    rival.send("lock", name=trial.app, ttl=10, wait=50)
    eventually("the waiting clients", 1, lambda: len(trial.cluster.call("GET", f"/v1/locks/{trial.app}")["waiting"]))
    holder.call("unlock", name=trial.app)
    granted = rival.reply()
    require(granted["ok"] and granted["token"] > first, f"after the token {first}, the rival got {granted}")
    rival.call("put", key=key, value="second", lock=trial.app)
    rival.call("unlock", name=trial.app)
    expect("the holders", [], trial.cluster.call("GET", f"/v1/locks/{trial.app}")["holders"])
    expect("the losses", [], holder.events("lock-lost") + rival.events("lock-lost"))


def lock_taken_away(trial: Trial) -> None:
    holder = trial.adapter()
    token = holder.call("lock", name=trial.app, ttl=10, wait=0)["token"]
    trial.cluster.call("DELETE", f"/v1/locks/{trial.app}/holders/{token}")
    expect("a fenced write", "not-applied", holder.fails("put", key=f"{trial.app}/job", value="late", lock=trial.app)["outcome"])
    eventually("the lost locks", [trial.app], lambda: [event["name"] for event in holder.events("lock-lost")])
    holder.call("unlock", name=trial.app)
    expect("the stored keys", {}, trial.stored_keys())


def wrong_address(trial: Trial) -> None:
    address = f"127.0.0.1:{next(trial.ports)}"
    adapter = trial.adapter(PARLEY_ENDPOINT=f"https://{address}", ADAPTER_TIMEOUT="3")
    mentions(adapter.fails("bind", **trial.binding(timeout=3)), address)
    expect("the outcome", "not-applied", adapter.fails("put", key=f"{trial.app}/a", value="1")["outcome"])


def wrong_token(trial: Trial) -> None:
    trial.bound(FIRST).stop()
    trial.use_unknown_token()
    # A program whose access was revoked must not start from its cache.
    reply = trial.adapter().fails("bind", **trial.binding(cache=str(trial.cache)))
    mentions({"error": reply["error"].replace(trial.app, "")}, "token")


def wrong_ca(trial: Trial) -> None:
    adapter = trial.adapter(PARLEY_CA_FILE=str(trial.cluster.foreign_ca_file), ADAPTER_TIMEOUT="10")
    mentions(adapter.fails("bind", **trial.binding(timeout=10)), "certificat")


def default_scheme(trial: Trial) -> None:
    """The nodes require TLS, so an address without a scheme works only if the CA file has made it https."""
    addresses = ",".join(url.removeprefix("https://") for url in trial.cluster.endpoints)
    trial.bound(FIRST, PARLEY_ENDPOINT=addresses)


def wrong_profile(trial: Trial) -> None:
    trial.cluster.call("PUT", f"/v1/config/{trial.app}/_base/db/pool", 5)
    trial.set({"db.pool": 20})
    adapter = trial.adapter()
    mentions(adapter.fails("bind", **trial.binding(profiles=["prdo"], cache=str(trial.cache))), "parley service declare")
    expect("the values", {"db.pool": 5}, adapter.call("bind", **trial.binding(profiles=["cloud"]))["values"])
    eventually("a warning names the profile", True, lambda: "cloud" in adapter.log())
    warned = adapter.log().count("cloud")
    trial.cluster.call("PUT", f"/v1/config/{trial.app}/_base/db/pool", 6)
    adapter.await_values({"db.pool": 6})
    expect("how often the log names the profile after a change", warned, adapter.log().count("cloud"))


def wrong_type(trial: Trial) -> None:
    adapter = trial.adapter()
    trial.set({"db.pool": "many"})
    mentions(adapter.fails("bind", **trial.binding()), "pool|valid|reject")
    trial.set({"db.pool": SECRET})
    adapter.fails("bind", **trial.binding())


def spellings(trial: Trial) -> None:
    trial.cluster.call("PUT", f"/v1/config/{trial.app}/_base/db/max_size", 10)
    trial.set({"db.maxSize": 20})
    adapter = trial.adapter()
    expect("the field", 20, adapter.call("typed", **trial.binding())["max_size"])
    # The stronger layer of a canary differs from that of the stable values.
    trial.cluster.call(
        "POST",
        "/v1/config-rollouts",
        {"changes": [{"path": f"{trial.app}/eu/db/max-size", "value": 30}], "stages": [{"labels": "zone=a", "for": "1h"}]},
    )
    expect("the canary's field", 30, adapter.call("typed", **trial.binding(profiles=["prod", "eu"]))["max_size"])


def service_late_failure(trial: Trial) -> None:
    trial.set({"db.pool": 20})
    services = [trial.service(trial.directory / f"cache-{number}") for number in range(3)]
    eventually("the pools", [20, 20, 20], lambda: [service.pool() for service in services])
    affected: set[str] = set()
    # The canary has the value for only a few seconds, so the samples must not wait for the cluster.
    with ThreadPoolExecutor(1) as administrator:
        stopped = administrator.submit(lambda: trial.await_state(trial.roll_out({"db.pool": 5000}), "stopped"))
        while not wait([stopped], timeout=0.1).done:
            affected.update(service.name for service in services if service.pool() == 5000)
    stopped.result()
    expect("the number of instances that got the value", 1, len(affected))
    eventually("the pools", [20, 20, 20], lambda: [service.pool() for service in services])


# The slowest cases come first.
CASES = (
    hanging_callback,
    service_late_failure,
    lock_contention,
    failed_callback,
    expired_token,
    late_failure,
    good_rollout,
    wrong_ca,
    unanswered_write,
    wrong_address,
    rejection,
    application_vanishes,
    lock_taken_away,
    rejected_stable_value,
    first_values_are_reverted,
    change,
    spellings,
    keys,
    long_list,
    default_scheme,
    wrong_token,
    wrong_profile,
    wrong_type,
)
