"""Each checkout is right if its requests come one at a time.

Unless FIXED is set, all but the last three can sell the lamp twice.
"""

import os
import threading
from contextlib import closing, contextmanager, nullcontext

import psycopg2

ORDER = "INSERT INTO orders (buyer) VALUES (%s)"
LOWER = "UPDATE stock SET free = free - 1 WHERE item = 'lamp' AND free > 0"
TRIGGER = """
CREATE OR REPLACE FUNCTION lower_stock() RETURNS trigger LANGUAGE plpgsql AS $$
  BEGIN UPDATE stock SET free = free - 1 WHERE item = NEW.item; RETURN NEW; END $$;
DO $$ BEGIN
  CREATE TRIGGER lowers AFTER INSERT ON orders FOR EACH ROW EXECUTE FUNCTION lower_stock();
  EXCEPTION WHEN duplicate_object THEN NULL; END $$"""
FIXED = bool(os.environ["FIXED"])
N = int(os.environ["N"])


@contextmanager
def session():
    """Gives a function that returns a statement's first value, or its number of changed rows."""
    with closing(psycopg2.connect(host="db", user="shop", dbname="postgres")) as link:
        link.autocommit = True

        def sql(text, *values):
            cursor = link.cursor()
            cursor.execute(text, values or None)
            return (cursor.fetchone() or [None])[0] if cursor.description else cursor.rowcount

        yield sql


def migrate(case):
    try:
        with session() as sql:
            for i in range(N):
                sql(f"CREATE TABLE IF NOT EXISTS part{i} (id text PRIMARY KEY)")
            if case == "trigger":
                sql(TRIGGER)
        return True
    except psycopg2.OperationalError:
        return False


@contextmanager
def locked_if_fixed(sql):
    if FIXED:
        sql("BEGIN")
        sql("SELECT FROM stock WHERE item = 'lamp' FOR UPDATE")
    yield
    if FIXED:
        sql("COMMIT")


def read_then_write(sql, buyer, item="lamp"):
    free = sql("SELECT free FROM stock WHERE item = %s", item)
    lower = "UPDATE stock SET free = %s WHERE item = %s" + (" AND free > 0" if FIXED else "")
    if free > 0 and sql(lower, free - 1, item):
        sql("INSERT INTO orders (buyer, item) VALUES (%s, %s)", buyer, item)


def insert_select(sql, buyer):
    lock = "LOCK TABLE orders; " if FIXED else ""
    sql(lock + "INSERT INTO orders (buyer) SELECT %s WHERE NOT EXISTS (SELECT FROM orders)", buyer)


def update_subquery(sql, buyer):
    lock = " FOR UPDATE SKIP LOCKED" if FIXED else ""
    free = f"SELECT id FROM units WHERE id < 2 AND buyer IS NULL LIMIT 1{lock}"
    if sql(f"UPDATE units SET buyer = %s WHERE id = ({free})", buyer):
        sql(ORDER, buyer)


def function(sql, buyer):
    sql("SELECT buy_locked(%s)" if FIXED else "SELECT buy(%s)", buyer)


def cte(sql, buyer):
    source = "lowered" if FIXED else "stock WHERE item = 'lamp' AND free > 0"
    order = f"INSERT INTO orders (buyer) SELECT %s FROM {source}"
    sql(f"WITH lowered AS ({LOWER} RETURNING 1) {order}", buyer)


def order_if_free(buyer):
    lock = " FOR UPDATE" if FIXED else ""
    free = f"FROM stock WHERE item = 'lamp' AND free > 0{lock}"
    return f"INSERT INTO orders (buyer) SELECT '{buyer}' {free}"


def one_message(sql, buyer):
    sql(f"BEGIN; {order_if_free(buyer)}; {LOWER}; COMMIT")


def pipeline(_, buyer):
    import psycopg

    link = psycopg.connect(host="db", user="shop", dbname="postgres", autocommit=True)
    with link, link.pipeline():
        link.execute(order_if_free(buyer))
        link.execute(LOWER)


def view(sql, buyer):
    with locked_if_fixed(sql):
        if sql("SELECT free FROM available") > 0:
            sql(ORDER, buyer)


def trigger(sql, buyer):
    with locked_if_fixed(sql):
        if sql("SELECT free FROM stock WHERE item = 'lamp'") > 0:
            sql(ORDER, buyer)


def cascade(sql, buyer):
    sql("BEGIN")
    if FIXED:
        sql("SELECT FROM carts WHERE id = %s FOR UPDATE", buyer)
    if sql("SELECT count(*) FROM cart_items WHERE cart = %s", buyer) > 0:
        sql(ORDER, buyer)
        sql("DELETE FROM carts WHERE id = %s", buyer)
    sql("COMMIT")


def generated_column(sql, buyer):
    with locked_if_fixed(sql):
        if sql("SELECT count(*) FROM units WHERE state = 'sold'") == 0:
            unit = 1 if buyer == "ann" else 2
            sql("UPDATE units SET buyer = %s WHERE id = %s AND state = 'free'", buyer, unit)
            sql(ORDER, buyer)


def partition(sql, buyer):
    with locked_if_fixed(sql):
        if sql("SELECT count(*) FROM sales") == 0:
            sql(f"INSERT INTO sales_of_{buyer} VALUES (%s)", buyer)
            sql(ORDER, buyer)


def sequence(sql, buyer):
    if FIXED or not sql("SELECT is_called FROM tickets"):
        ticket = sql("SELECT nextval('tickets')")
        if ticket == 1 or not FIXED:
            sql(ORDER, buyer)


sold = []
mutex = threading.Lock() if FIXED else nullcontext()


def memory(sql, buyer):
    with mutex:
        if not sold:
            sql("SELECT item FROM stock")
            sold.append(buyer)
            sql(ORDER, buyer)


def not_neighbours(sql, buyer):
    read_then_write(sql, buyer, "desk" if buyer == "bob" else "lamp")


def after_answer(_, buyer):
    def later():
        with session() as sql:
            read_then_write(sql, buyer)

    threading.Timer(0.05, later).start()


def lease(sql, buyer):
    if sql("UPDATE leases SET until = now() + '3 s' WHERE until < now()"):
        read_then_write(sql, buyer)
        sql("UPDATE leases SET until = '-infinity'")


def worker(sql, buyer):
    sql("INSERT INTO jobs (buyer) VALUES (%s)", buyer)


def job_of_worker(sql):
    """Two workers take jobs from one table. One job at a time is right, however it is taken."""
    buyer = sql("SELECT buyer FROM jobs WHERE NOT is_done AND buyer = 'ann' LIMIT 1")
    done = "UPDATE jobs SET is_done = true WHERE buyer = %s"
    if buyer and sql(done + (" AND NOT is_done" if FIXED else ""), buyer):
        sql(ORDER, buyer)


stored_worker = worker


def job_of_stored_worker(sql):
    """No call of the workers names a table."""
    sql("SELECT settle(%s)", FIXED)


def sweeping_worker(sql, buyer):
    if sql(LOWER):
        sql("INSERT INTO jobs (buyer) VALUES (%s)", buyer)
        if sql("UPDATE jobs SET is_done = true WHERE buyer = %s", buyer) or not FIXED:
            sql(ORDER, buyer)


def job_of_sweeping_worker(sql):
    """It finds nothing to release unless it comes within a checkout."""
    if sql("DELETE FROM jobs WHERE NOT is_done"):
        sql("UPDATE stock SET free = free + 1 WHERE item = 'lamp'")


def duplicate(sql, buyer):
    done = "UPDATE carts SET n = 1 WHERE id = %s" + (" AND n IS NULL" if FIXED else "")
    is_open = buyer == "ann" and not sql("SELECT n FROM carts WHERE id = %s", buyer)
    if is_open and sql(done, buyer):
        sql(ORDER, buyer)


def join(sql, buyer):
    """The count reaches the other buyer's line only through rows that neither request has named."""
    with locked_if_fixed(sql):
        lines = "items i JOIN variants v ON v.item = i.id JOIN lines l ON l.variant = v.id"
        if sql(f"SELECT count(*) FROM {lines} WHERE i.name = 'lamp'") == 0:
            sql("INSERT INTO lines (variant) VALUES (%s)", 1 if buyer == "ann" else 2)
            sql(ORDER, buyer)


def correct_after(statements, sql, buyer):
    sql("BEGIN")
    for statement in statements:
        sql(statement, buyer)
    if sql(LOWER):
        sql(ORDER, buyer)
    sql("COMMIT")


def own_inserts(sql, buyer):
    correct_after([f"INSERT INTO part{i} (id) VALUES (%s)" for i in range(N)], sql, buyer)


def own_updates(sql, buyer):
    correct_after([f"UPDATE carts SET n = {i} WHERE id IN (%s)" for i in range(N)], sql, buyer)


def own_joins(sql, buyer):
    """As an ORM does, it writes by generated ids, and reads through joins."""
    basket = sql("INSERT INTO baskets (buyer) VALUES (%s) RETURNING id", buyer)
    for _ in range(N // 4):
        line = sql("INSERT INTO lines (basket) VALUES (%s) RETURNING id", basket)
        sql("UPDATE lines SET quantity = 2 WHERE id = %s", line)
        lines = "baskets b LEFT JOIN lines l ON l.basket = b.id"
        sql(f"SELECT sum(l.quantity) FROM {lines} WHERE b.id = %s", basket)
    correct_after([], sql, buyer)
