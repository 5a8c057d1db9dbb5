import itertools
import queue
import random

import pydantic
import pytest

import parley
from parley._spellings import validate_by_rank
from parley._values import split_dots
from parley.testing import FakeBinding


class Pool(pydantic.BaseModel):
    max_size: int
    host_names: list[str] = []


class Settings(pydantic.BaseModel):
    main_pool: Pool
    units: dict[str, int] = {}


@pytest.mark.parametrize("weaker", [10, "unset"])
def test_a_field_takes_the_stronger_layer_and_a_map_keeps_both_keys(weaker):
    tree = {
        "main_pool": {"max_size": weaker, "host_names": ["a", "b"]},
        "mainPool": {"maxSize": 20, "hostNames": ["c"]},
        "units": {"Mb": 1, "MB": 8},
    }
    ranks = dict.fromkeys(["main_pool.max_size", "main_pool.host_names", "units.Mb"], 1)
    ranks |= dict.fromkeys(["mainPool.maxSize", "mainPool.hostNames[0]", "units.MB"], 3)
    expected = Settings(main_pool=Pool(max_size=20, host_names=["c"]), units={"Mb": 1, "MB": 8})
    assert validate_by_rank(Settings.model_validate, tree, ranks) == expected
    assert validate_by_rank(dict, tree, ranks) == tree


def test_within_one_layer_a_field_keeps_its_own_spelling():
    tree = {"maxSize": 0, "max_size": 1, "max-size": 2}
    for ranks in itertools.product(range(3), repeat=3):
        taken = validate_by_rank(Pool.model_validate, tree, dict(zip(tree, ranks, strict=True))).max_size
        assert taken == (1 if ranks[1] == max(ranks) else ranks.index(max(ranks)))


def test_the_cache_remembers_the_stronger_layer(node, client, tmp_path):
    explained = [{"name": "max_size", "path": "orders/_base/max_size"}, {"name": "maxSize", "path": "orders/default/x"}]
    node.publish({"max_size": 10, "maxSize": 20})
    node.respond = lambda request: (200, {}, {"values": explained}) if "explain" in request.path else node.poll(request)
    for _ in ("from the node", "from the cache"):
        with client.bind("orders", validate=Pool.model_validate, cache=tmp_path / "cache") as binding:
            assert binding.value.max_size == 20
        node.stopped.set()


def test_a_map_key_can_keep_its_dots(node, client):
    node.publish({"hosts": {"shop.example": 1, "shop": 2}, "db.names[0]": "a"})
    value = client.bind("orders", validate=dict, keep_dots=True).value
    assert value == {"hosts": {"shop.example": 1, "shop": 2}, "db": {"names": ["a"]}}


def test_a_fake_binding_runs_the_callback_and_keeps_its_values_after_a_rejection():
    seen = []
    with FakeBinding({"db": {"pool": 20}}, on_change=lambda values: seen.append(values["db.pool"])) as binding:
        binding.set({"db/pool": 30})
        with pytest.raises(parley.ConfigError):
            binding.set({})
        binding.reject("too slow")
    assert (seen, dict(binding.value), binding.rejections) == ([20, 30], {"db.pool": 30}, ["too slow"])


@pytest.mark.parametrize("seed", range(20))
def test_maps_keep_the_order_that_the_node_sends(seed):
    chance = random.Random(seed)
    keys = chance.sample(["/login", "/**", "/api/**", "b", "a"], 5)
    tree = {"z": {key: 1 for key in keys}, **{f"rules.{key}": 2 for key in keys}, "level": 3, "level.org": 4}

    split = split_dots(tree)

    assert list(split) == ["z", "rules", "level", "level.org"]
    assert list(split["z"]) == list(split["rules"]) == keys


def test_a_reordered_map_is_a_change(node, client):
    node.publish({"rules./login": "open", "rules./**": "closed"})
    seen = queue.Queue()
    with client.bind("orders", on_change=lambda values: seen.put(list(values))):
        assert seen.get(timeout=10) == ["rules./login", "rules./**"]
        node.publish({"rules./**": "closed", "rules./login": "open"})
        assert seen.get(timeout=10) == ["rules./**", "rules./login"]
