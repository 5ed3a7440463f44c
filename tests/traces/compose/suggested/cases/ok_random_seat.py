"""Correct. Each buyer gets a free seat at random."""
import random


STORES = ["mariadb"]
SCHEMA = """CREATE TABLE concerts (id int PRIMARY KEY);
INSERT INTO concerts VALUES (1);
CREATE TABLE seats (id int PRIMARY KEY, ref varchar(60) UNIQUE);
INSERT INTO seats (id) SELECT seq FROM seq_1_to_20;
"""
SCRIPT = 'post order "ref=$me-a"; post order "ref=$me-b"'


def order(sql, buyer, ref):
    sql("BEGIN")
    sql("SELECT id FROM concerts FOR UPDATE")
    if not sql("SELECT id FROM seats WHERE ref = %s", ref):
        (seat,) = random.choice(sql.rows("SELECT id FROM seats WHERE ref IS NULL"))
        sql("UPDATE seats SET ref = %s WHERE id = %s", ref, seat)
    sql("COMMIT")
    return 200
