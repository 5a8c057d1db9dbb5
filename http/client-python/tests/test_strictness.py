"""The library refuses what it does not understand, before it sends anything."""

import asyncio
import enum
import functools
import importlib
import inspect
import math
import pkgutil
import re
import threading
from datetime import timedelta

import pytest
from fake_node import SECRET, LockService, problem

import parley
from parley.testing import FakeBinding


def public_calls():
    """Yields a title, a function and the arguments that stand for `self`. Nothing is listed by hand."""
    names = [each.name for each in pkgutil.iter_modules(parley.__path__) if not each.name.startswith("_")]
    for module in [parley, *(importlib.import_module(f"parley.{name}") for name in names)]:
        for name, member in vars(module).items():
            is_exported = module is parley or getattr(member, "__module__", None) == module.__name__
            if name.startswith("_") or not callable(member) or not is_exported:
                continue
            yield name, member, ()
            for method, function in inspect.getmembers(member, inspect.isroutine) if inspect.isclass(member) else ():
                if not method.startswith("_"):
                    is_unbound = not inspect.isbuiltin(function) and not inspect.ismethod(function)
                    yield f"{name}.{method}", function, (member.__new__(member),) * is_unbound


CALLS = {title: (function, receiver) for title, function, receiver in public_calls()}


def parameters_of(function, receiver):
    """Returns None for what a class inherits from the standard library."""
    code = function.__init__ if inspect.isclass(function) else function
    if not getattr(code, "__module__", "").startswith("parley."):
        return None
    return list(inspect.signature(function).parameters.values())[len(receiver) :]


def test_the_search_finds_functions_constructors_and_methods():
    assert CALLS.keys() >= {*parley.__all__, "Keys.put", "Term.on_stop", "FakeBinding", "FakeBinding.set", "Values.get"}


@pytest.mark.parametrize("title", CALLS)
def test_every_call_refuses_a_misspelt_option_and_names_the_right_one(title):
    function, receiver = CALLS[title]
    parameters = parameters_of(function, receiver)
    with pytest.raises(TypeError, match="keyword" if parameters is None else "has no option 'misspelt'"):
        function(*receiver, misspelt=1)
    for name in [each.name for each in parameters or () if each.kind is not each.VAR_POSITIONAL]:
        for slip in (name[:-1], name[0] + name, name.upper()):
            with pytest.raises(TypeError, match=f"has no option '{slip}'; did you mean '{name}'"):
                function(*receiver, **{slip: 1})


@pytest.mark.parametrize("title", [title for title in CALLS if parameters_of(*CALLS[title])])
def test_no_call_takes_none_as_a_condition_or_a_fence(title):
    function, receiver = CALLS[title]
    for name in [each.name for each in parameters_of(function, receiver)]:
        if name.startswith("if_") or name in ("lock", "when", "revision"):
            with pytest.raises(TypeError, match=f"{name} must be .*, not None"):
                function(*receiver, **{name: None})


async def coroutine(*_):
    pass


def generator(*_):
    yield


async def async_generator(*_):
    yield


class AsyncCallable:
    async def __call__(self, *_):
        pass


SLIPS = {
    "pass the profiles as further arguments": lambda client: client.bind("orders", env="prod"),
    "each of profiles must be str, not list of str": lambda client: client.bind("orders", ["prod"]),
    "each of profiles must be str, not function": lambda client: client.bind("orders", "prod", generator),
    "health_check must be a function or None, not bool": lambda client: client.bind("orders", health_check=False),
    "did you mean 'lock'": lambda client: client.keys.put("a", "1", term=1),
    "did you mean 'if_revision'": lambda client: client.keys.put("a", "1", revision=1),
    "did you mean 'wait'": lambda client: client.lock("a", timeout=1),
    "put(key, value) has got an extra argument; its options are if_revision=": lambda c: c.keys.put("a", "1", 0),
    "lock(name) has got an extra argument": lambda client: client.lock("a", print),
    "transaction() has got an extra argument": lambda client: client.keys.transaction([parley.Absent("a")]),
    "if_revision must be an integer, not bool": lambda client: client.keys.put("a", "1", if_revision=False),
    "if_revision must be an integer, not str": lambda client: client.keys.delete("a", if_revision=SECRET),
    "(each item Lock), not str": lambda client: client.keys.put("a", "1", lock=""),
    "(each item Lock), not list of None": lambda client: client.keys.put("a", "1", lock=[None]),
    "the list of locks is empty": lambda client: client.keys.update("a", str, lock=[]),
    "(str, an integer), not tuple of str and None": lambda client: client.config.delete("a", if_unchanged=("a", None)),
    "(str, an integer), not tuple": lambda client: client.config.delete("a", if_unchanged=()),
    "delete must be a list": lambda client: client.config.set_cluster_wide({}, delete="abc"),
    "wait_for_all must be True or False": lambda client: client.config.delete("a", wait_for_all="false"),
    "when must be a list": lambda client: client.keys.transaction(when=parley.Absent("a")),
    "not list of Put": lambda client: client.keys.transaction(when=[parley.Put("a", "1")]),
    "value must be str or bytes, not None": lambda _: parley.HasValue("a", None),
    "the prefix must not be empty": lambda client: client.keys.delete_prefix(""),
    "prefix must be str, not None": lambda client: client.keys.list(None),
    "1 to 86400 seconds, not 0": lambda client: client.keys.put("a", "1", ttl=0),
    "1 to 86400 seconds, not inf": lambda client: client.keys.put("a", "1", ttl=math.inf),
    "wait must be a number, not NaN": lambda client: client.lock("a", wait=math.nan),
    "wait must be a number, not bool": lambda client: client.lock("a", wait=True),
    "wait must be a number, not timedelta": lambda client: client.lock("a", wait=timedelta(1)),
    "a name must not be '.'": lambda client: client.lock("."),
    "3 of 2": lambda client: client.semaphore("a", 2, permits=3),
    "period must be a number or timedelta": lambda client: client.once_per("a", print, 60),
    "must take no arguments": lambda client: client.lock("a", on_lost=lambda lock: None),
    "must take the arguments (value)": lambda client: client.bind("orders", health_check=lambda: True),
}


@pytest.mark.parametrize("message", SLIPS)
def test_a_slip_sends_nothing(node, client, message):
    with pytest.raises((TypeError, ValueError), match=re.escape(message)) as raised:
        SLIPS[message](client)
    assert not node.requests and SECRET not in str(raised.value)


def test_no_call_takes_a_callback_whose_body_would_never_run(node, client):
    for callback in (coroutine, functools.partial(coroutine), AsyncCallable(), generator, async_generator):
        for call in (
            *(
                lambda it, name=name: client.bind("a", **{name: it})
                for name in ("validate", "on_change", "health_check")
            ),
            lambda it: client.lock("a", on_lost=it),
            lambda it: client.async_semaphore("a", 2, on_lost=it),
            functools.partial(client.singleton, "a"),
            functools.partial(client.once_per, "a", 60),
            functools.partial(client.on_schedule, "a", "@daily"),
            functools.partial(client.instances, "a"),
            functools.partial(client.keys.update, "a"),
            lambda it: FakeBinding({}, on_change=it),
        ):
            with pytest.raises(TypeError, match=r"on_loop|yield"):
                call(callback)
    assert not node.requests
    with pytest.raises(parley.ConfigError, match="yield"):
        FakeBinding({}, on_change=lambda _: generator())


def test_on_loop_hides_no_slip(client):
    async def main():
        with pytest.raises(TypeError, match="yield"):
            parley.on_loop(async_generator)
        with pytest.raises(TypeError, match=r"\(term\)"):
            client.singleton("a", parley.on_loop(main))

    asyncio.run(main())


def test_the_nearest_innocent_arguments_pass(node, client):
    class Name(str, enum.Enum):
        A = "a"

    node.respond = LockService()
    client.config.set_cluster_wide("a", None, delete={"b"}, allow=("x",), if_unchanged=["a", 0])
    client.config.set_cluster_wide({}, delete=(path for path in "ab"))
    client.keys.put(key=Name.A, value=b"", if_revision=0, ttl=None)
    client.lock("a", wait=-0.01, ttl=3.5, on_lost=threading.Event().set).release()
    parley.Client([node.url], labels={"shard": 3}, ca_file=None).close()


def test_an_endless_timeout_is_endless(node, client):
    async def main():
        callback = parley.on_loop(coroutine, timeout=math.inf)
        return await asyncio.to_thread(client.bind, "orders", on_change=callback, timeout=math.inf)

    node.script(problem(503, "no-quorum"))
    threading.Timer(3.5, setattr, [node, "respond", node.poll]).start()
    assert asyncio.run(main()).value["db.pool"] == 20


def test_a_lock_serves_only_one_with_block(node, client):
    node.respond = LockService()
    lock = client.lock("printer")
    with lock:
        with pytest.raises(parley.ParleyError, match="each with block"), lock:
            pass
        assert lock.held
    released = client.lock("printer")
    released.release()
    for used in (lock, released):
        with pytest.raises(parley.ParleyError, match="each with block"), used:
            pass
