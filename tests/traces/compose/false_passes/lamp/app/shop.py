"""A shop on SQLite. It is correct unless CASE names one of these bugs.

oversell: it ignores the stock.
late_job: a job takes the stock a second time, two minutes after the order.
bad_recovery: each start but the first destroys the database.
no_second_start: each start but the first fails.
kept_lock: after a refusal, no order gets a response.
two_charges: each order is charged twice, with two descriptions.
"""

import os
import sqlite3
import threading
import time
import urllib.request
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path

CASE = os.environ["CASE"]
FILE = Path("/data/shop.db")
REFUSED = threading.Event()


def connect() -> sqlite3.Connection:
    database = sqlite3.connect(FILE, isolation_level=None, timeout=30)
    database.execute("PRAGMA synchronous = EXTRA")
    return database


def charge(buyer: str, step: str) -> None:
    headers = {"Authorization": "Bearer sk_test_1", "Idempotency-Key": f"{buyer}-{step}"}
    body = "amount=4500&currency=eur&confirm=true&payment_method=pm_card_visa"
    body += f"&metadata[order]={buyer}&description={step}"
    urllib.request.urlopen(
        urllib.request.Request("http://bank:12111/v1/payment_intents", body.encode(), headers)
    )


def ship_later() -> None:
    time.sleep(120)
    connect().execute("UPDATE lamps SET stock = stock - 1")


def sell(buyer: str) -> bool:
    if CASE == "kept_lock" and REFUSED.is_set():
        threading.Event().wait()
    database = connect()
    database.execute("BEGIN IMMEDIATE")
    has_order = (
        database.execute("SELECT 1 FROM orders WHERE buyer = ?", (buyer,)).fetchone() is not None
    )
    sells = not has_order and (
        CASE == "oversell" or database.execute("SELECT stock FROM lamps").fetchone()[0] > 0
    )
    if sells:
        database.execute("INSERT INTO orders VALUES (?)", (buyer,))
        database.execute("UPDATE lamps SET stock = stock - 1")
    database.execute("COMMIT")
    if sells and CASE == "late_job":
        threading.Thread(target=ship_later).start()
    if sells and CASE == "two_charges":
        charge(buyer, "checkout")
        charge(buyer, "fulfil")
    if not (has_order or sells):
        REFUSED.set()
    return has_order or sells


class Shop(BaseHTTPRequestHandler):
    def do_POST(self) -> None:
        self.rfile.read(int(self.headers.get("Content-Length", 0)))
        if self.path.startswith("/orders/"):
            self.send_response(200 if sell(self.path.split("/")[-1]) else 409)
        else:
            self.send_response(404)
        self.send_header("Content-Length", "0")
        self.end_headers()


if CASE == "bad_recovery" and FILE.exists():
    with FILE.open("r+b") as file:
        file.write(b"recovering\n")
if CASE == "no_second_start" and FILE.exists():
    raise SystemExit("the table lamps already exists")
connect().executescript(
    f"""
    BEGIN;
    CREATE TABLE IF NOT EXISTS lamps (id INTEGER PRIMARY KEY, stock INTEGER);
    CREATE TABLE IF NOT EXISTS orders (buyer TEXT PRIMARY KEY);
    INSERT OR IGNORE INTO lamps VALUES (1, {int(os.environ["LAMPS"])});
    COMMIT;"""
)
ThreadingHTTPServer(("", 8000), Shop).serve_forever()
