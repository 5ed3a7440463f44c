"""The client of the payment provider."""

import hashlib
import hmac
import http.client
import json
from typing import Any
from urllib.parse import urlencode


class Unknown(Exception):
    """The request may or may not have been carried out."""


def call(method: str, path: str, form: dict[str, Any] | None = None, key: str = "") -> Any:
    """Returns the object, or one with `error` if the bank has refused for good."""
    headers = {"Authorization": "Bearer sk_test_courses"}
    if method == "POST":
        headers["Content-Type"] = "application/x-www-form-urlencoded"
    if key:
        headers["Idempotency-Key"] = key
    link = http.client.HTTPConnection("bank", 12111, timeout=4)
    try:
        link.request(method, f"/v1/{path}", urlencode(form) if form else None, headers)
        answer = link.getresponse()
        if answer.status not in (200, 400, 402):
            raise Unknown(f"the bank answers {answer.status}")
        return json.loads(answer.read())
    except (OSError, http.client.HTTPException, ValueError) as error:
        raise Unknown(repr(error)) from error
    finally:
        link.close()


def is_signed(body: bytes, header: str) -> bool:
    parts = dict(part.partition("=")[::2] for part in header.split(","))
    signed = parts.get("t", "").encode() + b"." + body
    expected = hmac.new(b"whsec_test", signed, hashlib.sha256).hexdigest()
    return hmac.compare_digest(expected, parts.get("v1", ""))
