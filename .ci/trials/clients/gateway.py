#!/usr/bin/python3
"""gateway.py ENDPOINT [API_PATH]: what programs do with etcd3gw, which speaks JSON, and what they get."""
import sys
import threading
import urllib.parse

import etcd3gw

endpoint = urllib.parse.urlsplit(sys.argv[1])
client = etcd3gw.client(host=endpoint.hostname, port=endpoint.port)
if sys.argv[2:]:
    client.api_path = sys.argv[2]  # its default was dropped by etcd 3.4

print("create", client.create("gw/color", "blue"), "again", client.create("gw/color", "green"))
print("replace", client.replace("gw/color", "blue", "black"), "again", client.replace("gw/color", "blue", "black"))
print("get", client.get("gw/color"))

lease = client.lease(ttl=20)
client.put("gw/tied", "here", lease=lease)
print("keys of the lease", lease.keys(), "refreshed", lease.refresh())
print("prefix", [(value, item["key"]) for value, item in client.get_prefix("gw/")])
print("revoke", lease.revoke(), client.get("gw/tied"))

lock, other = client.lock("gw", ttl=20), client.lock("gw", ttl=20)
print("lock", lock.acquire(), "by another", other.acquire(), "held", lock.is_acquired())
print("release", lock.release(), "by another", other.acquire(), other.release())

events, cancel = client.watch("gw/size")
# It begins at some time after the call.
written = threading.Event()
writer = threading.Thread(target=lambda: [client.put("gw/size", "1") for _ in iter(lambda: written.wait(0.2), True)])
writer.start()
event = next(events)
written.set()
writer.join()
cancel()
print("watch", event["kv"]["key"], event["kv"]["value"])
print("delete", client.delete("gw/color"), client.delete("gw/color"))
