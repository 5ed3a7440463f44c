"""A wholesaler reserves all lines of an order, then debits the firm's prepaid account; an order
that cannot be paid is undone.

Bug: the worker that cancels orders whose payment step never ran does not return their stock.
"""


FIXED = False  # shop.py sets it
PERIOD = 4
STORES = ["mariadb"]
SCHEMA = """CREATE TABLE inventory (sku varchar(16) PRIMARY KEY, unit_price int NOT NULL,
  qty_received int NOT NULL, qty_available int NOT NULL,
  changed_at timestamp NOT NULL DEFAULT current_timestamp ON UPDATE current_timestamp);
INSERT INTO inventory (sku, unit_price, qty_received, qty_available) VALUES ('FLOUR25',
  1900, 12, 12), ('SAFFRON', 6400, 1, 1), ('OIL5L', 3100, 8, 8), ('YEAST', 450, 20, 20);
CREATE TABLE trade_account (account_no varchar(10) PRIMARY KEY, deposited int NOT NULL,
  funds int NOT NULL);
INSERT INTO trade_account VALUES ('BAKERY-1', 22000, 22000);
CREATE TABLE order_header (order_id int AUTO_INCREMENT PRIMARY KEY,
  po_number varchar(100) NOT NULL UNIQUE, account_no varchar(10) NOT NULL,
  placed_by varchar(80) NOT NULL, net_total int NOT NULL,
  stage varchar(16) NOT NULL DEFAULT 'ALLOCATED', cancel_reason varchar(30),
  entered_at datetime NOT NULL DEFAULT now());
CREATE TABLE order_line (order_id int NOT NULL, line_no int NOT NULL,
  sku varchar(16) NOT NULL, qty int NOT NULL, unit_price int NOT NULL,
  PRIMARY KEY (order_id, line_no));
CREATE TABLE stock_movement (movement_id bigint AUTO_INCREMENT PRIMARY KEY,
  sku varchar(16) NOT NULL, qty_change int NOT NULL, order_id int NOT NULL,
  moved_at datetime NOT NULL DEFAULT now());
"""
SCRIPT = '''post order "po=$me-PO1&account=BAKERY-1&items=FLOUR25:2,SAFFRON:1"
post order "po=$me-PO2&account=BAKERY-1&items=YEAST:2,OIL5L:2"'''


def order(sql, buyer, po, account, items):
    wanted = {sku: int(qty) for sku, qty in (item.split(":") for item in items.split(","))}
    if min(wanted.values()) < 1:
        return 400, {"error": "bad quantity"}
    sql("BEGIN")
    shelf = {}
    for sku in sorted(wanted):
        found = sql.rows(
            "SELECT qty_available, unit_price FROM inventory WHERE sku = %s FOR UPDATE", sku
        )
        shelf[sku] = found[0] if found else (0, 0)
    number = sql("SELECT order_id FROM order_header WHERE po_number = %s", po)
    if not number:
        short = [sku for sku in wanted if shelf[sku][0] < wanted[sku]]
        if short:
            sql("ROLLBACK")
            return 409, {"error": "out of stock", "skus": short}
        number = sql(
            (
                "INSERT INTO order_header (po_number, account_no, placed_by, net_total) VALUES (%s,"
                " %s, %s, %s) RETURNING order_id"
            ),
            po,
            account,
            buyer,
            sum(qty * shelf[sku][1] for sku, qty in wanted.items()),
        )
        for line, (sku, qty) in enumerate(wanted.items(), 1):
            sql(
                "INSERT INTO order_line VALUES (%s, %s, %s, %s, %s)",
                number,
                line,
                sku,
                qty,
                shelf[sku][1],
            )
            move(sql, sku, -qty, number)
    sql("COMMIT")
    stage = debit(sql, number)
    return (200 if stage == "PAID" else 402), {"order_id": number, "stage": stage}


def move(sql, sku, change, number):
    sql("UPDATE inventory SET qty_available = qty_available + %s WHERE sku = %s", change, sku)
    sql(
        "INSERT INTO stock_movement (sku, qty_change, order_id) VALUES (%s, %s, %s)",
        sku,
        change,
        number,
    )


def restock(sql, number):
    # A locking read takes no snapshot, which the updates that follow could conflict with.
    for sku, qty in sql.rows(
        "SELECT sku, qty FROM order_line WHERE order_id = %s ORDER BY sku LOCK IN SHARE MODE",
        number,
    ):
        move(sql, sku, qty, number)


def debit(sql, number):
    sql("BEGIN")
    account, total, stage = sql.rows(
        "SELECT account_no, net_total, stage FROM order_header WHERE order_id = %s FOR UPDATE",
        number,
    )[0]
    if stage == "ALLOCATED":
        paid = sql(
            "UPDATE trade_account SET funds = funds - %s WHERE account_no = %s AND funds >= %s",
            total,
            account,
            total,
        )
        stage = "PAID" if paid else "CANCELLED"
        sql(
            "UPDATE order_header SET stage = %s, cancel_reason = %s WHERE order_id = %s",
            stage,
            None if paid else "insufficient funds",
            number,
        )
        if not paid:
            restock(sql, number)
    sql("COMMIT")
    return stage


def work(sql):
    for (number,) in sql.rows(
        "SELECT order_id FROM order_header WHERE stage = 'ALLOCATED' AND entered_at < now() -"
        " INTERVAL 4 SECOND"
    ):
        sql("BEGIN")
        cancelled = sql(
            (
                "UPDATE order_header SET stage = 'CANCELLED', cancel_reason = 'payment timed out'"
                " WHERE order_id = %s AND stage = 'ALLOCATED'"
            ),
            number,
        )
        if cancelled and FIXED:
            restock(sql, number)
        sql("COMMIT")
