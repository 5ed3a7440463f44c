"""Serves the routes of case.py.

An error of a store or of the network is a 503, unless the case has `failed`.
"""
import json
import os
import sqlite3
import sys
import threading
import time
from http.client import HTTPConnection, HTTPException
from http.server import BaseHTTPRequestHandler, HTTPServer, ThreadingHTTPServer
from urllib.parse import parse_qsl, urlencode
import case

case.FIXED = bool(os.environ.get("FIXED"))
ROLE = sys.argv[1]
ERRORS = (OSError, HTTPException, sqlite3.Error)
if "postgres" in case.STORES:
    import psycopg2

    ERRORS += (psycopg2.Error,)
if "mariadb" in case.STORES:
    import pymysql

    ERRORS += (pymysql.Error,)
if "redis" in case.STORES:
    import redis

    ERRORS += (redis.RedisError,)
case.ERRORS = ERRORS


def connect():
    if "postgres" in case.STORES:
        link = psycopg2.connect(host="db", user="shop", dbname="postgres", connect_timeout=5)
        link.autocommit = True
        return link
    if "mariadb" in case.STORES:
        return pymysql.connect(
            host="db",
            user="shop",
            password=os.environ["DB_PASSWORD"],
            database="shop",
            autocommit=True,
        )
    link = sqlite3.connect("/data/shop.db", timeout=10, isolation_level=None)
    link.execute("PRAGMA synchronous = extra")
    return link


class Work:
    """The connections of one request or job."""

    link = client = None

    def __enter__(self):
        return self

    def __exit__(self, *_):
        if self.link:
            self.link.close()
        if self.client:
            self.client.connection_pool.disconnect()

    def rows(self, text, *values):
        """The rows of a statement, or the number of those that it has changed."""
        self.link = self.link or connect()
        cursor = self.link.cursor()
        if "sqlite" in case.STORES:
            cursor.execute(text.replace("%s", "?"), values)
        else:
            cursor.execute(text, values or None)
        result = list(cursor.fetchall()) if cursor.description else cursor.rowcount
        return result

    def __call__(self, text, *values):
        """As rows(), but only the first value."""
        result = self.rows(text, *values)
        return result if isinstance(result, int) else result[0][0] if result else None

    @property
    def redis(self):
        self.client = self.client or redis.Redis("redis", decode_responses=True)
        return self.client

    def http(self, host, path, form=None, headers={}):
        link = HTTPConnection(host, timeout=5)
        try:
            link.request(
                "GET" if form is None else "POST",
                path,
                form and urlencode(form),
                {"Content-Type": "application/x-www-form-urlencoded", **headers},
            )
            answer = link.getresponse()
            if (
                answer.status >= 500
                or answer.status == 429
                or (answer.status >= 400 and "bank" in host)
            ):
                raise HTTPException(answer.status)
            return answer.status, json.load(answer)
        finally:
            link.close()

    def bank(self, path, form=None, key=None):
        headers = {"Authorization": "Bearer sk_test_1", **({"Idempotency-Key": key} if key else {})}
        return self.http("bank:12111", "/v1/" + path, form, headers)[1]

    def charge(self, amount, key=None):
        form = {
            "amount": amount,
            "currency": "eur",
            "payment_method": "pm_card_visa",
            "confirm": "true",
        }
        return self.bank("payment_intents", form, key)


class Shop(BaseHTTPRequestHandler):
    def do_POST(self):
        path, _, query = self.path.partition("?")
        body = self.rfile.read(int(self.headers["Content-Length"] or 0)).decode()
        try:
            with Work() as sql:
                sql.key = self.headers["Idempotency-Key"]
                answer = (
                    getattr(case, path[1:])(sql, **dict(parse_qsl(body or query)))
                    if path[1:]
                    else 200
                )
        except ERRORS as error:
            print(repr(error), flush=True)
            answer = getattr(case, "failed", 503)
        status, content = answer if isinstance(answer, tuple) else (answer, {})
        text = json.dumps(content).encode()
        self.send_response(status)
        if status == 303:
            self.send_header("Location", content)
        self.send_header("Content-Type", "application/json")
        self.send_header("Content-Length", len(text))
        self.end_headers()
        self.wfile.write(text)

    do_GET = do_POST

    def log_message(self, *_):
        pass


def repeat(job):
    while True:
        time.sleep(case.PERIOD)
        try:
            with Work() as sql:
                job(sql)
        except ERRORS as error:
            print(repr(error), flush=True)


def migrate():
    with Work() as sql:
        for statement in filter(str.strip, open("schema.sql").read().split(";\n")):
            sql(statement)
        getattr(case, "prepare", lambda sql: None)(sql)


if ROLE == "migrate" or ("sqlite" in case.STORES and not os.path.exists("/data/shop.db")):
    migrate()
if ROLE == "worker":
    time.sleep(0.4 * os.uname().nodename.endswith("2"))  # two workers do not wake together
    repeat(case.work)
if ROLE == "serve":
    processes = getattr(case, "PROCESSES", 0)
    server = (HTTPServer if processes else ThreadingHTTPServer)(("", 8000), Shop)
    for _ in range(processes - 1):
        if os.fork() == 0:
            break
    if hasattr(case, "job"):
        threading.Thread(target=repeat, args=(case.job,), daemon=True).start()
    server.serve_forever()
