"""The rules of the shop. Rows are locked in the order course, account, voucher.

The lock of a course also guards its bookings.
"""

from typing import Any

from django.conf import settings
from django.db import transaction
from django.db.models import F
from django.db.models.functions import Now

from shop import bank, pages
from shop.models import OPEN, Account, Booking, Course, CreditEntry, Event, Invoice, Job
from shop.models import TopUp, Voucher

BUG = settings.BUG


class Refused(Exception):
    """The customer cannot have this."""


def lock_course(code: str) -> Course:
    return Course.objects.select_for_update(no_key=True).get(code=code)


def locked(booking: Booking) -> Booking:
    lock_course(booking.course_id)
    return Booking.objects.get(ref=booking.ref)


def change(booking: Booking, **fields: Any) -> None:
    for name, value in fields.items():
        setattr(booking, name, value)
    booking.save(update_fields=list(fields))


def add_credit(account: str, amount: int, reason: str) -> None:
    if amount:
        Account.objects.filter(name=account).update(credit=F("credit") + amount)
        CreditEntry.objects.create(account_id=account, amount=amount, reason=reason)


def redeem(code: str) -> Voucher:
    vouchers = Voucher.objects.all()
    if BUG != "voucher_limit":
        vouchers = vouchers.select_for_update(no_key=True)
    voucher = vouchers.get(code=code)
    if voucher.used >= voucher.limit:
        raise Refused("the voucher is used up")
    Voucher.objects.filter(code=code).update(used=F("used") + 1)
    return voucher


@transaction.atomic
def book(ref: str, name: str, code: str, voucher: str, use_credit: bool) -> Booking:
    course = lock_course(code)
    if known := Booking.objects.filter(ref=ref).first():
        return known
    account = Account.objects.select_for_update(no_key=True).get(name=name)
    booking = Booking(ref, account=account, course=course, due=course.price, created=Now())
    booking.state = "waiting"
    if course.taken < course.capacity:
        booking.state, booking.expires = "held", Now() + settings.HOLD
        if voucher:
            booking.voucher = redeem(voucher)
            booking.due -= booking.voucher.discount
        if use_credit:
            booking.credit = min(account.credit, booking.due // 2)
            booking.due -= booking.credit
            add_credit(name, -booking.credit, f"spent on {ref}")
        Course.objects.filter(code=code).update(taken=F("taken") + 1)
    booking.save(force_insert=True)
    pages.changed(code)
    return booking


def pass_seat_on(code: str) -> None:
    waiting = Booking.objects.filter(course_id=code, state="waiting")
    if first := waiting.order_by("created").first():
        change(first, state="held", expires=Now() + settings.HOLD)
    else:
        Course.objects.filter(code=code).update(taken=F("taken") - 1)
    pages.changed(code)


def release(booking: Booking, state: str, may_be_charged: bool = True) -> None:
    """Ends an unpaid booking. A payment that is still under way is stopped or refunded."""
    change(booking, state=state)
    add_credit(booking.account_id, booking.credit, f"back from {booking.ref}")
    if booking.voucher_id:
        Voucher.objects.filter(code=booking.voucher_id).update(used=F("used") - 1)
    if booking.intent and may_be_charged:
        Job.objects.create(kind="void", subject=booking.ref, run_at=Now())
    pass_seat_on(booking.course_id)


@transaction.atomic
def settle(booking: Booking) -> Booking:
    current = locked(booking)
    if (booking if BUG == "settled_twice" else current).state in OPEN:
        change(current, state="paid")
        Invoice.objects.create(booking=current, amount=current.due + current.credit, created=Now())
    return current


def pay(ref: str, card: str, attempt: str) -> Booking:
    booking = Booking.objects.get(ref=ref)
    if booking.state in OPEN and not booking.intent:
        form = {"amount": booking.due, "currency": "eur", "metadata[booking]": ref}
        intent = bank.call("POST", "payment_intents", form, f"intent-{ref}")
        with transaction.atomic():
            booking = locked(booking)
            if booking.state in OPEN and not booking.intent:
                change(booking, intent=intent["id"])
    if booking.state not in OPEN:
        return booking
    path = f"payment_intents/{booking.intent}"
    try:
        intent = bank.call("POST", f"{path}/confirm", {"payment_method": card}, f"{ref}-{attempt}")
    except bank.Unknown:
        if BUG != "error_is_decline":
            raise
        with transaction.atomic():
            booking = locked(booking)
            if booking.state in OPEN:
                release(booking, "withdrawn", may_be_charged=False)
        return booking
    if "error" in intent:
        intent = bank.call("GET", path)
    if intent["status"] != "succeeded":
        raise Refused("the payment has failed")
    return settle(Booking.objects.get(ref=ref))


@transaction.atomic
def withdraw(ref: str) -> Booking:
    booking = locked(Booking.objects.get(ref=ref))
    if booking.state == "waiting":
        change(booking, state="withdrawn")
        pages.changed(booking.course_id)
    elif booking.state in OPEN:
        release(booking, "withdrawn")
    elif BUG == "credit_back_twice" and booking.state != "paid":
        add_credit(booking.account_id, booking.credit, f"back from {ref}")
    return booking


@transaction.atomic
def cancel(ref: str, refund_to: str) -> Booking:
    """Gives back the whole price as store credit, or half of the card's share to the card."""
    booking = locked(Booking.objects.get(ref=ref))
    if booking.state == "paid":
        change(booking, state="cancelled", refund_to=refund_to)
        to_card = booking.due // 2 if refund_to == "card" else 0
        to_credit = booking.credit + (0 if to_card else booking.due)
        add_credit(booking.account_id, to_credit, f"cancellation of {ref}")
        if to_card:
            Job.objects.create(kind="refund", subject=ref, run_at=Now())
        Invoice.objects.create(booking=booking, amount=-to_card - to_credit, created=Now())
        pass_seat_on(booking.course_id)
    return booking


def top_up(ref: str, name: str, amount: int, card: str) -> None:
    """Charges the card. The bank's event then adds the credit."""
    order, _ = TopUp.objects.get_or_create(ref=ref, defaults={"account_id": name, "amount": amount})
    form = {"amount": order.amount, "currency": "eur", "metadata[order]": ref}
    form |= {"payment_method": card, "confirm": "true"}
    if "error" in bank.call("POST", "payment_intents", form, f"top-up-{ref}"):
        raise Refused("the payment has failed")


def handle(kind: str, metadata: dict[str, str]) -> None:
    if "order" in metadata:
        order = TopUp.objects.select_for_update().get(ref=metadata["order"])
        if kind == "payment_intent.succeeded" and not order.credited:
            TopUp.objects.filter(ref=order.ref).update(credited=True)
            add_credit(order.account_id, order.amount, f"top-up {order.ref}")
    elif kind == "payment_intent.succeeded":
        settle(Booking.objects.get(ref=metadata["booking"]))
    elif kind == "payment_intent.payment_failed":
        booking = locked(Booking.objects.get(ref=metadata["booking"]))
        if booking.state == "held" or (BUG == "late_failure" and booking.state == "paid"):
            change(booking, state="declined")


def receive(event: dict[str, Any]) -> None:
    early = BUG == "event_seen_early"
    if early and not Event.objects.get_or_create(id=event["id"])[1]:
        return
    with transaction.atomic():
        if early or Event.objects.get_or_create(id=event["id"])[1]:
            handle(event["type"], event["data"]["object"]["metadata"])
