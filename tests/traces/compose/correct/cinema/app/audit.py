"""Waits for pending work, and compares the books with themselves and the bank."""
import collections
import sys
import time

import psycopg2

import bank
from store import query

PENDING = """
    SELECT 'job ' || kind || ' is ' || state AS what FROM jobs WHERE state <> 'done'
    UNION SELECT 'a payment is ' || state FROM payments WHERE state IN ('open', 'processing')
    UNION SELECT 'an order is held' FROM orders WHERE state = 'held'
    UNION SELECT 'a renewal is due' FROM accounts WHERE renews_at IS NOT NULL"""

RULES = {
    "a seat is sold twice": """
        SELECT show, seat FROM tickets WHERE state IN ('valid', 'used')
        GROUP BY show, seat HAVING count(*) > 1""",
    "the seat map and the tickets differ": """
        SELECT show, seat FROM seats s
        LEFT JOIN (SELECT * FROM tickets WHERE state IN ('valid', 'used')) t USING (show, seat)
        WHERE s.order_id IS DISTINCT FROM t.order_id""",
    "a ticket does not fit its order": """
        SELECT t.id FROM tickets t JOIN orders o ON o.id = order_id WHERE t.state <> 'returned'
        AND (o.state = 'paid') <> (t.state IN ('valid', 'used') AND code IS NOT NULL)""",
    "a ticket has let in more than one person": """
        SELECT ticket FROM entries GROUP BY ticket HAVING count(*) > 1""",
    "the stock of a snack is wrong": """
        SELECT name, stock FROM snacks WHERE stock < 0 OR delivered - stock <> (
          SELECT coalesce(sum(quantity), 0) FROM snack_lines JOIN orders o ON o.id = order_id
          WHERE snack = name AND o.state = 'paid')""",
    "the points of an account are wrong": """
        SELECT name, points FROM accounts a WHERE points <> 500 + (
          SELECT coalesce(sum(total / 20 - p.points), 0) FROM orders o
          JOIN payments p ON p.order_id = o.id AND p.state = 'succeeded'
          WHERE account = name AND o.state = 'paid')""",
    "a member has other months than were paid for": """
        SELECT name, months FROM accounts WHERE months <> (
          SELECT count(*) FROM orders
          WHERE account = name AND kind <> 'visit' AND state = 'paid')""",
}

DUE = """
    SELECT id, state, CASE WHEN state <> 'paid' THEN 0 ELSE total
      - (SELECT coalesce(sum(points), 0) FROM payments
         WHERE order_id = o.id AND state = 'succeeded')
      - (SELECT coalesce(sum(price), 0) FROM tickets WHERE order_id = o.id AND state = 'returned')
      END AS amount FROM orders o"""


def money_at_bank():
    kept, order_of = collections.Counter(), {}
    for intent in bank.call("GET", "payment_intents?limit=100")["data"]:
        order_of[intent["id"]] = intent["metadata"]["order"]
        if intent["status"] == "succeeded":
            kept[order_of[intent["id"]]] += intent["amount"]
    for refund in bank.call("GET", "refunds?limit=100")["data"]:
        kept[order_of[refund["payment_intent"]]] -= refund["amount"]
    return kept


def problems():
    pending = query(PENDING)
    if pending:
        return [f"work is never finished: {row.what}" for row in pending]
    kept = money_at_bank()
    found = [
        f"the bank has kept {kept[order.id]} and not {order.amount} "
        f"for the {order.state} order {order.id}"
        for order in query(DUE)
        if kept[order.id] != order.amount
    ]
    for rule, statement in RULES.items():
        found += [f"{rule}: {tuple(row)}" for row in query(statement)]
    return found


deadline = time.monotonic() + 240
while True:
    try:
        found = problems()
    except (psycopg2.Error, bank.Unknown) as error:
        found = [f"cannot read the books: {error!r}"]
    if not found:
        print("the books are right")
        break
    if time.monotonic() > deadline:
        sys.exit("\n".join(reversed(found)))
    time.sleep(10)
