"""A software service sells subscriptions, with one cheap founder slot; a dunning worker collects
invoices that are still open.

Bug: the worker charges under another idempotency key than the checkout, so an invoice whose
checkout was slow or broke off is charged twice.
"""


FIXED = False  # shop.py sets it
PERIOD = 3
STORES = ["mariadb"]
SCHEMA = """CREATE TABLE Plan (planKey varchar(20) PRIMARY KEY, monthlyCents int NOT NULL,
  slotsTotal int NOT NULL, slotsTaken int NOT NULL DEFAULT 0);
INSERT INTO Plan (planKey, monthlyCents, slotsTotal) VALUES ('founder', 900, 1),
  ('backup-addon', 400, 100);
CREATE TABLE Subscription (id int AUTO_INCREMENT PRIMARY KEY,
  accountName varchar(80) NOT NULL, planKey varchar(20) NOT NULL,
  status enum('INCOMPLETE', 'ACTIVE') NOT NULL DEFAULT 'INCOMPLETE',
  monthsPaid int NOT NULL DEFAULT 0,
  updatedAt datetime(3) NOT NULL DEFAULT now(3) ON UPDATE now(3), UNIQUE KEY (accountName,
  planKey));
CREATE TABLE Invoice (id int AUTO_INCREMENT PRIMARY KEY,
  requestId varchar(100) NOT NULL UNIQUE, subscriptionId int NOT NULL,
  amountCents int NOT NULL, status enum('OPEN', 'PAID') NOT NULL DEFAULT 'OPEN',
  attemptCount int NOT NULL DEFAULT 0, collectedBy varchar(12),
  createdAt datetime(3) NOT NULL DEFAULT now(3), paidAt datetime(3));
"""
SCRIPT = '''post subscribe "request=$me-founder-m1&plan=founder"
post subscribe "request=$me-backup-m1&plan=backup-addon"
post subscribe "request=$me-backup-m2&plan=backup-addon"'''


def subscribe(sql, buyer, request, plan):
    """Starts a subscription, or prepays one more month of it."""
    sql("BEGIN")
    plans = sql.rows(
        "SELECT monthlyCents, slotsTotal - slotsTaken FROM Plan WHERE planKey = %s FOR UPDATE", plan
    )
    if not plans:
        sql("ROLLBACK")
        return 404, {"code": "UNKNOWN_PLAN"}
    price, free = plans[0]
    invoice = sql("SELECT id FROM Invoice WHERE requestId = %s", request)
    if not invoice:
        subscription = sql(
            "SELECT id FROM Subscription WHERE accountName = %s AND planKey = %s", buyer, plan
        )
        if not subscription:
            if free < 1:
                sql("ROLLBACK")
                return 409, {"code": "PLAN_FULL"}
            sql("UPDATE Plan SET slotsTaken = slotsTaken + 1 WHERE planKey = %s", plan)
            subscription = sql(
                "INSERT INTO Subscription (accountName, planKey) VALUES (%s, %s) RETURNING id",
                buyer,
                plan,
            )
        invoice = sql(
            (
                "INSERT INTO Invoice (requestId, subscriptionId, amountCents) VALUES (%s, %s, %s)"
                " RETURNING id"
            ),
            request,
            subscription,
            price,
        )
    sql("COMMIT")
    collect(sql, invoice, "checkout")
    return 200, {"invoiceId": invoice, "status": "PAID"}


def collect(sql, invoice, source):
    if not sql(
        "UPDATE Invoice SET attemptCount = attemptCount + 1 WHERE id = %s AND status = 'OPEN'",
        invoice,
    ):
        return
    request, subscription, amount = sql.rows(
        "SELECT requestId, subscriptionId, amountCents FROM Invoice WHERE id = %s", invoice
    )[0]
    sql.charge(amount, f"invoice-{request}" if FIXED else f"{source}-{request}")
    sql("BEGIN")
    if sql(
        (
            "UPDATE Invoice SET status = 'PAID', paidAt = now(3), collectedBy = %s WHERE id = %s"
            " AND status = 'OPEN'"
        ),
        source,
        invoice,
    ):
        sql(
            "UPDATE Subscription SET status = 'ACTIVE', monthsPaid = monthsPaid + 1 WHERE id = %s",
            subscription,
        )
    sql("COMMIT")


def work(sql):
    for (invoice,) in sql.rows(
        "SELECT id FROM Invoice WHERE status = 'OPEN' AND createdAt < now(3) - INTERVAL 3 SECOND"
        " ORDER BY id"
    ):
        collect(sql, invoice, "dunning")
