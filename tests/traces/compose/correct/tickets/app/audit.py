"""Compares the store with the bank. What is wrong gets a minute to come right."""

import sys
import time

from common import SEATS, bank, store


def mistakes():
    orders = {
        name: store("HMGET", name, "state", "code") for name in sorted(store("SMEMBERS", "orders"))
    }
    sold = [name for name, (state, _) in orders.items() if state in ("paid", "returned")]
    paid = [
        i["metadata"]["order"]
        for i in bank("GET /v1/payment_intents?limit=100")["data"]
        if i["status"] == "succeeded"
    ]
    refunded = [refund["payment_intent"] for refund in bank("GET /v1/refunds?limit=100")["data"]]
    tickets = store("LRANGE", "tickets", 0, -1)
    if len(sold) > SEATS:
        yield f"{len(sold)} of {SEATS} seats are sold"
    for name in sorted({*sold, *paid, *tickets}):
        if (paid.count(name), sold.count(name), tickets.count(name)) != (1, 1, 1):
            yield (
                f"{name} has {paid.count(name)} charges, {sold.count(name)} seats "
                f"and {tickets.count(name)} tickets"
            )
    if len(set(refunded)) < len(refunded):
        yield "a ticket is refunded twice"
    if len({code for _, code in orders.values()}) < len(orders):
        yield "two orders have one booking code"


for wait in (4, 16, 40, 0):
    try:
        wrong = list(mistakes())
    except OSError as error:
        wrong = [str(error)]
    if not wrong:
        break
    time.sleep(wait)
sys.exit("; ".join(wrong) or 0)
