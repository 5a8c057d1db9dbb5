"""The cases for transactions, expiring keys, deleting a prefix, updates, and slips in a write."""

from coordination_cases import LONG_TTL, refused
from trial import Trial
from waiting import eventually, expect, require


def transactions(trial: Trial) -> None:
    adapter, a, b = trial.adapter(), f"{trial.app}/a", f"{trial.app}/b ü"
    reads = [{"op": "get", "key": a}, {"op": "get", "key": b}]
    creation = {"when": [{"key": a, "revision": 0}], "then": [{"op": "put", "key": a, "value": "Grüße"}], "otherwise": reads}
    created = adapter.call("transaction", **creation)
    expect("the first attempt", (True, []), (created["succeeded"], created["values"]))
    again = adapter.call("transaction", **creation)
    expect("the second attempt", (False, ["Grüße", None]), (again["succeeded"], again["values"]))

    move = [{"op": "delete", "key": a}, {"op": "put", "key": b, "value": "moved"}]
    for value, succeeds in (("other", False), ("Grüße", True)):
        conditions = [{"key": a, "value": value}, {"key": a, "revision": created["revision"]}]
        expect(f"a move if a is {value}", succeeds, adapter.call("transaction", when=conditions, then=move, otherwise=[])["succeeded"])
    forbidden = [{"op": "delete", "key": b}, {"op": "put", "key": "forbidden", "value": "1"}]
    refused("forbidden", adapter.fails("transaction", when=[], then=forbidden, otherwise=[]))
    expect("the stored keys", {b: "moved"}, trial.stored_keys())


def expiring_key(trial: Trial) -> None:
    adapter, short, long = trial.adapter(), f"{trial.app}/short", f"{trial.app}/long"
    adapter.call("put", key=long, value="1", ttl=LONG_TTL)
    adapter.call("put", key=short, value="1", ttl=2)
    eventually("the stored keys", {long: "1"}, trial.stored_keys)
    # A TTL of 0 must not make the key permanent.
    adapter.fails("put", key=long, value="7", ttl=0)

    def lease() -> object:
        return trial.cluster.call("GET", f"/v1/kv?prefix={long}")["items"][0].get("lease")

    before = lease()
    adapter.call("update", key=long, workers=1, times=1)
    require(before, "the key has no lease")
    expect("the key and its lease after an update", ({long: "2"}, before), (trial.stored_keys(), lease()))


def deleted_prefix(trial: Trial) -> None:
    adapter, folder = trial.adapter(), f"{trial.app}/a+b &"
    for key in ("/1", "/2", "/sub/3", "", "c"):
        adapter.call("put", key=folder + key, value="1")
    expect("the number of deleted keys", 3, adapter.call("delete-prefix", prefix=f"{folder}/")["deleted"])
    expect("the number the second time", 0, adapter.call("delete-prefix", prefix=f"{folder}/")["deleted"])
    require(adapter.fails("delete-prefix", prefix="").get("type") != "forbidden", "the library asked to delete all keys")
    expect("the stored keys", {folder: "1", f"{folder}c": "1"}, trial.stored_keys())


def contended_update(trial: Trial) -> None:
    adapters, key = [trial.adapter(), trial.adapter()], f"{trial.app}/counter"
    for adapter in adapters:
        adapter.send("update", key=key, workers=3, times=4)
    expect("the errors", [None, None], [adapter.reply().get("error") for adapter in adapters])
    expect("the counter", {key: "24"}, trial.stored_keys())


def every_write_is_fenced(trial: Trial) -> None:
    adapter, name, key = trial.adapter(), trial.app, f"{trial.app}/a"
    writes: dict[str, dict[str, object]] = {
        "delete-prefix": {"prefix": f"{name}/"},
        "put": {"key": key, "value": "1", "ttl": LONG_TTL},
        "transaction": {"when": [], "then": [{"op": "put", "key": key, "value": "2"}], "otherwise": []},
        "update": {"key": key, "workers": 1, "times": 1},
    }
    token = adapter.call("lock", name=name, ttl=LONG_TTL, wait=0)["token"]
    for op, arguments in writes.items():
        adapter.call(op, lock=name, **arguments)
    trial.cluster.call("DELETE", f"/v1/locks/{name}/holders/{token}")
    for op, arguments in writes.items():
        refused("fenced", adapter.fails(op, lock=name, **arguments))
    expect("the stored keys", {key: "3"}, trial.stored_keys())


def slips(trial: Trial) -> None:
    adapter, key = trial.adapter(), f"{trial.app}/a"
    adapter.call("put", key=key, value="kept")
    made = {what: adapter.fails("slip", what=what, key=key) for what in ("empty-condition", "empty-fence")}
    if trial.library in ("python", "node"):
        made |= {what: adapter.fails("slip", what=what, key=key) for what in ("misspelt-option", "extra-argument")}
        right = "if_revision" if trial.library == "python" else "ifRevision"
        require(right in made["misspelt-option"]["error"], f"the error does not name {right}: {made['misspelt-option']}")
    if trial.library == "java":
        adapter.send("slip", what="second-when", key=key)
        require(not adapter.reply().get("succeeded"), "the transaction has dropped its first condition")
    expect("the stored keys", {key: "kept"}, trial.stored_keys())


KEY_CASES = (contended_update, expiring_key, transactions, deleted_prefix, every_write_is_fenced, slips)
