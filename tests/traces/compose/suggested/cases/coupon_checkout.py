"""A tea shop with discount codes of limited use. When a code is used up, the order goes through at
the full price.

Bug: the code's remaining uses are checked before the transaction and not again, so it is
redeemed more often than allowed.
"""


FIXED = False  # shop.py sets it
PERIOD = 5
STORES = ["mariadb"]
SCHEMA = """CREATE TABLE salesrule_coupon (coupon_id int unsigned AUTO_INCREMENT PRIMARY KEY,
  code varchar(32) NOT NULL UNIQUE, percent_off int NOT NULL, usage_limit int NOT NULL,
  times_used int NOT NULL DEFAULT 0);
INSERT INTO salesrule_coupon (code, percent_off, usage_limit) VALUES ('HALFOFF', 50, 1),
  ('SPRING10', 10, 50);
CREATE TABLE sales_order (entity_id int unsigned AUTO_INCREMENT PRIMARY KEY,
  quote_id varchar(100) NOT NULL UNIQUE, customer varchar(80) NOT NULL,
  coupon_code varchar(32), subtotal int NOT NULL, discount_amount int NOT NULL,
  grand_total int NOT NULL, status varchar(20) NOT NULL DEFAULT 'pending_payment',
  created_at datetime NOT NULL DEFAULT now(),
  updated_at timestamp NOT NULL DEFAULT current_timestamp ON UPDATE current_timestamp);
CREATE TABLE sales_order_status_history (entity_id int unsigned AUTO_INCREMENT PRIMARY KEY,
  parent_id int unsigned NOT NULL, remark varchar(200) NOT NULL,
  created_at datetime NOT NULL DEFAULT now());
"""
SCRIPT = 'post checkout "quote=$me-q1&code=HALFOFF"; post checkout "quote=$me-q2&code=SPRING10"'
SUBTOTAL = 3800


def remark(sql, order, text):
    sql("INSERT INTO sales_order_status_history (parent_id, remark) VALUES (%s, %s)", order, text)


def checkout(sql, buyer, quote, code=""):
    order = sql("SELECT entity_id FROM sales_order WHERE quote_id = %s", quote)
    if not order:
        percent = (
            sql(
                (
                    "SELECT percent_off FROM salesrule_coupon WHERE code = %s AND times_used <"
                    " usage_limit"
                ),
                code,
            )
            or 0
        )
        sql("START TRANSACTION")
        if percent and not sql(
            "UPDATE salesrule_coupon SET times_used = times_used + 1 WHERE code = %s"
            + (" AND times_used < usage_limit" if FIXED else ""),
            code,
        ):
            percent = 0
        discount = SUBTOTAL * percent // 100
        if sql(
            (
                "INSERT IGNORE INTO sales_order (quote_id, customer, coupon_code, subtotal,"
                " discount_amount, grand_total) VALUES (%s, %s, %s, %s, %s, %s)"
            ),
            quote,
            buyer,
            code if percent else None,
            SUBTOTAL,
            discount,
            SUBTOTAL - discount,
        ):
            order = sql("SELECT LAST_INSERT_ID()")
            remark(
                sql,
                order,
                f"Placed with coupon {code}" if percent else "Placed without a valid coupon",
            )
            sql("COMMIT")
        else:  # the same quote was submitted twice
            sql("ROLLBACK")
            order = sql("SELECT entity_id FROM sales_order WHERE quote_id = %s", quote)
    total = capture(sql, order)
    return 200, {
        "success": True,
        "order_id": order,
        "increment_id": f"1{order:08d}",
        "grand_total": total,
    }


def capture(sql, order):
    quote, total, status = sql.rows(
        "SELECT quote_id, grand_total, status FROM sales_order WHERE entity_id = %s", order
    )[0]
    if status == "pending_payment":
        remark(sql, order, "Capture requested")
        sql.charge(total, quote)
        if sql(
            (
                "UPDATE sales_order SET status = 'processing' WHERE entity_id = %s AND status ="
                " 'pending_payment'"
            ),
            order,
        ):
            remark(sql, order, f"Captured amount of {total / 100:.2f} online")
    return total


def work(sql):
    for (order,) in sql.rows(
        "SELECT entity_id FROM sales_order WHERE status = 'pending_payment' AND created_at < now()"
        " - INTERVAL 4 SECOND"
    ):
        capture(sql, order)
