"""Checkouts on PostgreSQL, MariaDB and SQLite. Each is wrong unless FIX names one of its fixes."""

import os
import re
from contextlib import closing

STORE, FIX = os.environ["STORE"], os.environ["FIX"]
FOR_UPDATE = " FOR UPDATE" if FIX == "for_update" else ""
TABLES = f"""
CREATE TABLE stock (item INT PRIMARY KEY, free INT);
INSERT INTO stock VALUES (1, 1);
CREATE TABLE orders (buyer VARCHAR(9) PRIMARY KEY, amount INT);
CREATE TABLE seats (seat INT {"UNIQUE" if FIX == "unique" else ""}, buyer VARCHAR(9));
CREATE TABLE fares (buyer VARCHAR(9) PRIMARY KEY, sold INT);
INSERT INTO fares VALUES ('ann', 0), ('bob', 0);
CREATE TABLE vouchers (code VARCHAR(9) PRIMARY KEY, used INT);
INSERT INTO vouchers VALUES ('GIFT', 0);
CREATE TABLE carts (cart INT PRIMARY KEY);
INSERT INTO carts VALUES (1);
CREATE TABLE cart_items (price INT);
INSERT INTO cart_items VALUES (10);
CREATE TABLE order_items (price INT)"""

if STORE == "postgres":
    import psycopg2 as driver
elif STORE == "mariadb":
    import pymysql as driver
else:
    import sqlite3 as driver


def connect():
    if STORE == "postgres":
        # Without keepalives it waits for hours if the server loses power during a statement.
        connection = driver.connect(host="db", user="shop", dbname="postgres", keepalives_idle=20)
        connection.autocommit = True
        return connection
    if STORE == "mariadb":
        return driver.connect(host="db", database="shop", autocommit=True, read_timeout=20)
    connection = driver.connect("/data/shop.db", isolation_level=None)
    connection.execute("PRAGMA synchronous = EXTRA")  # otherwise a power loss may undo a commit
    return connection


class Sql:
    def __init__(self, connection):
        self.cursor = connection.cursor()

    def do(self, statement):
        """Returns the number of rows that have changed."""
        self.cursor.execute(statement)
        return self.cursor.rowcount

    def one(self, query):
        self.cursor.execute(query)
        return self.cursor.fetchall()[0][0]

    def begin(self):
        """A transaction of SQLite is serializable, so its wrong checkouts have none."""
        if FIX == "serializable" and STORE == "mariadb":
            self.do("SET TRANSACTION ISOLATION LEVEL SERIALIZABLE")
        if STORE == "postgres" and FIX == "serializable":
            self.do("BEGIN ISOLATION LEVEL SERIALIZABLE")
        elif STORE != "sqlite":
            self.do("BEGIN")
        elif FIX == "immediate":
            self.do("BEGIN IMMEDIATE")

    def commit(self):
        if STORE != "sqlite" or self.cursor.connection.in_transaction:
            self.do("COMMIT")


def lost_update(sql, buyer):
    if FIX == "conditional":
        if sql.do("UPDATE stock SET free = free - 1 WHERE item = 1 AND free > 0") == 0:
            return "sold out"
    else:
        free = sql.one("SELECT free FROM stock WHERE item = 1" + FOR_UPDATE)
        if free == 0:
            return "sold out"
        sql.do(f"UPDATE stock SET free = {free - 1} WHERE item = 1")
    sql.do(f"INSERT INTO orders VALUES ('{buyer}', 10)")
    return "sold"


def check_then_insert(sql, buyer):
    if sql.one("SELECT count(*) FROM seats WHERE seat = 7") > 0:
        return "taken"
    if STORE == "sqlite" and FIX == "unique":
        sql.do("BEGIN")  # for the two rows; the check stays outside
    sql.do(f"INSERT INTO seats (seat, buyer) VALUES (7, '{buyer}')")
    sql.do(f"INSERT INTO orders VALUES ('{buyer}', 10)")
    return "sold"


def write_skew(sql, buyer):
    """The buyers have different fares, which share the one seat."""
    if sql.one("SELECT sum(sold) FROM fares") >= 1:
        return "sold out"
    sql.do(f"UPDATE fares SET sold = sold + 1 WHERE buyer = '{buyer}'")
    sql.do(f"INSERT INTO orders VALUES ('{buyer}', 10)")
    return "sold"


def voucher(sql, buyer):
    if sql.one("SELECT used FROM vouchers WHERE code = 'GIFT'" + FOR_UPDATE):
        return "used"
    unused = " AND used = 0" if FIX == "conditional" else ""
    if sql.do("UPDATE vouchers SET used = used + 1 WHERE code = 'GIFT'" + unused) == 0:
        return "used"
    sql.do(f"INSERT INTO orders VALUES ('{buyer}', 0)")
    return "sold"


def cart(sql, buyer):
    """Ann checks out, and Bob puts another item into the same cart."""
    sql.one("SELECT cart FROM carts WHERE cart = 1" + FOR_UPDATE)
    if buyer != "ann":
        sql.do("INSERT INTO cart_items VALUES (500)")
        return "added"
    total = sql.one("SELECT sum(price) FROM cart_items")
    sql.do(f"INSERT INTO orders VALUES ('{buyer}', {total})")
    sql.do("INSERT INTO order_items SELECT price FROM cart_items")
    return "sold"


def early_unlock(sql, buyer):
    is_postgres = STORE == "postgres"
    sql.one("SELECT pg_advisory_lock(1)" if is_postgres else "SELECT GET_LOCK('stock', 60)")
    result = lost_update(sql, buyer)
    if FIX == "late_unlock":
        sql.commit()
    sql.one("SELECT pg_advisory_unlock(1)" if is_postgres else "SELECT RELEASE_LOCK('stock')")
    return result


def run(checkout, buyer):
    """Tries again after a deadlock, a serialization failure or a duplicate key.

    After a lost connection it does not, because the commit may have happened.
    """
    for _ in range(5):
        with closing(connect()) as connection:
            sql = Sql(connection)
            try:
                sql.begin()
                result = checkout(sql, buyer)
                sql.commit()
                return result
            except driver.DatabaseError:
                if getattr(connection, "closed", False) or not getattr(connection, "open", True):
                    raise
    return "failed"


def audit(case):
    with closing(connect()) as connection:
        sql = Sql(connection)
        if case == "cart":
            paid = sql.one("SELECT sum(amount) FROM orders")
            sent = sql.one("SELECT sum(price) FROM order_items")
            return paid == sent, f"{paid} paid for items worth {sent}"
        count = sql.one("SELECT count(*) FROM orders")
        return count == 1, f"{count} of 1 sold, to {sql.one('SELECT min(buyer) FROM orders')}"


def set_up():
    try:
        connection = connect()
    except driver.OperationalError:
        return False
    with closing(connection):
        sql = Sql(connection)
        if STORE == "sqlite":
            sql.one("PRAGMA journal_mode = " + os.environ["JOURNAL"])
        try:
            for statement in TABLES.split(";"):
                sql.do(statement)
            if STORE == "mariadb":  # or else a crash and a power loss may destroy a new table
                names = ", ".join(re.findall(r"CREATE TABLE (\w+)", TABLES))
                sql.do(f"FLUSH TABLES {names} FOR EXPORT")
        except driver.DatabaseError:  # it has them from an earlier start
            sql.one("SELECT count(*) FROM order_items")
    return True
