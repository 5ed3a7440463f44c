"""A freelance marketplace releases money from escrow to a contractor, less a fee, in a double-
entry ledger.

Bug: the debit is committed before the credits are posted, so a crash in between leaves an
unbalanced journal that a retry takes as done.
"""


FIXED = False  # shop.py sets it
PERIOD = 7
STORES = ["sqlite"]
SCHEMA = """CREATE TABLE gl_account (code TEXT PRIMARY KEY,
  opening_minor INTEGER NOT NULL DEFAULT 0, balance_minor INTEGER NOT NULL DEFAULT 0);
INSERT INTO gl_account VALUES ('escrow:website', 50000, 50000), ('escrow:logo', 30000,
  30000), ('revenue:fees', 0, 0);
CREATE TABLE gl_journal (journal_id INTEGER PRIMARY KEY AUTOINCREMENT,
  external_ref TEXT NOT NULL UNIQUE, narrative TEXT, disposition TEXT NOT NULL,
  times_submitted INTEGER NOT NULL DEFAULT 1,
  booked_at TEXT NOT NULL DEFAULT CURRENT_TIMESTAMP);
CREATE TABLE gl_posting (posting_id INTEGER PRIMARY KEY AUTOINCREMENT,
  journal_id INTEGER NOT NULL, account_code TEXT NOT NULL, amount_minor INTEGER NOT NULL,
  running_balance INTEGER NOT NULL);
CREATE TABLE gl_checkpoint (checkpoint_id INTEGER PRIMARY KEY,
  upto_posting INTEGER NOT NULL, fees_minor INTEGER NOT NULL,
  taken_at TEXT NOT NULL DEFAULT CURRENT_TIMESTAMP);
"""
SCRIPT = '''post release "project=website&amount=35000" "Idempotency-Key: $me-milestone-1"
post release "project=logo&amount=12000" "Idempotency-Key: $me-milestone-2"'''


def book(sql, journal, account, amount):
    sql("INSERT OR IGNORE INTO gl_account (code) VALUES (%s)", account)
    sql("UPDATE gl_account SET balance_minor = balance_minor + %s WHERE code = %s", amount, account)
    sql(
        (
            "INSERT INTO gl_posting (journal_id, account_code, amount_minor, running_balance)"
            " SELECT %s, code, %s, balance_minor FROM gl_account WHERE code = %s"
        ),
        journal,
        amount,
        account,
    )


def release(sql, buyer, project, amount):
    amount, escrow = int(amount), "escrow:" + project
    if not sql.key or amount <= 0:
        return 400, {"title": "Bad request"}
    sql("BEGIN IMMEDIATE")
    if sql(
        "UPDATE gl_journal SET times_submitted = times_submitted + 1 WHERE external_ref = %s",
        sql.key,
    ):
        journal, disposition = sql.rows(
            "SELECT journal_id, disposition FROM gl_journal WHERE external_ref = %s", sql.key
        )[0]
    else:
        available = sql("SELECT balance_minor FROM gl_account WHERE code = %s", escrow) or 0
        disposition = "POSTED" if available >= amount else "REFUSED"
        sql(
            "INSERT INTO gl_journal (external_ref, narrative, disposition) VALUES (%s, %s, %s)",
            sql.key,
            f"Release from {project} to {buyer}",
            disposition,
        )
        journal = sql("SELECT last_insert_rowid()")
        if disposition == "POSTED":
            book(sql, journal, escrow, -amount)
            if not FIXED:  # "keep the write lock short"
                sql("COMMIT")
                sql("BEGIN IMMEDIATE")
            fee = amount * 8 // 100
            book(sql, journal, "payable:" + buyer, amount - fee)
            book(sql, journal, "revenue:fees", fee)
    sql("COMMIT")
    return (201 if disposition == "POSTED" else 409), {
        "journal_id": journal,
        "disposition": disposition,
    }


def job(sql):  # a figure for the finance dashboard, whenever something was posted
    latest = sql("SELECT coalesce(max(posting_id), 0) FROM gl_posting")
    if latest > sql("SELECT coalesce(max(upto_posting), 0) FROM gl_checkpoint"):
        sql(
            (
                "INSERT INTO gl_checkpoint (upto_posting, fees_minor) SELECT %s,"
                " coalesce(sum(amount_minor), 0) FROM gl_posting WHERE account_code ="
                " 'revenue:fees' AND posting_id <= %s"
            ),
            latest,
            latest,
        )
