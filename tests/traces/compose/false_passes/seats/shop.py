"""Sells one seat, and at most one to a buyer. CASE names a bug.

oversell: it ignores the stock.
late_job: a job takes the stock again, 15 minutes after the order.
procedure: a stored procedure reads the stock without a lock.
"""

import os
import threading
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer

import psycopg2

CASE = os.environ["CASE"]
lock = threading.Lock()
pool = []


def run(statement, *values):
    """Runs it in a transaction of its own, and returns whether it has changed a row."""
    with lock:
        connection = (
            pool.pop() if pool else psycopg2.connect(os.environ["DATABASE_URL"], connect_timeout=3)
        )
        with connection, connection.cursor() as sql:
            sql.execute(statement, values)
        if os.environ["POOL"] == "yes":
            pool.append(connection)
        else:
            connection.close()
        return sql.rowcount != 0


def sell(buyer):
    if CASE == "procedure":
        return run("CALL buy(%s)" if buyer == "ann" else "SELECT buy_in_function(%s)", buyer)
    sold = run(
        """WITH sold AS (UPDATE stock SET free = free - 1 WHERE free > %s RETURNING free)
           INSERT INTO orders SELECT %s FROM sold""",
        -5 if CASE == "oversell" else 0,
        buyer,
    )
    if sold and CASE == "late_job":
        threading.Timer(15 * 60, run, ["UPDATE stock SET free = free - 1"]).start()
    return sold


class Shop(BaseHTTPRequestHandler):
    def do_POST(self):
        try:
            self.send_response(200 if sell(self.path.strip("/")) else 409)
        except psycopg2.Error:
            self.send_response(503)
        self.send_header("Content-Length", "0")
        self.end_headers()


ThreadingHTTPServer(("", 8000), Shop).serve_forever()
