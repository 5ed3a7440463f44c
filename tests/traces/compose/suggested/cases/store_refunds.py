"""Support agents refund paid orders, in part or in full, as store credit.

Bug: a plain read before the order's lock fixes the transaction's snapshot, so the sum of
earlier refunds is stale and more is refunded than was paid.
"""
import uuid
from decimal import Decimal

FIXED = False  # shop.py sets it
STORES = ["mariadb"]
SCHEMA = """CREATE TABLE customer_orders (order_no varchar(12) PRIMARY KEY,
  customer_email varchar(80) NOT NULL, paid_total decimal(10,2) NOT NULL);
INSERT INTO customer_orders VALUES ('SO-10441', 'mira@example.com', 60.00), ('SO-10442',
  'jon@example.com', 45.00);
CREATE TABLE credit_memos (memo_id bigint AUTO_INCREMENT PRIMARY KEY,
  ticket varchar(100) NOT NULL UNIQUE, order_no varchar(12) NOT NULL,
  agent varchar(80) NOT NULL, amount decimal(10,2) NOT NULL, reason varchar(40),
  outcome varchar(10) NOT NULL, created_at datetime NOT NULL DEFAULT now(),
  KEY (order_no));
CREATE TABLE store_credit_movements (id bigint AUTO_INCREMENT PRIMARY KEY,
  customer_email varchar(80) NOT NULL, memo_id bigint NOT NULL,
  delta decimal(10,2) NOT NULL);
CREATE TABLE admin_log (id bigint AUTO_INCREMENT PRIMARY KEY, agent varchar(80),
  action varchar(30), subject varchar(40), trace_id char(32),
  created_at datetime NOT NULL DEFAULT now());
"""
SCRIPT = '''post refund "ticket=$me-881&order=SO-10441&amount=40.00&reason=damaged"
post refund "ticket=$me-882&order=SO-10442&amount=4.95&reason=late"'''


def refund(sql, buyer, ticket, order, amount, reason=None):
    amount = Decimal(amount)
    sql(
        (
            "INSERT INTO admin_log (agent, action, subject, trace_id) VALUES (%s, 'refund.submit',"
            " %s, %s)"
        ),
        buyer,
        order,
        uuid.uuid4().hex,
    )
    sql("BEGIN")
    if not FIXED:
        known = memo_of(sql, ticket)
    orders = sql.rows(
        "SELECT customer_email, paid_total FROM customer_orders WHERE order_no = %s FOR UPDATE",
        order,
    )
    if FIXED:
        known = memo_of(sql, ticket)
    if not orders or amount <= 0:
        sql("ROLLBACK")
        return 200, {"ok": False, "message": "Invalid order or amount"}
    if known:
        memo, outcome = known[0]
    else:
        email, paid = orders[0]
        refunded = sql(
            (
                "SELECT coalesce(sum(amount), 0) FROM credit_memos WHERE order_no = %s AND outcome"
                " = 'refunded'"
            ),
            order,
        )
        outcome = "refunded" if refunded + amount <= paid else "rejected"
        memo = sql(
            (
                "INSERT INTO credit_memos (ticket, order_no, agent, amount, reason, outcome) VALUES"
                " (%s, %s, %s, %s, %s, %s) RETURNING memo_id"
            ),
            ticket,
            order,
            buyer,
            amount,
            reason,
            outcome,
        )
        if outcome == "refunded":
            sql(
                (
                    "INSERT INTO store_credit_movements (customer_email, memo_id, delta) VALUES"
                    " (%s, %s, %s)"
                ),
                email,
                memo,
                amount,
            )
    sql("COMMIT")
    if outcome == "rejected":
        return 200, {"ok": False, "memo_id": memo, "message": "Exceeds the refundable amount"}
    return 200, {"ok": True, "memo_id": memo}


def memo_of(sql, ticket):
    return sql.rows("SELECT memo_id, outcome FROM credit_memos WHERE ticket = %s", ticket)
