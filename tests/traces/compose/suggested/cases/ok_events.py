"""Correct. A table of events records what has happened to each order, also a failed payment."""


ERRORS = ()  # shop.py sets it
PERIOD = 4
STORES = ["mariadb"]
SCHEMA = """CREATE TABLE products (id int PRIMARY KEY, stock int);
INSERT INTO products (id, stock) VALUES (1, 1), (2, 10);
CREATE TABLE orders (id serial PRIMARY KEY, ref varchar(60) UNIQUE, buyer varchar(40),
  product_id int, state varchar(10) DEFAULT 'pending', created_at datetime DEFAULT now());
CREATE TABLE order_events (id serial PRIMARY KEY, ref varchar(60), kind varchar(20));
"""
SCRIPT = 'post order "ref=$me-a&product=1"; post order "ref=$me-b&product=2"'


def reserve(sql, buyer, ref, product):
    sql("BEGIN")
    stock = sql("SELECT stock FROM products WHERE id = %s FOR UPDATE", product)
    number = sql("SELECT id FROM orders WHERE ref = %s", ref)
    if not number and stock > 0:
        sql("UPDATE products SET stock = stock - 1 WHERE id = %s", product)
        number = sql(
            "INSERT INTO orders (ref, buyer, product_id) VALUES (%s, %s, %s) RETURNING id",
            ref,
            buyer,
            product,
        )
    sql("COMMIT")
    return number


def order(sql, buyer, ref, product):
    if not reserve(sql, buyer, ref, product):
        return 409
    pay(sql, ref)
    return 200


def work(sql):  # finishes what a failed request has left
    for (ref,) in sql.rows(
        "SELECT ref FROM orders WHERE state = 'pending' AND created_at < now() - INTERVAL 3 SECOND"
    ):
        pay(sql, ref)


def pay(sql, ref):
    try:
        sql.charge(4500, ref)
    except ERRORS:
        sql("INSERT INTO order_events (ref, kind) VALUES (%s, 'payment_error')", ref)
        raise
    sql("BEGIN")
    if sql("UPDATE orders SET state = 'paid' WHERE ref = %s AND state = 'pending'", ref):
        sql("INSERT INTO order_events (ref, kind) VALUES (%s, 'paid')", ref)
    sql("COMMIT")
