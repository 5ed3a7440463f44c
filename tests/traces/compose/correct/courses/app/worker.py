"""Runs the jobs. A job is leased, so one that fails or is interrupted runs again."""

import time
from datetime import timedelta

import django
from django.conf import settings
from django.db import connection, transaction
from django.db.models import Max
from django.db.models.functions import Now

django.setup()
from shop import bank, pages, sales  # noqa: E402
from shop.models import OPEN, Booking, Invoice, Job, Posting  # noqa: E402

BUG = settings.BUG
EVERY = {"sweep": timedelta(seconds=3), "export": timedelta(seconds=2)}


def pay_back(booking: Booking, amount: int) -> None:
    form = {"payment_intent": booking.intent, "amount": amount, "metadata[refund]": booking.ref}
    key = "" if BUG == "refund_without_key" else f"refund-{booking.ref}"
    answer = bank.call("POST", "refunds", form, key)
    if "error" in answer:
        raise sales.Refused(answer["error"]["message"])


def refund(ref: str) -> None:
    booking = Booking.objects.get(ref=ref)
    pay_back(booking, booking.due // 2)


def void(ref: str) -> None:
    booking = Booking.objects.get(ref=ref)
    path = f"payment_intents/{booking.intent}"
    intent = bank.call("POST", f"{path}/cancel")
    if "error" in intent:
        intent = bank.call("GET", path)
    if intent["status"] == "succeeded":
        pay_back(booking, booking.due)
    elif intent["status"] != "canceled":
        raise bank.Unknown(f"the payment of {ref} is {intent['status']}")


def sweep(_: str) -> None:
    for found in Booking.objects.filter(state__in=OPEN, expires__lt=Now()).order_by("ref"):
        with transaction.atomic():
            booking = sales.locked(found)
            if booking.state in OPEN:
                sales.release(booking, "expired")


def export(_: str) -> None:
    if BUG == "export_cursor":
        last = Posting.objects.aggregate(last=Max("dated"))["last"]
        invoices = Invoice.objects.filter(created__gt=last) if last else Invoice.objects.all()
    else:
        invoices = Invoice.objects.filter(posting=None)
    postings = [Posting(invoice=i, amount=i.amount, dated=i.created) for i in invoices]
    Posting.objects.bulk_create(postings, ignore_conflicts=True)


HANDLERS = {"purge": pages.purge, "refund": refund, "void": void, "sweep": sweep, "export": export}


def run_one() -> bool:
    with transaction.atomic():
        due = Job.objects.select_for_update(skip_locked=True).filter(run_at__lte=Now())
        job = due.order_by("run_at").first()
        if job is None:
            return False
        row = Job.objects.filter(id=job.id)
        single = BUG == "sweep_stops" and job.kind == "sweep"
        if single:
            row.delete()
        else:
            row.update(run_at=Now() + settings.LEASE)
    HANDLERS[job.kind](job.subject)
    if single:
        Job.objects.create(kind=job.kind, run_at=Now() + EVERY[job.kind])
    elif job.kind in EVERY:
        row.update(run_at=Now() + EVERY[job.kind])
    else:
        row.delete()
    return True


while True:
    try:
        if run_one():
            continue
    except Exception as error:
        print(f"a job has failed: {error!r}")
        connection.close()
    time.sleep(0.5)
