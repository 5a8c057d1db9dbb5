"""Prints the pool size of the application "orders" at the start and after each change. Needs Python 3.9 or newer."""
import http.client, json, os, pathlib, sys, time, urllib.request


def follow(application, profile):
    nodes = os.environ.get("PARLEY_ENDPOINT", "http://127.0.0.1:7070").split(",")
    headers = {"Prefer": "wait=10"}
    if path := os.environ.get("PARLEY_ACCESS_FILE"):
        headers["Authorization"] = pathlib.Path(path).read_text().removeprefix("Authorization:").strip()
    while True:
        node = nodes[0]
        url = f"{node}/v1/config-apps/{application}?profiles={profile}&secrets=open"
        try:
            with urllib.request.urlopen(urllib.request.Request(url, headers=headers), timeout=15) as response:
                config = json.load(response)
                headers["If-None-Match"] = response.headers["ETag"]
            yield config
        except (OSError, http.client.HTTPException) as error:
            if getattr(error, "code", None) != 304:  # urllib also raises an error for "not modified".
                print(f"{node}: {error}", file=sys.stderr)
                nodes.append(nodes.pop(0))
                time.sleep(1)


for config in follow("orders", "prod"):
    print("pool", config.get("db.pool"), flush=True)
