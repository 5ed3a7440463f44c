"""Prepaid phone credit is topped up by card; a job finishes top-ups that got stuck.

Bug: the credit is added without checking that the top-up is still open, so a slow request and
the job (or a retry) both add it.
"""
import time

FIXED = False  # shop.py sets it
ERRORS = ()  # shop.py sets it
PERIOD = 2
STORES = ["sqlite"]
SCHEMA = """CREATE TABLE sim (msisdn TEXT PRIMARY KEY, credit INTEGER NOT NULL DEFAULT 0,
  modified TEXT);
INSERT INTO sim (msisdn) VALUES ('447700900101'), ('447700900102');
CREATE TABLE recharge (id INTEGER PRIMARY KEY AUTOINCREMENT, txn TEXT NOT NULL UNIQUE,
  payer TEXT NOT NULL, msisdn TEXT NOT NULL, amount INTEGER NOT NULL,
  done INTEGER NOT NULL DEFAULT 0, tries INTEGER NOT NULL DEFAULT 0, last_error TEXT,
  created INTEGER NOT NULL);
CREATE TABLE sms_out (id INTEGER PRIMARY KEY, msisdn TEXT NOT NULL,
  message TEXT NOT NULL, queued TEXT DEFAULT CURRENT_TIMESTAMP);
"""
SCRIPT = (
    'post topup "txn=$me-t1&msisdn=447700900101&amount=1000"; post topup'
    ' "txn=$me-t2&msisdn=447700900102&amount=500"'
)


failed = 200, {"result": "ERROR", "text": "Please try again later"}


def topup(sql, buyer, txn, msisdn, amount):
    if int(amount) not in (500, 1000, 2000) or not sql(
        "SELECT 1 FROM sim WHERE msisdn = %s", msisdn
    ):
        return 200, {"result": "REJECTED"}
    sql(
        (
            "INSERT OR IGNORE INTO recharge (txn, payer, msisdn, amount, created) VALUES (%s, %s,"
            " %s, %s, %s)"
        ),
        txn,
        buyer,
        msisdn,
        int(amount),
        int(time.time()),
    )
    return 200, {"result": "OK", "recharge": process(sql, txn)}


def process(sql, txn):
    number, msisdn, amount, done = sql.rows(
        "SELECT id, msisdn, amount, done FROM recharge WHERE txn = %s", txn
    )[0]
    if done:
        return number
    sql("UPDATE recharge SET tries = tries + 1 WHERE id = %s", number)
    try:
        sql.charge(amount, "recharge:" + txn)
    except ERRORS as error:
        sql("UPDATE recharge SET last_error = %s WHERE id = %s", type(error).__name__, number)
        raise
    sql("BEGIN IMMEDIATE")
    if sql(
        "UPDATE recharge SET done = 1 WHERE id = %s" + (" AND done = 0" if FIXED else ""), number
    ):
        sql(
            "UPDATE sim SET credit = credit + %s, modified = datetime('now') WHERE msisdn = %s",
            amount,
            msisdn,
        )
        credit = sql("SELECT credit FROM sim WHERE msisdn = %s", msisdn)
        sql(
            "INSERT INTO sms_out (msisdn, message) VALUES (%s, %s)",
            msisdn,
            f"Topped up. Your credit is now {credit / 100:.2f}",
        )
    sql("COMMIT")
    return number


def job(sql):
    for (txn,) in sql.rows(
        "SELECT txn FROM recharge WHERE done = 0 AND created < %s ORDER BY id", int(time.time()) - 2
    ):
        process(sql, txn)
