"""Requests to the shop, for the customers and the audit."""

import http.client
import json
import time
from typing import Any


def ask(path: str, form: dict[str, Any] | None = None) -> Any:
    """Repeats the request until the shop has decided."""
    method, body = ("GET", None) if form is None else ("POST", json.dumps(form).encode())
    while True:
        link = http.client.HTTPConnection("front", timeout=10)
        try:
            link.request(method, path, body, {"Content-Type": "application/json"})
            answer = link.getresponse()
            if answer.status in (200, 404, 409):
                return json.loads(answer.read())
        except (OSError, http.client.HTTPException, ValueError):
            pass
        finally:
            link.close()
        time.sleep(1)
