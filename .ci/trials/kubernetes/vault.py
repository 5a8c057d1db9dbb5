"""Initializes a Vault at the given port, and reads a secret back after sealing and unsealing it, which empties its cache."""
import json
import sys
import time
import urllib.request

headers = {}


def call(path, body=None):
    data = None if body is None else json.dumps(body).encode()
    request = urllib.request.Request(f'http://127.0.0.1:{sys.argv[1]}/v1/{path}', data, headers)
    return json.loads(urllib.request.urlopen(request, timeout=60).read() or '{}')


def unseal(key):
    """Vault serves only after it has taken its lock in the store."""
    call('sys/unseal', {'key': key})
    limit = time.monotonic() + 60
    while not call('sys/leader').get('is_self') or call('sys/health?standbyok=true')['standby']:
        if time.monotonic() > limit:
            sys.exit('Vault does not become the active node')
        time.sleep(0.2)


keys = call('sys/init', {'secret_shares': 1, 'secret_threshold': 1})
headers['X-Vault-Token'] = keys['root_token']
unseal(keys['keys'][0])
call('sys/mounts/secret', {'type': 'kv'})
call('secret/database', {'password': 'blue'})
call('sys/seal', {})
unseal(keys['keys'][0])
found = call('secret/database')['data']
if found != {'password': 'blue'}:
    sys.exit(f'Vault returns {found}')
