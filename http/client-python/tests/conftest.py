import os

import pytest
from fake_node import FakeNode

import parley


@pytest.fixture(autouse=True)
def _without_variables(monkeypatch):
    for name in [name for name in os.environ if name.startswith("PARLEY_")]:
        monkeypatch.delenv(name)


@pytest.fixture
def node():
    node = FakeNode()
    yield node
    node.stop()


@pytest.fixture
def other():
    node = FakeNode()
    yield node
    node.stop()


@pytest.fixture
def client(node):
    with parley.Client(node.url, name="web-1", timeout=2) as client:
        yield client
