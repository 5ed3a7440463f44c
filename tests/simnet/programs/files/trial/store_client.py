"""Stores texts at the host `server`, and reads back the latest ones that it has acknowledged."""

import itertools
import time

from plain_http import ask

stored: list[str] = []
for number in itertools.count(1):
    time.sleep(0.5)
    try:
        for path in stored[-2:] + stored[: number % 2]:
            status, text = ask("server", 8080, "GET", path)
            # A server that dies may send only the beginning.
            if status == 404 or (status == 200 and not (path * 100).encode().startswith(text)):
                print(f"wrong: server has lost {path}")
        path = f"/text-{number}"
        if ask("server", 8080, "PUT", path, (path * 100).encode())[0] < 300:
            stored.append(path)
            print(f"ok {path}")
    except OSError:
        print("no answer")
