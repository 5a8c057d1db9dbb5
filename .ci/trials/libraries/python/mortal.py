"""mortal APPLICATION STYLE: ends as its input says. ../README.md describes it."""

import signal
import sys

import parley

application, style = sys.argv[1:]
client = parley.Client()
client.bind(application, "prod", on_change=lambda config: print("pool", config["db.pool"]))
if style == "careful":
    for number in (signal.SIGTERM, signal.SIGINT):
        signal.signal(number, lambda *_: sys.exit())
try:
    code = int(input())
finally:
    if style == "careful":
        client.close()
sys.exit(code)
