"""Correct. One transaction, and a reference that makes a retry harmless."""


STORES = ["mariadb"]
SCHEMA = """CREATE TABLE products (id int PRIMARY KEY, stock int);
INSERT INTO products (id, stock) VALUES (1, 1), (2, 10);
CREATE TABLE orders (id serial PRIMARY KEY, ref varchar(60) UNIQUE, buyer varchar(40),
  product_id int);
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
