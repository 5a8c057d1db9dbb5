import base64
import shutil
import ssl
import subprocess
import threading
import time

import pytest
from fake_node import DROP, HANG, SECRET, FakeNode, problem

import parley

WRITTEN = (200, {}, {"revision": 5})


@pytest.mark.parametrize("fault", [HANG, DROP, problem(503, "no-quorum"), problem(429, "too-many-open")])
def test_a_write_moves_to_another_node_with_the_same_key_and_stays_there(node, other, fault):
    node.script(fault)
    other.script(WRITTEN)
    with parley.Client([node.url, other.url], timeout=5) as client:
        assert client.keys.put("a", "1") == client.keys.put("a", "2") == 5
    keys = [request.headers["Idempotency-Key"] for request in node.requests + other.requests]
    assert len(keys) == 3 and keys[0] == keys[1] != keys[2]


@pytest.mark.parametrize(
    ("responses", "outcome"),
    [
        ([problem(503, "no-leader")], "not-applied"),
        ([problem(403, "forbidden")], "not-applied"),
        ([DROP, problem(412, "precondition-failed")], "not-applied"),
        ([DROP, problem(401, "unauthenticated")], "unknown"),
        ([problem(504, "unknown-outcome"), problem(503, "no-leader")], "unknown"),
        ([HANG], "unknown"),
        ([(200, {"Parley-Node": ""}, b"<html>")], "unknown"),
    ],
)
def test_an_error_says_whether_the_write_happened(node, responses, outcome):
    node.script(*responses)
    with pytest.raises(parley.ParleyError) as raised:
        parley.Client(node.url, timeout=1).keys.put("a", "1")
    assert raised.value.outcome == outcome


def test_a_write_to_a_node_that_has_stopped_is_not_applied(node, client):
    response = b'HTTP/1.1 200 OK\r\nParley-Node: n\r\nContent-Length: 14\r\n\r\n{"revision":1}'
    node.script(lambda connection: connection.sendall(response))
    client.keys.put("a", "1")
    node.stop()
    time.sleep(0.2)
    with pytest.raises(ConnectionError, match=node.url) as raised:
        client.keys.put("a", "2")
    assert raised.value.outcome == "not-applied"


def test_a_slow_node_gets_more_time_on_the_next_pass(node):
    node.respond = lambda _: time.sleep(2.3) or WRITTEN
    assert parley.Client(node.url, timeout=8).keys.put("a", "1") == 5


def test_a_trickling_response_ends_at_the_timeout(node, client):
    def trickle(connection):
        for byte in b"HTTP/1.1 200 OK\r\n" + b"a" * 100:
            connection.send(bytes([byte]))
            time.sleep(0.1)

    node.script(trickle)
    began = time.monotonic()
    with pytest.raises(parley.UnavailableError):
        client.keys.get("a")
    assert time.monotonic() - began < 5


def test_a_truncated_value_is_read_again(node, client):
    head = b'HTTP/1.1 200 OK\r\nParley-Node: n\r\nETag: "3"\r\nContent-Length: 5\r\n\r\n'
    node.script(lambda connection: connection.sendall(head + b"he"), (200, {"ETag": 'W/"3"'}, b"hello"))
    assert client.keys.get("a") == parley.Entry("a", b"hello", 3)


def test_only_a_node_can_say_that_a_key_is_missing(node, client):
    node.script(problem(404, "no-such-key"), (404, {}, b"<html>"))
    assert client.keys.get("a") is None
    with pytest.raises(parley.ParleyError, match="not like a Parley node"):
        client.keys.get("a")


def test_conditions_and_unusual_keys(node, client):
    node.script(WRITTEN)
    client.keys.put("a//../ü ?", b"", if_revision=0)
    client.keys.delete("a", if_revision=4)
    put, delete = node.requests
    assert put.path == put.headers["Parley-Path"] == "/v1/kv/a//%2E%2E/%C3%BC%20%3F"
    assert (put.headers["If-None-Match"], delete.headers["If-Match"]) == ("*", '"4"')


def test_lists_all_pages(node, client):
    def page(key, following):
        items = [{"key": key, "value_base64": "/w==", "mod_revision": 1}]
        return 200, {}, {"revision": 1, "items": items, "next": following}

    node.script(page("a", "x"), page("b", None))
    assert [(entry.key, entry.value) for entry in client.keys.list("")] == [("a", b"\xff"), ("b", b"\xff")]
    assert node.requests[1].path.endswith("&after=x")


def changes(revision, *keys):
    events = [{"type": "put", "key": key, "value_base64": base64.b64encode(b"1").decode()} for key in keys]
    return 200, {}, {"revision": revision, "events": events, "next": revision + 1}


def test_a_watch_resumes_where_it_was_and_can_be_closed(node, client):
    node.script(changes(4), DROP, changes(6, "a", "b"), problem(401, "unauthenticated"), changes(9, "c"), HANG)
    watch = client.keys.watch("")
    assert [next(watch).key, next(watch).key] == ["a", "b"]
    with pytest.raises(parley.AccessError):
        next(watch)
    threading.Timer(0.5, client.close).start()
    assert [(change.key, change.revision) for change in watch] == [("c", 9)]
    starts = [request.path.partition("from=")[2].partition("&")[0] for request in node.requests]
    assert starts[:5] == ["", "5", "5", "7", "7"]


def test_a_watch_ends_at_another_log(node, client):
    former, new = (200, {"Parley-Log": "former"}, changes(4)[2]), (200, {"Parley-Log": "new"}, changes(9, "b")[2])
    node.script(former, changes(5, "a"), new)
    watch = client.keys.watch("", start=5)
    assert next(watch).key == "a"
    assert node.requests[0].path.endswith("wait=0s&consistency=stale")
    with pytest.raises(parley.ParleyError) as raised:
        next(watch)
    assert raised.value.type == "compacted"


def test_a_watch_waits_through_a_loss_of_the_quorum(node):
    polls = iter([changes(4), changes(5, "a")])
    node.respond = lambda request: next(polls) if "consistency=stale" in request.path else problem(503, "no-quorum")
    with parley.Client(node.url, timeout=2) as client:
        assert next(client.keys.watch("", start=5)).key == "a"


def test_a_watch_leaves_a_node_that_is_cut_off(node, other):
    node.respond = lambda request: problem(503, "no-quorum") if request.path == "/readyz" else changes(4)
    other.script(changes(5, "a"))
    with parley.Client([node.url, other.url]) as client:
        threading.Thread(target=lambda: node.stopped.wait(5) or client.close()).start()
        assert next(client.keys.watch("")).key == "a"


def test_the_access_file_is_read_for_each_request_and_never_quoted(node, tmp_path, monkeypatch):
    file = tmp_path / "access"
    monkeypatch.setenv("PARLEY_ACCESS_FILE", str(file))
    monkeypatch.setenv("PARLEY_CLIENT", "web-1,zone=a")
    client = parley.Client(node.url)
    node.script(WRITTEN)
    for content, token in {"Authorization: Bearer parley_a\r\n": "parley_a", "eyJ.b.c": "eyJ.b.c"}.items():
        file.write_text(content)
        client.keys.put("a", "1")
        assert node.requests[-1].headers["Authorization"] == f"Bearer {token}"
    assert node.requests[-1].headers["Parley-Client"] == "web-1,zone=a"
    file.write_text(SECRET)
    for wrong in (client, parley.Client(node.url, access_file=SECRET)):
        with pytest.raises(PermissionError) as raised:
            wrong.keys.get("a")
        assert SECRET not in str(raised.value)


def test_the_access_file_is_utf_8_or_marked_utf_16(node, tmp_path):
    file = tmp_path / "access"
    line = f"Authorization: Bearer {SECRET}\r\n"
    node.script(WRITTEN)
    with parley.Client(node.url, access_file=file) as client:
        for encoding in ("utf-8", "utf-16-le", "utf-16-be"):
            file.write_bytes(f"\ufeff{line}".encode(encoding))
            client.keys.put("a", "1")
            assert node.requests[-1].headers["Authorization"] == f"Bearer {SECRET}"
        for content in (line.encode("utf-16-le"), line.encode("utf-32"), line.encode() + b"\xe4"):
            file.write_bytes(content)
            with pytest.raises(parley.AccessError, match=r"access .*; save it as UTF-8") as raised:
                client.keys.put("a", "1")
            assert SECRET not in str(raised.value)


@pytest.mark.parametrize("endpoint", ["ftp://n1", "n1:port", "n1,", "a..b", "http://[", f"https://me:{SECRET}@n1"])
def test_a_malformed_endpoint_is_refused(endpoint):
    with pytest.raises(ValueError, match="must be a URL") as raised:
        parley.Client(endpoint)
    assert SECRET not in str(raised.value)


@pytest.mark.parametrize("variable", ["PARLEY_CA_FILE", "PARLEY_CERTIFICATE_FILE"])
def test_a_ca_file_or_a_certificate_makes_https_the_default_scheme(node, variable, monkeypatch):
    address = node.url.removeprefix("http://")
    node.script(WRITTEN)
    with parley.Client(address) as client:
        assert client.keys.put("a", "1") == 5
    monkeypatch.setenv(variable, "missing.pem")
    with parley.Client(node.url) as client:
        assert client.keys.put("a", "1") == 5
    with parley.Client(address, timeout=1) as client, pytest.raises(Exception, match="cannot load the certificates"):
        client.keys.put("a", "1")
    assert len(node.requests) == 2


def test_trusts_only_the_current_ca_file_and_presents_a_certificate(tmp_path, monkeypatch):
    for name in ("node", "stranger"):
        command = f"openssl req -x509 -newkey ed25519 -nodes -subj /CN={name} -keyout {name}.key -out {name}.pem"
        options = ["-addext", "subjectAltName=IP:127.0.0.1"]
        subprocess.run(command.split() + options, cwd=tmp_path, check=True, capture_output=True)
    tls = ssl.create_default_context(ssl.Purpose.CLIENT_AUTH, cafile=tmp_path / "stranger.pem")
    tls.verify_mode = ssl.CERT_REQUIRED
    tls.load_cert_chain(tmp_path / "node.pem", tmp_path / "node.key")
    monkeypatch.setenv("PARLEY_CERTIFICATE_FILE", str(tmp_path / "stranger.pem"))
    monkeypatch.setenv("PARLEY_CERTIFICATE_KEY_FILE", str(tmp_path / "stranger.key"))
    node = FakeNode(tls)
    node.script(WRITTEN)
    with parley.Client(node.url, ca_file=tmp_path / "ca.pem") as client:
        with pytest.raises(parley.AccessError, match=r"ca\.pem"):
            client.keys.put("a", "1")
        shutil.copy(tmp_path / "stranger.pem", tmp_path / "ca.pem")
        began = time.monotonic()
        with pytest.raises(ConnectionError, match="PARLEY_CA_FILE"):
            client.keys.put("a", "1")
        assert time.monotonic() - began < 10
        shutil.copy(tmp_path / "node.pem", tmp_path / "ca.pem")
        assert client.keys.put("a", "1") == client.keys.put("a", "2")
    assert len({request.port for request in node.requests}) == 1
    node.stop()


def test_trusts_an_intermediate_authority_without_its_root_but_not_its_sibling(tmp_path):
    for name, issuer in (("root", ""), ("issuer", "root"), ("sibling", "root"), ("node", "issuer")):
        command = f"openssl req -x509 -newkey ed25519 -nodes -subj /CN={name} -keyout {name}.key -out {name}.pem"
        command += " -addext subjectAltName=IP:127.0.0.1" + (issuer and f" -CA {issuer}.pem -CAkey {issuer}.key")
        subprocess.run(command.split(), cwd=tmp_path, check=True, capture_output=True)
    tls = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    tls.load_cert_chain(tmp_path / "node.pem", tmp_path / "node.key")
    node = FakeNode(tls)
    node.script(WRITTEN)
    with parley.Client(node.url, ca_file=tmp_path / "issuer.pem") as client:
        assert client.keys.put("a", "1")
    with parley.Client(node.url, ca_file=tmp_path / "sibling.pem") as client, pytest.raises(ConnectionError):
        client.keys.put("a", "1")
    node.stop()
