"""Creates config maps through a kube-apiserver and checks them, for .ci/trials/kubernetes/try.

usage: objects.py PORT WORK_DIRECTORY ready | load MEGABYTES | kill PID | verify
Every acknowledged create is recorded in WORK_DIRECTORY/created, with its resource version.
"""
import base64
import http.client
import itertools
import json
import os
import re
import signal
import ssl
import sys
import threading
import time
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

PORT, WORK = int(sys.argv[1]), Path(sys.argv[2])
MAPS = '/api/v1/namespaces/default/configmaps'
QUIET = '/api/v1/namespaces/default/limitranges'
WRITERS = 4
OBJECT_BYTES = 250_000
PATIENCE_SECONDS = 120


def tls_context():
    config = (WORK / 'super-admin.conf').read_text()
    pem = WORK / 'super-admin.pem'
    pem.write_bytes(b''.join(map(base64.b64decode, re.findall(r'client-(?:certificate|key)-data: (\S+)', config))))
    context = ssl.create_default_context(cafile=WORK / 'pki/ca.crt')
    context.load_cert_chain(pem)
    return context


TLS = tls_context()
local = threading.local()


class Refused(Exception):
    pass


def connect():
    return http.client.HTTPSConnection('127.0.0.1', PORT, context=TLS, timeout=PATIENCE_SECONDS)


def call(path, body=None, view='PartialObjectMetadata'):
    """Asks for metadata only, unless the view is None."""
    if not hasattr(local, 'connection'):
        local.connection = connect()
    accept = f'application/json;as={view};g=meta.k8s.io;v=v1' if view else 'application/json'
    headers = {'Content-Type': 'application/json', 'Accept': accept}
    local.connection.request('POST' if body else 'GET', path, body and json.dumps(body), headers)
    response = local.connection.getresponse()
    content = response.read()
    if response.status >= 300:
        raise Refused(f'{path}: {response.status} {content[-1500:].decode()}')
    return content


def list_metadata(path):
    return json.loads(call(path, view='PartialObjectMetadataList'))


def create(name, size):
    """The content is random, so that nothing can compress it, and ends with the name."""
    content = base64.b64encode(os.urandom(size * 3 // 4)).decode() + name
    created = json.loads(call(MAPS, {'metadata': {'name': name}, 'data': {'content': content}}))
    with open(WORK / 'created', 'a') as record:
        record.write(f'{name} {created["metadata"]["resourceVersion"]}\n')


def wait_until(what, condition):
    limit = time.monotonic() + PATIENCE_SECONDS
    while not condition():
        if time.monotonic() > limit:
            sys.exit(f'gave up waiting until {what}')
        time.sleep(0.2)


def is_compacted(version):
    try:
        list_metadata(f'{QUIET}?resourceVersion={version}&resourceVersionMatch=Exact')
        return False
    except Refused as refusal:
        if ': 410 ' not in str(refusal):
            raise
        return True


def ready():
    call('/readyz', view=None)


def load(megabytes):
    """No create may fail. A watch of another kind, which sees nothing meanwhile, must outlive the compactions."""
    watch = connect()
    watch.request('GET', f'{QUIET}?watch=1&timeoutSeconds=3600&resourceVersion={list_metadata(QUIET)["metadata"]["resourceVersion"]}')
    events = watch.getresponse()

    count, began = int(megabytes) * 1_000_000 // OBJECT_BYTES, time.monotonic()
    with ThreadPoolExecutor(WRITERS) as writers:
        list(writers.map(lambda i: create(f'large-{i}', OBJECT_BYTES), range(count)))
    print(f'{count} config maps of {OBJECT_BYTES} bytes in {time.monotonic() - began:.0f} s')

    del local.connection  # it may have timed out
    last = max(int(line.split()[1]) for line in (WORK / 'created').read_text().splitlines())
    wait_until('the creates are compacted', lambda: is_compacted(last - 1))
    list_metadata(QUIET)  # a consistent list makes the API server request the progress of its own watch
    call(QUIET, {'metadata': {'name': 'quiet'}, 'spec': {'limits': []}})
    event = events.readline()
    if b'"ADDED"' not in event:
        sys.exit(f'the watch has ended: {event}')
    # The API server can hide the end of its own watch by listing again.
    if re.search(r'watch chan error.*compacted', (WORK / 'kube-apiserver.log').read_text()):
        sys.exit('a compaction has ended a watch of the API server')


def kill(pid):
    """A create that is in flight may fail, but the writers must be able to go on."""
    acknowledged, failures, done = [], [], threading.Event()

    def write(writer):
        for i in itertools.takewhile(lambda _: not done.is_set(), itertools.count()):
            try:
                create(f'small-{writer}-{i}', 1_000)
                acknowledged.append(time.monotonic())
            except Refused as refusal:
                failures.append(refusal)

    with ThreadPoolExecutor(WRITERS) as writers:
        running = [writers.submit(write, writer) for writer in range(WRITERS)]
        try:
            wait_until('100 creates are acknowledged', lambda: len(acknowledged) >= 100)
            os.kill(int(pid), signal.SIGKILL)
            before = len(acknowledged)
            wait_until('200 more creates are acknowledged', lambda: len(acknowledged) >= before + 200)
        finally:
            done.set()
        for writer in running:
            writer.result()
    pause = max(later - earlier for earlier, later in zip(acknowledged, acknowledged[1:]))
    print(f'{len(acknowledged)} creates acknowledged, {len(failures)} failed, longest pause {pause:.1f} s')


def verify():
    """Resource version 0 is served from the API server's cache, which it fills with one large range."""
    created = dict(line.split() for line in (WORK / 'created').read_text().splitlines())
    items = list_metadata(MAPS + '?resourceVersion=0')['items']
    listed = {item['metadata']['name']: item['metadata']['resourceVersion'] for item in items}
    lost = [name for name, version in created.items() if listed.get(name) != version]
    if lost:
        sys.exit(f'{len(lost)} of {len(created)} config maps are lost, such as {lost[0]}')
    for name in list(created)[::50]:
        if not json.loads(call(f'{MAPS}/{name}?resourceVersion=0', view=None))['data']['content'].endswith(name):
            sys.exit(f'{name} has the wrong content')
    print(f'all {len(created)} config maps are there')


{'ready': ready, 'load': load, 'kill': kill, 'verify': verify}[sys.argv[3]](*sys.argv[4:])
