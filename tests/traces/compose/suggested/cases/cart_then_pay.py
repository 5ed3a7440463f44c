"""The cart checks the stock, and the checkout takes it without looking again."""


FIXED = False  # shop.py sets it
STORES = ["mariadb"]
SCHEMA = """CREATE TABLE products (id int PRIMARY KEY, stock int);
INSERT INTO products VALUES (1, 1);
CREATE TABLE orders (buyer varchar(20) PRIMARY KEY, state varchar(10));
"""
BUYERS = ["cart buyer=ann", "pay buyer=ann", "cart buyer=bob", "pay buyer=bob"]


def cart(sql, buyer):
    if sql("SELECT stock FROM products WHERE id = 1") < 1:
        return 409
    sql("INSERT IGNORE INTO orders VALUES (%s, 'cart')", buyer)
    return 200


def pay(sql, buyer):
    sql("BEGIN")
    if not sql("UPDATE orders SET state = 'placed' WHERE buyer = %s AND state = 'cart'", buyer):
        return 409
    if not sql("UPDATE products SET stock = stock - 1 WHERE id = 1" + " AND stock > 0" * FIXED):
        return 409
    sql("COMMIT")
    return 200
