"""Waits for pending work, then compares the books with themselves, the bank and the pages."""

import json
import sys
import time
from collections import Counter
from pathlib import Path
from typing import Any, Iterator

import django
from django.db import Error, connection

from browser import ask

django.setup()
from shop import bank  # noqa: E402
from shop.models import OPEN, SEATED, Account, Booking, Course, Invoice, Job  # noqa: E402
from shop.models import Event, TopUp, Voucher  # noqa: E402

PATIENCE = 240
SUBSCRIBED = ("payment_intent.succeeded", "payment_intent.payment_failed")
Comparisons = Iterator[tuple[str, Any, Any]]  # what, its value, and the right one


def listed(kind: str) -> Any:
    return bank.call("GET", f"{kind}?limit=100")["data"]


def is_under_way(event: dict[str, Any]) -> bool:
    return event["type"] in SUBSCRIBED and not Event.objects.filter(id=event["id"]).exists()


def is_busy() -> bool:
    """Asks in the order in which one kind of work causes the next."""
    return (
        any(is_under_way(event) for event in listed("events"))
        or Booking.objects.filter(state__in=OPEN).exists()
        or Job.objects.exclude(kind__in=("sweep", "export")).exists()
        or Invoice.objects.filter(posting=None).exists()
    )


def money() -> Comparisons:
    kept: Counter[str] = Counter()
    for intent in listed("payment_intents"):
        if intent["status"] == "succeeded":
            kept[intent["metadata"].get("booking") or intent["metadata"]["order"]] += intent[
                "amount"
            ]
    for refund in listed("refunds"):
        kept[refund["metadata"]["refund"]] -= refund["amount"]
    credit = Counter({account.name: 1000 for account in Account.objects.all()})
    for order in TopUp.objects.all():
        credit[order.account_id] += kept.pop(order.ref, 0)
    for booking in Booking.objects.order_by("ref"):
        card, spent = 0, booking.credit if booking.state in SEATED else 0
        if booking.state == "paid":
            card = booking.due
        elif booking.refund_to == "card":
            card = booking.due - booking.due // 2
        elif booking.refund_to == "credit":
            card, spent = booking.due, -booking.due
        credit[booking.account_id] -= spent
        invoiced = sum(invoice.amount for invoice in booking.invoice_set.all())
        name = f"the {booking.state} booking {booking.ref}"
        yield f"the money at the bank for {name}", kept.pop(booking.ref, 0), card
        yield f"the sum invoiced for {name}", invoiced, 0 if booking.state in OPEN else card + spent
    yield "the money at the bank for nothing", dict(kept), {}
    for account in Account.objects.order_by("name"):
        entries = sum(entry.amount for entry in account.creditentry_set.all())
        yield f"the credit of {account.name}", account.credit, credit[account.name]
        yield f"the sum of the entries of {account.name}", entries, account.credit
    yield "the number of invoices not exported", Invoice.objects.filter(posting=None).count(), 0


def seats() -> Comparisons:
    for ref, state in json.loads(Path("/receipts/all.json").read_text()).items():
        yield f"the confirmed booking {ref}", ask(f"/bookings/{ref}").get("state"), state
    yield "the number of holds that never end", Booking.objects.filter(state__in=OPEN).count(), 0
    for course in Course.objects.order_by("code"):
        taken = course.booking_set.filter(state__in=SEATED).count()
        queue = course.booking_set.filter(state="waiting").count()
        page = {"price": course.price, "free": course.capacity - taken, "queue": queue}
        yield f"the count of seats of {course.code}", course.taken, taken
        yield f"the number seated in {course.code}", taken, min(taken + queue, course.capacity)
        yield f"the page of {course.code}", ask(f"/courses/{course.code}"), page
    for voucher in Voucher.objects.order_by("code"):
        uses = voucher.booking_set.filter(state__in=(*SEATED, "cancelled")).count()
        yield f"the counter of the voucher {voucher.code}", voucher.used, uses
        yield f"the number of uses of the voucher {voucher.code}", uses, min(uses, voucher.limit)


def audit() -> list[str]:
    deadline = time.monotonic() + PATIENCE
    while True:
        try:
            if time.monotonic() > deadline or not is_busy():
                found = [*seats(), *money()]
                return [
                    f"{what} is {got}, not {right}" for what, got, right in found if got != right
                ]
        except (Error, bank.Unknown) as error:
            print(f"the audit tries again: {error!r}")
            connection.close()
        time.sleep(3)


if wrong := audit():
    sys.exit("; ".join(wrong))
print("the books are right")
