"""JSON over HTTP, for clients and servers."""

import http.client
import json
import re
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from urllib.parse import urlencode


class Unknown(Exception):
    """No usable answer has come, so the request may or may not have been carried out."""


class Refused(Exception):
    def __init__(self, status, reason):
        super().__init__(reason)
        self.status = status


def send(host, method, path, body, headers, timeout):
    connection = http.client.HTTPConnection(host, timeout=timeout)
    try:
        connection.request(method, path, body, headers)
        answer = connection.getresponse()
        content = answer.read()
        if answer.status >= 500:
            raise Unknown(f"{method} {path}: {answer.status}")
        return answer.status, json.loads(content)
    except (OSError, ValueError, http.client.HTTPException) as error:
        raise Unknown(f"{method} {path}: {error!r}") from None
    finally:
        connection.close()


def call(host, method, path, data=None, key=None, timeout=5):
    headers = {"Content-Type": "application/json"}
    if key:
        headers["Idempotency-Key"] = key
    body = None if data is None else json.dumps(data).encode()
    return send(host, method, path, body, headers, timeout)


def partner(method, path, data=None):
    return call("partner:8000", method, path, data)


def bank(method, path, form=None, key=None):
    headers = {"Authorization": "Bearer sk_test_hotel"}
    if form:
        headers["Content-Type"] = "application/x-www-form-urlencoded"
        headers["Idempotency-Key"] = key
    body = urlencode(form).encode() if form else None
    status, answer = send("bank:12111", method, "/v1" + path, body, headers, 5)
    if status not in (200, 402):
        raise Unknown(f"{method} {path}: {status} {answer}")
    return answer


ROUTES = []


def route(method, pattern):
    def add(function):
        ROUTES.append((method, re.compile(pattern), function))
        return function

    return add


class Handler(BaseHTTPRequestHandler):
    timeout = 30
    wbufsize = -1

    def dispatch(self):
        self.body = self.rfile.read(int(self.headers.get("Content-Length", 0)))
        self.data = json.loads(self.body or "{}")
        for method, pattern, function in ROUTES:
            match = pattern.fullmatch(self.path)
            if match and method == self.command:
                return function(self, *match.groups())
        raise Refused(404, "no such page")

    def do_GET(self):
        try:
            status, answer = 200, self.dispatch()
        except Refused as refusal:
            status, answer = refusal.status, {"error": str(refusal)}
        except Exception as error:
            print(self.command, self.path, "failed:", repr(error)[:160])
            status, answer = 503, {"error": "please try again"}
        content = json.dumps(answer).encode()
        self.send_response(status)
        self.send_header("Content-Type", "application/json")
        self.send_header("Content-Length", str(len(content)))
        self.end_headers()
        self.wfile.write(content)

    do_POST = do_GET

    def log_message(self, *arguments):
        pass


class Server(ThreadingHTTPServer):
    request_queue_size = 64

    def handle_error(self, request, address):
        pass  # The proxy's health checks reset their connections.


def serve():
    Server(("", 8000), Handler).serve_forever(poll_interval=60)
