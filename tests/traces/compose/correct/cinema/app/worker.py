"""Runs the jobs, renews memberships and ends the holds that were not paid in time."""
import secrets
import time

import bank
import sales
from store import BUG, change, forget, query, transaction


def issue_codes(order_id):
    with transaction() as db:
        sales.lock_order(db, order_id)
        for ticket in db.all(
            "SELECT id FROM tickets WHERE order_id = %s AND code IS NULL", order_id
        ):
            db.run("UPDATE tickets SET code = %s WHERE id = %s", secrets.token_hex(8), ticket.id)


def send_refund(name):
    [refund] = query(
        """SELECT r.amount, r.bank, p.intent FROM refunds r
                        JOIN payments p ON p.id = r.payment WHERE r.id = %s""",
        name,
    )
    if refund.bank:
        return
    key = secrets.token_hex(8) if BUG == "refund_key" else f"refund-{name}"
    made = bank.call(
        "POST",
        "refunds",
        {"payment_intent": refund.intent, "amount": refund.amount, "metadata[refund]": name},
        key=key,
    )
    change("UPDATE refunds SET bank = %s WHERE id = %s", made["id"], name)


JOBS = {"codes": issue_codes, "refund": send_refund, "charge": sales.charge, "event": sales.settle}


def take_job():
    """A running job is due again after 20 s, because its worker may have died."""
    states = ["waiting"] if BUG == "stuck_job" else ["waiting", "running"]
    taken = query(
        """UPDATE jobs SET state = 'running', due = now() + interval '20 seconds'
                     WHERE id = (SELECT id FROM jobs WHERE state = ANY (%s) AND due <= now()
                                 ORDER BY due LIMIT 1 FOR UPDATE SKIP LOCKED)
                     RETURNING id, kind, input""",
        states,
    )
    return taken[0] if taken else None


def run_jobs():
    for _ in range(10):
        job = take_job()
        if not job:
            return
        try:
            JOBS[job.kind](*job.input)
        except Exception as error:
            print(job.id, repr(error))
            change(
                """UPDATE jobs SET state = 'waiting', due = now() + interval '3 seconds'
                      WHERE id = %s""",
                job.id,
            )
        else:
            change("UPDATE jobs SET state = 'done' WHERE id = %s", job.id)


def expire_holds():
    for due in query("SELECT id FROM orders WHERE state = 'held' AND expires_at < now()"):
        with transaction() as db:
            order = sales.lock_order(db, due.id)
            # A bank debit takes its time, and keeps its seats meanwhile.
            if order.state == "held" and not db.one(
                "SELECT id FROM payments WHERE order_id = %s AND state = 'processing'", due.id
            ):
                sales.close_order(db, order, "expired")
        forget("menu")


def renew_memberships():
    for due in query("SELECT name FROM accounts WHERE renews_at < now()"):
        with transaction() as db:
            member = db.one(
                """UPDATE accounts SET renews_at = NULL
                               WHERE name = %s AND renews_at < now() RETURNING *""",
                due.name,
            )
            if member:
                order = db.one(
                    """INSERT INTO orders (id, account, kind, total, expires_at)
                                  VALUES (%s, %s, 'renewal', %s, now() + interval '3 days')
                                  RETURNING *""",
                    f"{member.name}-month-{member.months + 1}",
                    member.name,
                    sales.MONTHLY_FEE,
                )
                sales.open_payment(db, order, f"{order.id}-1", member.card, 0)


while True:
    for task in (run_jobs, expire_holds, renew_memberships):
        try:
            task()
        except Exception as error:
            print(task.__name__, repr(error))
    time.sleep(1)
