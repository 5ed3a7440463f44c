"""Correct. A job inside the server bills the new orders every 8 s, with one invoice for each
buyer.
"""


PERIOD = 8
STORES = ["mariadb"]
SCHEMA = """CREATE TABLE products (id int PRIMARY KEY, stock int);
INSERT INTO products (id, stock) VALUES (1, 1), (2, 10);
CREATE TABLE orders (id serial PRIMARY KEY, ref varchar(60) UNIQUE, buyer varchar(40),
  product_id int, invoice_id bigint);
CREATE TABLE invoices (id serial PRIMARY KEY, buyer varchar(40), total int);
"""
SCRIPT = 'post order "ref=$me-a&product=1"; post order "ref=$me-b&product=2"'


def order(sql, buyer, ref, product):
    sql("BEGIN")
    stock = sql("SELECT stock FROM products WHERE id = %s FOR UPDATE", product)
    if sql("SELECT id FROM orders WHERE ref = %s", ref):
        return 200
    if stock < 1:
        return 409
    sql("UPDATE products SET stock = stock - 1 WHERE id = %s", product)
    sql("INSERT INTO orders (ref, buyer, product_id) VALUES (%s, %s, %s)", ref, buyer, product)
    sql("COMMIT")
    return 200


def job(sql):
    sql("BEGIN")
    due = {}
    for number, buyer in sql.rows(
        "SELECT id, buyer FROM orders WHERE invoice_id IS NULL FOR UPDATE"
    ):
        due.setdefault(buyer, []).append(number)
    for buyer, numbers in due.items():
        invoice = sql(
            "INSERT INTO invoices (buyer, total) VALUES (%s, %s) RETURNING id",
            buyer,
            45 * len(numbers),
        )
        sql("UPDATE orders SET invoice_id = %s WHERE id IN %s", invoice, numbers)
    sql("COMMIT")
