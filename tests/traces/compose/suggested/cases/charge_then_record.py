"""It charges, and then stores the order. If that fails and the buyer leaves, the money has bought
nothing.
"""


STORES = ["mariadb"]
SCHEMA = "CREATE TABLE orders (id serial PRIMARY KEY, buyer varchar(20) UNIQUE);\n"
BUYERS = ["buy buyer=ann", "buy buyer=bob"]


def buy(sql, buyer):
    sql.charge(4500, buyer)
    sql("INSERT IGNORE INTO orders (buyer) VALUES (%s)", buyer)
    return 200
