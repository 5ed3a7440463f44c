"""POST /buy/NAME runs the checkout that CASE names. GET /audit answers 409 if the data is wrong."""

import os
import time
from http.server import BaseHTTPRequestHandler, HTTPServer

if os.environ["STORE"] == "redis":
    import redis_checkouts as checkouts
else:
    import sql_checkouts as checkouts

CASE = os.environ["CASE"]


class Shop(BaseHTTPRequestHandler):
    def answer(self, status, text):
        self.send_response(status)
        self.send_header("Content-Length", len(text) + 1)
        self.end_headers()
        self.wfile.write(f"{text}\n".encode())

    def do_POST(self):
        self.answer(200, checkouts.run(getattr(checkouts, CASE), self.path.split("/")[-1]))

    def do_GET(self):
        is_right, state = checkouts.audit(CASE) if self.path == "/audit" else (True, "ready")
        self.answer(200 if is_right else 409, state)

    def log_message(self, *_):
        pass


while not checkouts.set_up():
    time.sleep(0.2)
server = HTTPServer(("", 8000), Shop)
os.fork()  # two processes, each with one request at a time
server.serve_forever()
