"""Orders and their payments. Whoever changes an order, or what belongs to it, locks it first."""
import bank
from store import BUG, add_job, change, query, transaction

MONTHLY_FEE = 1500


class Refused(Exception):
    """Trying again will not help."""


class Busy(Exception):
    """Trying again will help."""


def lock_order(db, order_id, account=None):
    order = db.one("SELECT * FROM orders WHERE id = %s FOR UPDATE", order_id)
    if not order or account not in (None, order.account):
        raise Refused("no such order")
    return order


def add_points(db, account, points):
    db.run("UPDATE accounts SET points = points + %s WHERE name = %s", points, account)


def points_earned(order):
    return order.total // 20


def being_paid(db, order):
    return db.one(
        """SELECT id FROM payments
                     WHERE order_id = %s AND state IN ('open', 'processing')""",
        order.id,
    )


def take_seat(db, order_id, show, seat):
    if not db.run(
        """UPDATE seats SET order_id = %s
                     WHERE show = %s AND seat = %s AND order_id IS NULL""",
        order_id,
        show,
        seat,
    ):
        raise Refused("the seat is taken")


def close_order(db, order, state):
    """Puts the seats and snacks on sale again."""
    db.run("UPDATE orders SET state = %s WHERE id = %s", state, order.id)
    db.run("UPDATE seats SET order_id = NULL WHERE order_id = %s", order.id)
    db.run(
        """UPDATE tickets SET state = 'void'
              WHERE order_id = %s AND state IN ('held', 'valid')""",
        order.id,
    )
    db.run(
        """UPDATE snacks SET stock = stock + quantity FROM snack_lines
              WHERE snack = name AND order_id = %s""",
        order.id,
    )


def reopen_order(db, order):
    db.run(
        """UPDATE seats SET order_id = t.order_id FROM tickets t
              WHERE t.order_id = %s AND t.show = seats.show AND t.seat = seats.seat""",
        order.id,
    )
    db.run("UPDATE tickets SET state = 'held' WHERE order_id = %s", order.id)
    db.run(
        """UPDATE snacks SET stock = stock - quantity FROM snack_lines
              WHERE snack = name AND order_id = %s""",
        order.id,
    )


def owe_refund(db, name, payment, amount):
    db.run(
        """INSERT INTO refunds (id, payment, amount) VALUES (%s, %s, %s)
              ON CONFLICT DO NOTHING""",
        name,
        payment.id,
        amount,
    )
    add_job(db, "refund", name, name)


def open_payment(db, order, payment_id, card, points):
    """Sets the points aside. The worker finishes the payment if nobody else does."""
    account = db.one("SELECT points FROM accounts WHERE name = %s FOR NO KEY UPDATE", order.account)
    points = max(0, min(points, account.points, order.total // 2))
    if points:
        add_points(db, order.account, -points)
    db.run(
        """INSERT INTO payments (id, order_id, amount, points, points_before, card)
              VALUES (%s, %s, %s, %s, %s, %s)""",
        payment_id,
        order.id,
        order.total - points,
        points,
        account.points,
        card,
    )
    add_job(db, "charge", payment_id, payment_id, after=0 if order.kind == "renewal" else 25)


def charge(payment_id):
    """Takes a payment as far as it goes now. May be repeated, also at the same time."""
    [payment] = query("SELECT * FROM payments WHERE id = %s", payment_id)
    if payment.state != "open":
        return payment.state
    intent = payment.intent
    if not intent:
        intent = bank.call(
            "POST",
            "payment_intents",
            {
                "amount": payment.amount,
                "currency": "eur",
                "metadata[order]": payment.order_id,
                "metadata[payment_attempt]": payment.id,
            },
            key=f"create-{payment.id}",
        )["id"]
        change("UPDATE payments SET intent = %s WHERE id = %s", intent, payment.id)
    try:
        answer = bank.call(
            "POST",
            f"payment_intents/{intent}/confirm",
            {"payment_method": payment.card},
            key=f"confirm-{payment.id}",
        )
    except bank.Unknown:
        if BUG != "timeout_cancels":
            raise
        return give_up(payment)
    return settle(payment.order_id, payment.id, "failed" if "error" in answer else answer["status"])


def give_up(payment):
    state = settle(payment.order_id, payment.id, "failed")
    with transaction() as db:
        order = lock_order(db, payment.order_id)
        if order.state == "held":
            close_order(db, order, "cancelled")
    return state


def settle(order_id, payment_id, result):
    """Books what the bank has said, in an answer or an event. Returns the payment's state."""
    with transaction() as db:
        if BUG == "settled_twice":
            order = db.one("SELECT * FROM orders WHERE id = %s", order_id)
        else:
            order = lock_order(db, order_id)
        payment = db.one("SELECT * FROM payments WHERE id = %s", payment_id)
        if BUG == "late_decline" and result == "failed" and order.state in ("held", "paid"):
            db.run("UPDATE orders SET state = 'held' WHERE id = %s", order.id)
        if payment.state not in ("open", "processing"):
            return payment.state
        if result == "succeeded" and order.state != "held":
            if BUG == "late_payment" and order.state == "expired":
                reopen_order(db, order)
            else:
                result = "too_late"
        db.run("UPDATE payments SET state = %s WHERE id = %s", result, payment.id)
        if result == "succeeded":
            fulfil(db, order, payment)
        elif result == "too_late":
            add_points(db, order.account, payment.points)
            owe_refund(db, f"late-{payment.id}", payment, payment.amount)
        elif result == "failed" and payment.points:
            if BUG == "points_put_back":
                db.run(
                    "UPDATE accounts SET points = %s WHERE name = %s",
                    payment.points_before,
                    order.account,
                )
            else:
                add_points(db, order.account, payment.points)
        return result


def fulfil(db, order, payment):
    db.run("UPDATE orders SET state = 'paid' WHERE id = %s", order.id)
    add_points(db, order.account, points_earned(order))
    if order.kind == "visit":
        db.run(
            "UPDATE tickets SET state = 'valid' WHERE order_id = %s AND state = 'held'", order.id
        )
        add_job(db, "codes", order.id, order.id)
    elif order.kind == "membership":
        # The first month lasts eight seconds. The second one outlasts the run.
        db.run(
            """UPDATE accounts SET months = months + 1, card = %s,
                  renews_at = now() + interval '8 seconds' WHERE name = %s""",
            payment.card,
            order.account,
        )
    else:
        db.run("UPDATE accounts SET months = months + 1 WHERE name = %s", order.account)


def paid_by(db, order):
    return db.one("SELECT * FROM payments WHERE order_id = %s AND state = 'succeeded'", order.id)


def cancel(db, order):
    if order.state == "expired" or (order.state == "cancelled" and BUG != "cancel_twice"):
        return
    if order.kind != "visit":
        raise Refused("a membership runs to the end of its month")
    if db.one("SELECT id FROM tickets WHERE order_id = %s AND state = 'used'", order.id):
        raise Refused("a ticket has been used")
    payment = paid_by(db, order)
    if payment:
        refunded = db.one(
            "SELECT coalesce(sum(amount), 0) AS sum FROM refunds WHERE payment = %s", payment.id
        ).sum
        if refunded < payment.amount:
            owe_refund(db, f"cancel-{order.id}", payment, payment.amount - refunded)
        add_points(db, order.account, payment.points - points_earned(order))
    close_order(db, order, "cancelled")
