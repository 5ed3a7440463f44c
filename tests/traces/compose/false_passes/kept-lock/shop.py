"""A failed call to the warehouse leaves the lock taken, so no later purchase gets a response."""

import os
import sys
import threading
import urllib.request
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer

lock = threading.Lock()


def reserve() -> int:
    lock.acquire()
    try:
        urllib.request.urlopen("http://warehouse:8000/reserve", b"", timeout=5)
    except OSError:
        if os.environ["REPAIRED"] == "yes":
            lock.release()
        return 503
    lock.release()
    return 200


class Handler(BaseHTTPRequestHandler):
    def do_GET(self) -> None:
        self.respond(200)

    def do_POST(self) -> None:
        self.respond(reserve() if sys.argv[1] == "shop" else 200)

    def respond(self, status: int) -> None:
        self.send_response(status)
        self.send_header("Content-Length", "0")
        self.end_headers()


ThreadingHTTPServer(("", 8000), Handler).serve_forever()
