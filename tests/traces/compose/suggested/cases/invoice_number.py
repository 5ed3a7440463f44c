"""The next invoice number is the count plus one, written as INV-2026-00001."""


FIXED = False  # shop.py sets it
STORES = ["mariadb"]
SCHEMA = """CREATE TABLE years (year int PRIMARY KEY);
INSERT INTO years VALUES (2026);
CREATE TABLE invoices (id int AUTO_INCREMENT PRIMARY KEY, number varchar(20),
  buyer varchar(20) UNIQUE);
"""
BUYERS = ["buy buyer=ann", "buy buyer=bob"]


def buy(sql, buyer):
    sql("BEGIN")
    if FIXED:
        sql("SELECT year FROM years WHERE year = 2026 FOR UPDATE")
    number = "INV-2026-%05d" % (sql("SELECT count(*) FROM invoices") + 1)
    sql("INSERT IGNORE INTO invoices (number, buyer) VALUES (%s, %s)", number, buyer)
    sql("COMMIT")
    return 200
