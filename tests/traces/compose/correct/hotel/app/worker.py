"""Runs the jobs of the outbox, and the periodic tasks."""

import time
import uuid

import hotel
from hotel import BUG, enqueue, get_booking, now, transaction
from models import Booking, Extra, Job, Night, Payment, Session
from wire import Unknown, bank, partner

LEASE_SECONDS = 15


def load(model, key):
    with Session() as db:
        return db.get(model, key)


def collect(token):
    hotel.collect(load(Payment, token))


def refund(token):
    payment = load(Payment, token)
    if payment.status != "refund_due":
        return
    form = {"payment_intent": payment.intent, "metadata[refund]": token}
    answer = bank("POST", "/refunds", form, key=f"refund-{token}")
    if "error" in answer:
        raise Unknown(answer["error"])
    with transaction() as db:
        db.query(Payment).filter_by(token=token).update({"status": "refunded"})


def mail(subject):
    status, _ = partner("POST", "/mails", {"id": subject})
    if status != 200:
        raise Unknown(f"mail: {status}")


def shuttle(number):
    booking = load(Booking, int(number))
    if booking.shuttle != "wanted":
        return
    ride = {"reference": booking.reference, "day": booking.arrival}
    try:
        status, _ = partner("POST", "/rides", ride)
        if status not in (200, 409):
            raise Unknown(f"ride: {status}")
    except Unknown:
        if BUG != "timeout_means_no":
            raise
        status = None
    with transaction() as db:
        get_booking(db, number).shuttle = "reserved" if status == 200 else "unavailable"


JOBS = {
    "collect": collect,
    "refund": refund,
    "mail": mail,
    "shuttle": shuttle,
    "stamp": hotel.new_stamp,
}


def run_jobs():
    while True:
        with transaction() as db:
            due = db.query(Job).filter(Job.run_at <= now()).order_by(Job.run_at, Job.id)
            job = due.with_for_update(skip_locked=True).first()
            if not job:
                return
            job.run_at = now() + LEASE_SECONDS
        JOBS[job.kind](job.subject)
        with transaction() as db:
            db.query(Job).filter_by(id=job.id).delete()


def expire_holds():
    with Session() as db:
        overdue = db.query(Booking.id).filter(Booking.status == "held", Booking.held_until < now())
        numbers = [number for (number,) in overdue]
    for number in numbers:
        with transaction() as db:
            booking = get_booking(db, number)
            debit = db.query(Payment).filter_by(booking_id=number, status="processing").first()
            if booking.status == "held" and not debit:
                booking.status = "expired"
                hotel.lock_nights(db, booking)
                hotel.count_booked(db, booking, -1)


def sync_rates():
    _, rates = partner("GET", "/rates")
    with transaction() as db:
        changes = []
        for night in db.query(Night).order_by(Night.room, Night.day):
            if night.price != rates[night.room]:
                change = {"room": night.room, "day": night.day, "price": rates[night.room]}
                if BUG == "sync_overwrites":
                    change["booked"] = night.booked
                changes.append(change)
        db.bulk_update_mappings(Night, changes)


def bill_extras():
    with Session() as db:
        owed = (
            db.query(Extra, Payment.method)
            .join(Payment, Payment.booking_id == Extra.booking_id)
            .filter(Extra.payment.is_(None), Payment.purpose == "stay", Payment.status != "failed")
            .all()
        )
    for extra, method in owed:
        payment = Payment(
            token=uuid.uuid4().hex,
            booking_id=extra.booking_id,
            purpose="extra",
            purchase=extra.token,
            amount=extra.amount,
            method=method,
            status="open",
        )
        if BUG == "charge_then_record":
            intent = hotel.charge(payment)
            payment.intent = intent["id"]
            payment.status = "succeeded" if intent["status"] == "succeeded" else "failed"
        with transaction() as db:
            unbilled = db.query(Extra).filter_by(token=extra.token, payment=None)
            if unbilled.update({"payment": payment.token}, synchronize_session=False):
                db.add(payment)
                enqueue(db, "collect", payment.token)


PERIODS = {run_jobs: 1, expire_holds: 3, bill_extras: 4, sync_rates: 10}


def main():
    due = dict.fromkeys(PERIODS, 0)
    while True:
        for task, period in PERIODS.items():
            if due[task] <= time.monotonic():
                due[task] = time.monotonic() + period
                try:
                    task()
                except Exception as error:
                    print(task.__name__, "failed:", repr(error)[:160])
        time.sleep(1)


main()
