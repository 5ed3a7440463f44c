"""Correct. Each POST ends in a redirect: to the thanks, or back to the cart with a message."""


failed = 303, "/cart?message=error"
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
        return 303, "/thanks"
    if stock < 1:
        return 303, "/cart?message=sold-out"
    sql("UPDATE products SET stock = stock - 1 WHERE id = %s", product)
    sql("INSERT INTO orders (ref, buyer, product_id) VALUES (%s, %s, %s)", ref, buyer, product)
    sql("COMMIT")
    return 303, "/thanks"


def thanks(sql):
    return 200


def cart(sql, message):
    return 200, {"message": message}
