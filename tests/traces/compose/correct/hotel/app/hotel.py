"""The rules that the app servers and the worker share."""

import json
import os
import time
import uuid
from contextlib import contextmanager, suppress

import redis
from sqlalchemy import func

from models import ROOMS, Booking, Counter, Invoice, Job, Night, Payment, Session
from wire import Refused, bank

BUG = os.environ.get("BUG", "none")
HOLD_SECONDS = 15
PAGE_SECONDS = 900

cache = redis.Redis("cache", socket_timeout=1, socket_connect_timeout=1, decode_responses=True)


def now():
    return int(time.time())


@contextmanager
def transaction():
    with Session() as db:
        yield db
        db.commit()
        for room in db.info.get("changed", ()):
            with suppress(redis.RedisError):  # A job does it again.
                new_stamp(room)


def enqueue(db, kind, subject, delay=0):
    db.add(Job(kind=kind, subject=str(subject), run_at=now() + delay))


def new_stamp(room):
    cache.set(f"stamp:{room}", uuid.uuid4().hex)


def free_rooms(room):
    """Pages are cached under the room's stamp, so a new stamp retires all older ones."""
    key = None
    with suppress(redis.RedisError):
        stamp = cache.get(f"stamp:{room}")
        if stamp is None:
            new_stamp(room)
        else:
            key = f"free:{room}:{stamp}"
            if page := cache.get(key):
                return json.loads(page)
    with Session() as db:
        nights = db.query(Night).filter_by(room=room)
        page = {str(night.day): ROOMS[room] - night.booked for night in nights}
    if key:
        with suppress(redis.RedisError):
            cache.setex(key, PAGE_SECONDS, json.dumps(page))
    return page


def get_booking(db, number, lock=True):
    query = db.query(Booking).filter_by(id=int(number))
    booking = (query.populate_existing().with_for_update() if lock else query).one_or_none()
    if not booking:
        raise Refused(404, "no such booking")
    return booking


def nights_of(db, booking):
    return db.query(Night).filter(
        Night.room == booking.room, Night.day >= booking.arrival, Night.day < booking.departure
    )


def lock_nights(db, booking):
    return nights_of(db, booking).order_by(Night.day).populate_existing().with_for_update().all()


def have_room(nights):
    return all(night.booked < ROOMS[night.room] for night in nights)


def count_booked(db, booking, change):
    nights_of(db, booking).update({"booked": Night.booked + change}, synchronize_session=False)
    if BUG == "early_stamp":
        new_stamp(booking.room)
    else:
        enqueue(db, "stamp", booking.room)
        db.info.setdefault("changed", []).append(booking.room)


def next_invoice_number(db):
    if BUG == "invoice_max":
        return (db.query(func.max(Invoice.number)).scalar() or 0) + 1
    counter = db.query(Counter).filter_by(name="invoice").with_for_update().one()
    counter.value += 1
    return counter.value


def give_back(db, payment):
    payment.status = "refund_due"
    enqueue(db, "refund", payment.token)


def stay_is_paid(db, booking, payment):
    if booking.status == "expired":
        nights = lock_nights(db, booking)
        if BUG != "late_payment" and not have_room(nights):
            return give_back(db, payment)
        count_booked(db, booking, +1)
    elif booking.status != "held":
        return give_back(db, payment)
    booking.status = "confirmed"
    db.add(Invoice(booking_id=booking.id, number=next_invoice_number(db), amount=booking.total))
    enqueue(db, "mail", f"confirmed:{booking.reference}")
    if booking.shuttle == "wanted":
        enqueue(db, "shuttle", booking.id)


def record(db, token, intent):
    """Books what the bank says about a payment. Old and repeated news change nothing."""
    payment = db.get(Payment, token)
    if not payment:
        return None
    booking = get_booking(db, payment.booking_id)
    db.refresh(payment, with_for_update=True)
    if payment.status in ("open", "processing"):
        payment.intent = intent["id"]
        if intent["status"] == "succeeded":
            payment.status = "succeeded"
            if payment.purpose == "stay":
                stay_is_paid(db, booking, payment)
        elif intent["status"] == "processing":
            payment.status = "processing"
        elif intent.get("last_payment_error"):
            payment.status = "failed"
    return payment


def charge(payment):
    form = {
        "amount": payment.amount,
        "currency": "eur",
        "confirm": "true",
        "payment_method": payment.method,
        "metadata[purchase]": payment.purchase,
        "metadata[payment_attempt]": payment.token,
    }
    answer = bank("POST", "/payment_intents", form, key=payment.token)
    return answer["error"]["payment_intent"] if "error" in answer else answer


def collect(payment):
    if payment.status != "open":
        return payment
    intent = charge(payment)
    with transaction() as db:
        return record(db, payment.token, intent)
