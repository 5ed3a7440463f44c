"""The client for the payment provider."""
import http.client
import json
import urllib.parse


class Unknown(Exception):
    """The bank may or may not have done it."""


def call(method, path, form=None, key=None):
    headers = {
        "Authorization": "Bearer sk_test_cinema",
        "Content-Type": "application/x-www-form-urlencoded",
    }
    if key:
        headers["Idempotency-Key"] = key
    connection = http.client.HTTPConnection("bank", 12111, timeout=5)
    try:
        body = urllib.parse.urlencode(form).encode() if form else None
        connection.request(method, "/v1/" + path, body, headers)
        answer = connection.getresponse()
        if answer.status not in (200, 402):
            raise Unknown(f"{answer.status} from the bank: {answer.read(200)}")
        return json.load(answer)
    except (OSError, ValueError, http.client.HTTPException) as error:
        raise Unknown(repr(error)) from error
    finally:
        connection.close()
