"""Runs when the buyers are done and the faults are over. Any exit code but 0 fails the run."""

import os
import sys

import psycopg2

with psycopg2.connect(os.environ["DATABASE"]).cursor() as sql:
    sql.execute("SELECT count(*), count(*) FILTER (WHERE paid) FROM orders")
    [(sold, paid)] = sql.fetchall()
print(f"{sold} of 3 seats are sold, {paid} are paid")
sys.exit(sold != 3 or paid != 3)
