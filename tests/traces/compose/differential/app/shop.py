"""POST /run runs the request of one buyer of /case/program.json. GET /state shows the outcome."""

import time
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path

from program import BUYERS, Program, Session, execute, final_state, run_request

program = Program.from_json(Path("/case/program.json").read_text())
if program.store == "postgres":
    from postgres_session import PostgresSession as Connection
else:
    from mariadb_session import MariaDbSession as Connection


def connect() -> Session:
    while True:
        try:
            return Connection("db")
        except ConnectionError:
            time.sleep(0.5)


class Shop(BaseHTTPRequestHandler):
    def answer(self, text: str) -> None:
        self.send_response(200)
        self.send_header("Content-Length", str(len(text)))
        self.end_headers()
        self.wfile.write(text.encode())

    def do_POST(self) -> None:
        buyer = self.rfile.read(int(self.headers["Content-Length"])).decode()
        seen[buyer] = run_request(program.requests[buyer], sessions[buyer])
        self.answer("done")

    def do_GET(self) -> None:
        self.answer("ready" if self.path == "/ready" else final_state(program, own, seen))

    def log_message(self, *_: object) -> None:
        pass


own = connect()
for statement in program.schema + program.rows:
    execute(own, [statement])
sessions = {buyer: connect() for buyer in BUYERS}
seen: dict[str, list[str]] = {}
ThreadingHTTPServer(("", 8000), Shop).serve_forever()
