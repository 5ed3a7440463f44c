"""Sells three seats. A buyer who asks again gets the same answer."""

import os
import sqlite3
from http.server import BaseHTTPRequestHandler, HTTPServer


def connect():
    connection = sqlite3.connect("/data/shop.db", timeout=60, isolation_level=None)
    connection.executescript("PRAGMA synchronous = FULL; PRAGMA mmap_size = 1000000")
    return connection


class Shop(BaseHTTPRequestHandler):
    timeout = 3

    def answer(self, text):
        self.send_response(200)
        self.send_header("Content-Length", len(text))
        self.end_headers()
        self.wfile.write(text.encode())

    def do_GET(self):
        self.answer(str(database.execute("SELECT count(*) FROM sales").fetchone()[0]))

    def do_POST(self):
        database.execute(
            "INSERT OR IGNORE INTO sales SELECT ? WHERE (SELECT count(*) FROM sales) < 3",
            [self.path],
        )
        seats = database.execute("SELECT 1 FROM sales WHERE buyer = ?", [self.path]).fetchall()
        self.answer("sold" if seats else "sold out")


database = connect()
database.executescript(
    "PRAGMA journal_mode = WAL; CREATE TABLE IF NOT EXISTS sales (buyer TEXT PRIMARY KEY)"
)
database.close()  # a connection must not cross a fork
server = HTTPServer(("", 8000), Shop)
os.fork()
database = connect()
database.execute("SELECT * FROM sales").fetchall()
server.serve_forever()
