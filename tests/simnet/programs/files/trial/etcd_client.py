"""Reads and writes registers at the members that the arguments name, and prints the history."""

import base64
import itertools
import json
import random
import socket
import sys
import time

from plain_http import ask

KEYS = "wxyz"
name = socket.gethostname()
members = sys.argv[1:]
unread = ""  # after a failure it reads every key, before a write can hide a loss


def encoded(text: str) -> str:
    return base64.b64encode(text.encode()).decode()


def call(path: str, request: dict[str, str]) -> dict:
    status, body = ask(random.choice(members), 2379, "POST", "/v3/kv/" + path, json.dumps(request).encode())
    if status != 200:
        raise ConnectionError(status)
    return json.loads(body)


for number in itertools.count(1):
    time.sleep(random.uniform(0.03, 0.17) * len(members))
    key = unread[-1] if unread else random.choice(KEYS)
    value = f"{name}-{number}" if not unread and random.random() < 0.5 else None
    # An operation of unknown outcome never ends, so each has a process of its own.
    event = {"process": f"{name}-{number}", "f": "write" if value else "read", "key": key}
    print(json.dumps(event | {"type": "invoke", "value": value}))
    try:
        if value:
            call("put", {"key": encoded(key), "value": encoded(value)})
        else:
            found = call("range", {"key": encoded(key)}).get("kvs")
            value = base64.b64decode(found[0]["value"]).decode() if found else None
        print(json.dumps(event | {"type": "ok", "value": value}))
        print(f"ok {event['f']}")
        unread = unread[:-1]
    except (OSError, ValueError) as error:
        unread = KEYS
        is_unknown = value and not isinstance(error, ConnectionRefusedError)
        print(json.dumps(event | {"type": "info" if is_unknown else "fail", "value": value}))
