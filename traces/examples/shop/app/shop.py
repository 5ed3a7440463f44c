"""POST /NAME sells a seat. 200: it is yours and paid; 409: sold out; 503: ask again."""

import os
import uuid
from contextlib import closing
from http.client import HTTPConnection, HTTPException
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from urllib.parse import urlencode

import psycopg2
from psycopg2.extensions import connection

LOCK_THE_ROW = os.environ["LOCK_THE_ROW"] == "yes"
KEEP_THE_KEY = os.environ["KEEP_THE_KEY"] == "yes"


def reserve(database: connection, buyer: str) -> bool:
    with database, database.cursor() as sql:  # one transaction
        # The first mistake: a transaction alone does not keep others from reading the same number.
        sql.execute("SELECT seats FROM concert" + (" FOR UPDATE" if LOCK_THE_ROW else ""))
        [(seats,)] = sql.fetchall()
        sql.execute("SELECT FROM orders WHERE buyer = %s", (buyer,))
        if sql.rowcount == 1:
            return True
        if seats == 0:
            return False
        sql.execute("UPDATE concert SET seats = %s", (seats - 1,))
        sql.execute("INSERT INTO orders VALUES (%s)", (buyer,))
        return True


def charge(buyer: str) -> bool:
    # The second mistake: under a new key, the bank takes a retry for a new purchase.
    key = f"seat-of-{buyer}" if KEEP_THE_KEY else str(uuid.uuid4())
    form = {
        "amount": 4500,
        "currency": "eur",
        "payment_method": "pm_card_visa",
        "confirm": "true",
        "metadata[order]": buyer,
    }
    headers = {
        "Authorization": "Bearer sk_test_1",
        "Idempotency-Key": key,
        "Content-Type": "application/x-www-form-urlencoded",
    }
    with closing(HTTPConnection("bank", 12111, timeout=3)) as bank:
        bank.request("POST", "/v1/payment_intents", urlencode(form), headers)
        return bank.getresponse().status == 200


def sell(buyer: str) -> int:
    with closing(psycopg2.connect(os.environ["DATABASE"])) as database:
        if not reserve(database, buyer):
            return 409
        if not charge(buyer):
            return 503
        with database, database.cursor() as sql:
            sql.execute("UPDATE orders SET paid = true WHERE buyer = %s", (buyer,))
        return 200


class Shop(BaseHTTPRequestHandler):
    def do_POST(self) -> None:
        try:
            status = sell(self.path[1:]) if self.path[1:].isalnum() else 400
        except (OSError, HTTPException, psycopg2.Error):
            status = 503
        self.send_response(status)
        self.end_headers()


ThreadingHTTPServer(("", 8000), Shop).serve_forever()
