"""Commits rows at the host `server`, and looks for all that it has acknowledged whenever it connects."""

import itertools
import time

import psycopg2

numbers = itertools.count(1)
committed: set[int] = set()


def use(cursor: psycopg2.extensions.cursor) -> None:
    cursor.execute("CREATE TABLE IF NOT EXISTS orders(id integer PRIMARY KEY)")
    cursor.execute("SELECT id FROM orders")
    lost = committed - {row[0] for row in cursor}
    if lost:
        print(f"wrong: server has lost order {max(lost)}")
        committed.difference_update(lost)
    for number in numbers:
        cursor.execute("INSERT INTO orders VALUES(%s)", (number,))
        committed.add(number)
        print(f"ok order {number}")
        time.sleep(0.2)


while True:
    time.sleep(0.5)
    try:
        server = psycopg2.connect(
            "host=server user=shop dbname=postgres sslmode=disable gssencmode=disable connect_timeout=2 "
            "tcp_user_timeout=2000 keepalives_idle=1 keepalives_interval=1 keepalives_count=2"
        )
        server.autocommit = True
        try:
            use(server.cursor())
        finally:
            server.close()
    except psycopg2.Error as error:
        print("no answer:", str(error).split("\n")[0])
