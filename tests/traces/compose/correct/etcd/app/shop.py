"""Sells three seats, each a key of etcd. A buyer who asks again gets the same answer."""

import json
from base64 import b64encode
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from urllib.request import urlopen


def encoded(text):
    return b64encode(text.encode()).decode()


def etcd(operation, request):
    with urlopen(f"http://store:2379/v3/kv/{operation}", json.dumps(request).encode(), 3) as answer:
        return json.load(answer)


SEATS = [encoded(f"seat{number}") for number in range(3)]


def owner_of(seat):
    return etcd("range", {"key": seat}).get("kvs", [{}])[0].get("value")


def takes(seat, buyer):
    is_free = {"key": seat, "target": "CREATE", "createRevision": 0}
    etcd("txn", {"compare": [is_free], "success": [{"requestPut": {"key": seat, "value": buyer}}]})
    return owner_of(seat) == buyer


class Shop(BaseHTTPRequestHandler):
    def answer(self, text):
        self.send_response(200)
        self.send_header("Content-Length", len(text))
        self.end_headers()
        self.wfile.write(text.encode())

    def do_GET(self):
        self.answer(str(sum(owner_of(seat) is not None for seat in SEATS)))

    def do_POST(self):
        buyer = encoded(self.path)
        self.answer("sold" if any(takes(seat, buyer) for seat in SEATS) else "sold out")


ThreadingHTTPServer(("", 8000), Shop).serve_forever()
