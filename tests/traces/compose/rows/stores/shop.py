"""A POST takes the stock below zero for a moment, stores the password in a note, and charges."""

import os
import time
import urllib.request
from http.server import BaseHTTPRequestHandler, HTTPServer

import psycopg2
import pymysql
import redis

STORE, LEAVES, PASSWORD = os.environ["STORE"], os.environ["LEAVES"], os.environ["DB_PASSWORD"]
NOTE = f"<b>it's {PASSWORD}</b> \x1b[31mred"
left_open = []


def connect():
    if STORE == "redis":
        store = redis.Redis("db", password=PASSWORD, db=2, single_connection_client=True)
        return store, lambda *words: store.execute_command(*words)
    if STORE == "postgres":
        connection = psycopg2.connect(host="db", user="shop", password=PASSWORD, dbname="postgres")
        connection.autocommit = True
    else:
        connection = pymysql.connect(
            host="db", user="shop", password=PASSWORD, database="shop", autocommit=True
        )
    return connection, connection.cursor().execute


def charge():
    form = b"amount=4500&currency=eur&confirm=true&payment_method=pm_card_visa&metadata[note]=it's"
    headers = {"Authorization": "Bearer sk_test_1"}
    urllib.request.urlopen(
        urllib.request.Request("http://bank:12111/v1/payment_intents", form, headers)
    )


def sell():
    connection, run = connect()
    if STORE == "redis":
        steps = [("SET", "free", -1), ("SET", "free", 0), ("HSET", "notes", "first", NOTE)]
        unfinished = [("MULTI",), ("SET", "free", -2)]
    else:
        steps = [
            ("CREATE TABLE stock (item INT PRIMARY KEY, free INT, note VARCHAR(99))",),
            ("INSERT INTO stock VALUES (1, -1, %s)", (NOTE,)),
            ("UPDATE stock SET free = 0",),
        ]
        unfinished = [("BEGIN",), ("UPDATE stock SET free = -2",)]
    for step in steps + (unfinished if LEAVES == "open" else []):
        run(*step)
    if LEAVES != "nothing":
        left_open.append(connection)
    elif STORE == "redis":
        connection.connection.disconnect()
    else:
        connection.close()
    charge()


class Shop(BaseHTTPRequestHandler):
    def do_GET(self):
        self.send_response(204)
        self.end_headers()

    def do_POST(self):
        sell()
        self.do_GET()

    def log_message(self, *_):
        pass


while True:
    try:
        connect()[0].close()
        break
    except (psycopg2.Error, pymysql.Error, redis.RedisError):
        time.sleep(0.5)
HTTPServer(("", 8000), Shop).serve_forever()
