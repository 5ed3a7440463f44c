"""Sends the same messages at start-up, where nothing is split, and for each POST.

GET /audit answers 409 if any result, error, state of a transaction or row has differed.
"""

import os
import time
from contextlib import closing
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer

import psycopg
import pymysql

# Each @ becomes the name of a table that belongs to one sender.
FOR_BOTH = [
    "INSERT INTO @ VALUES (1, 1)",
    "INSERT INTO @ VALUES (1, 1)",
    "INSERT INTO @ VALUES (2, 2); SELECT * FROM @ ORDER BY 1; UPDATE @ SET n = n + 10",
    "INSERT INTO @ VALUES (3, 3); INSERT INTO @ VALUES (1, 4); INSERT INTO @ VALUES (5, 5)",
    "INSERT INTO @ VALUES (6, 6); BEGIN; INSERT INTO @ VALUES (7, 7)",
    "UPDATE @ SET n = n + 100; ROLLBACK; INSERT INTO @ VALUES (8, 8)",
    "BEGIN; INSERT INTO @ VALUES (9, 9); COMMIT; INSERT INTO @ VALUES (10, 10); SELECT nope FROM @",
    "BEGIN; DELETE FROM @; INSERT INTO @ VALUES (NULL, 0); COMMIT",
    "ROLLBACK",
    "SELECT repeat('a;', 40000) FROM @ WHERE id = 1 FOR UPDATE; /* ; */ DELETE FROM @ WHERE id=2;",
    "DELETE FROM @ WHERE id = 8 RETURNING n",
]
FOR_POSTGRES = [
    "INSERT INTO @ VALUES (20, 20), (21, 20)",  # the error comes at the commit
    "UPDATE @ SET n = n; INSERT INTO @ VALUES (20, 20), (21, 20)",
    "LOCK TABLE @; SET LOCAL work_mem = '1MB'; SHOW work_mem; INSERT INTO @ VALUES (22, 22)",
    "DO $$ BEGIN INSERT INTO @ VALUES (23, 23); RAISE NOTICE 'done'; END $$",
    "DO $$ BEGIN INSERT INTO @ VALUES (24, 24); COMMIT; INSERT INTO @ VALUES (1, 25); END $$",
    ["INSERT INTO @ VALUES (30, 30)"],  # a list is a pipeline
    ["INSERT INTO @ VALUES (31, 31)", "SELECT count(*) FROM @", "UPDATE @ SET n = -n"],
    ["INSERT INTO @ VALUES (32, 32)", "INSERT INTO @ VALUES (1, 33)", "DELETE FROM @"],
    ["INSERT INTO @ VALUES (34, 34)", "INSERT INTO @ VALUES (35, 34)"],
    ["BEGIN", "INSERT INTO @ VALUES (36, 36)", "COMMIT", "INSERT INTO @ VALUES (1, 37)"],
]
FOR_MARIADB = [
    "INSERT INTO @ VALUES (20, 20); SELECT ROW_COUNT()",
    "UPDATE @ SET n = n + 1000",
    "SELECT ROW_COUNT() > 0",
    "LOCK TABLES @ WRITE; INSERT INTO @ VALUES (21, 21); SELECT * FROM sent",
    "UNLOCK TABLES",
    "SET autocommit = 0; INSERT INTO @ VALUES (22, 22); DELETE FROM @ WHERE id = 1",
    "INSERT INTO @ VALUES (23, 23); ROLLBACK; SET autocommit = 1; INSERT INTO @ VALUES (24, 24)",
]


class Postgres:
    messages = FOR_BOTH + FOR_POSTGRES
    deferred = ", UNIQUE (n) DEFERRABLE INITIALLY DEFERRED"

    def __init__(self):
        self.link = psycopg.connect(host="db", user="shop", dbname="postgres", autocommit=True)
        self.seen = []
        self.link.add_notice_handler(lambda it: self.seen.append(it.message_primary))

    def read(self, cursor):
        while True:
            self.seen.append((cursor.statusmessage, cursor.description and cursor.fetchall()))
            if not cursor.nextset():
                return

    def send(self, message):
        try:
            if isinstance(message, str):
                self.read(self.link.execute(message, prepare=False))
            else:
                with self.link.pipeline():
                    cursors = [self.link.execute(it, prepare=False) for it in message]
                for cursor in cursors:
                    self.read(cursor)
        except psycopg.DatabaseError as error:
            self.seen.append(error.sqlstate)
        self.seen.append(self.link.info.transaction_status)


class MariaDb:
    messages = FOR_BOTH + FOR_MARIADB
    deferred = ""

    def __init__(self):
        several = pymysql.constants.CLIENT.MULTI_STATEMENTS
        self.link = pymysql.connect(
            host="db", database="shop", autocommit=True, client_flag=several
        )
        self.seen = []

    def send(self, message):
        cursor = self.link.cursor()
        try:
            cursor.execute(message)
            while True:
                flags = self.link.server_status & 3  # in a transaction, and autocommit
                self.seen.append((cursor.rowcount, cursor.fetchall(), flags))
                if not cursor.nextset():
                    return
        except pymysql.DatabaseError as error:
            self.seen.append(error.args[0])


Store = Postgres if os.environ["STORE"] == "postgres" else MariaDb
SENDERS = ("first", "ann", "bob")


def results_for(sender):
    store = Store()
    results = []
    with closing(store.link):
        store.send("UPDATE sent SET n = n + 1")
        for message in [*Store.messages, "SELECT * FROM @ ORDER BY 1"]:
            store.seen.clear()
            if isinstance(message, str):
                store.send(message.replace("@", f"of_{sender}"))
            else:
                store.send([it.replace("@", f"of_{sender}") for it in message])
            results.append((message, list(store.seen)))
    return results


def set_up():
    try:
        store = Store()
    except (psycopg.OperationalError, pymysql.OperationalError):
        return False
    store.send("CREATE TABLE sent (n INT); INSERT INTO sent VALUES (0)")
    for sender in SENDERS:
        store.send(f"CREATE TABLE of_{sender} (id INT PRIMARY KEY, n INT{Store.deferred})")
    return True


class Shop(BaseHTTPRequestHandler):
    def answer(self, status, text):
        self.send_response(status)
        self.send_header("Content-Length", len(text))
        self.end_headers()
        self.wfile.write(text.encode())

    def do_POST(self):
        sender = self.rfile.read(int(self.headers["Content-Length"])).decode()
        got[sender] = results_for(sender)
        self.answer(200, "sent")

    def do_GET(self):
        wrong = [
            f"expected {str(usual)[:300]}, got {str(own)[:300]}"
            for results in got.values()
            for usual, own in zip(expected, results, strict=True)
            if usual != own
        ]
        is_right = self.path == "/ready" or (len(got) == 2 and not wrong)
        self.answer(200 if is_right else 409, f"{len(got)} senders; {wrong}")

    def log_message(self, *_):
        pass


while not set_up():
    time.sleep(0.5)
expected = results_for("first")
got = {}
ThreadingHTTPServer(("", 8000), Shop).serve_forever()
