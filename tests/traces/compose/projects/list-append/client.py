"""Reads and appends to lists in transactions at the isolation level of the command line, and writes their history."""

import itertools
import json
import os
import random
import socket
import sys
import time
from concurrent.futures import ThreadPoolExecutor
from typing import Any

import psycopg2
from psycopg2.extensions import connection

ROUNDS = 30
THREADS = 3
KEYS = 3  # in use at one time
DATABASE = (
    "host=db user=shop dbname=postgres sslmode=disable gssencmode=disable connect_timeout=2 "
    "tcp_user_timeout=2000 keepalives_idle=1 keepalives_interval=1 keepalives_count=2"
)
APPEND = "INSERT INTO lists VALUES (%s, ARRAY[%s]) ON CONFLICT (key) DO UPDATE SET items = lists.items || excluded.items"

Steps = list[list[Any]]

host = socket.gethostname()
history = os.open("/history.jsonl", os.O_WRONLY | os.O_APPEND)
values = itertools.count(int(host.split("-")[1]) * 1_000_000)


def record(process: str, kind: str, steps: Steps) -> None:
    os.write(history, json.dumps({"process": process, "type": kind, "f": "txn", "value": steps}).encode() + b"\n")


def draw(round_number: int) -> Steps:
    keys = [round_number // 10 * KEYS + random.randrange(KEYS) for _ in range(random.randint(2, 4))]
    return [["r", key, None] if random.random() < 0.6 else ["append", key, next(values)] for key in keys]


def carry_out(database: connection, steps: Steps) -> str:
    """Fills in what was read, and returns the outcome."""
    commits = False
    try:
        with database, database.cursor() as sql:
            for step in steps:
                if step[0] == "append":
                    sql.execute(APPEND, step[1:])
                else:
                    sql.execute("SELECT items FROM lists WHERE key = %s", step[1:2])
                    step[2] = (sql.fetchone() or [[]])[0]
            commits = True
        return "ok"
    except psycopg2.Error as error:
        return "info" if commits and not isinstance(error, psycopg2.extensions.TransactionRollbackError) else "fail"


def connect() -> connection:
    while True:
        try:
            database = psycopg2.connect(DATABASE)
            database.set_session(isolation_level=sys.argv[1])
            return database
        except psycopg2.Error:
            time.sleep(1)


def work(thread: int) -> None:
    database = connect()
    for number in range(ROUNDS):
        time.sleep(0.5 - time.time() % 0.5)  # all begin together
        database = connect() if database.closed else database
        process, steps = f"{host}.{thread}.{number}", draw(number)
        record(process, "invoke", steps)
        record(process, carry_out(database, steps), steps)


with ThreadPoolExecutor(THREADS) as threads:
    list(threads.map(work, range(THREADS)))
