"""An app server."""

import hashlib
import hmac

import hotel
from hotel import BUG, enqueue, get_booking, transaction
from models import DAYS, ROOMS, Booking, Event, Extra, Invoice, Line, Payment, Session
from wire import Refused, route, serve

EXTRAS = {"breakfast": 1800, "parking": 1200}


def view(booking):
    names = ("id", "reference", "room", "total", "status", "shuttle")
    return {name: getattr(booking, name) for name in names}


@route("GET", "/rooms")
def rooms(request):
    return {room: hotel.free_rooms(room) for room in ROOMS}


@route("GET", r"/bookings/(\d+)")
def show(request, number):
    with Session() as db:
        booking = get_booking(db, number, lock=False)
        invoice = db.get(Invoice, booking.id)
        return view(booking) | {"invoice": invoice and invoice.number}


@route("POST", "/bookings")
def book(request):
    form = request.data
    booking = Booking(
        reference=request.headers["Idempotency-Key"],
        guest=form["guest"],
        room=form["room"],
        arrival=form["arrival"],
        departure=form["departure"],
        shuttle="wanted" if form.get("shuttle") else "none",
        status="held",
        held_until=hotel.now() + hotel.HOLD_SECONDS,
    )
    if (
        booking.room not in ROOMS
        or not DAYS.start <= booking.arrival < booking.departure <= DAYS.stop
    ):
        raise Refused(400, "no such room or dates")
    with transaction() as db:
        if BUG == "unlocked_check":
            nights = hotel.nights_of(db, booking).all()
        else:
            nights = hotel.lock_nights(db, booking)
        if earlier := db.query(Booking).filter_by(reference=booking.reference).first():
            return view(earlier)
        if not hotel.have_room(nights):
            raise Refused(409, "sold out")
        booking.total = sum(night.price for night in nights)
        db.add(booking)
        db.flush()
        if BUG == "split_booking":
            db.commit()
        db.add_all(Line(booking_id=booking.id, day=n.day, price=n.price) for n in nights)
        hotel.count_booked(db, booking, +1)
    return view(booking)


@route("POST", r"/bookings/(\d+)/payments")
def pay(request, number):
    token = request.headers["Idempotency-Key"]
    with transaction() as db:
        booking = get_booking(db, number)
        payments = db.query(Payment).filter_by(booking_id=booking.id).all()
        payment = next((each for each in payments if each.token == token), None)
        if not payment:
            if booking.status != "held":
                raise Refused(409, f"the booking is {booking.status}")
            if any(each.status != "failed" for each in payments):
                raise Refused(409, "another payment is under way")
            payment = Payment(
                token=token,
                booking_id=booking.id,
                purpose="stay",
                purchase=booking.reference,
                amount=booking.total,
                method=request.data["method"],
                status="open",
            )
            db.add(payment)
            enqueue(db, "collect", token, delay=10)  # In case this request does not finish.
    return {"payment": hotel.collect(payment).status}


@route("POST", r"/bookings/(\d+)/cancel")
def cancel(request, number):
    with transaction() as db:
        booking = get_booking(db, number, lock=BUG != "stale_cancel")
        if booking.status == "cancelled":
            return view(booking)
        if booking.status != "expired":
            hotel.lock_nights(db, booking)
            hotel.count_booked(db, booking, -1)
        booking.status = "cancelled"
        paid = db.query(Payment).filter_by(
            booking_id=booking.id, purpose="stay", status="succeeded"
        )
        for payment in paid.all():
            hotel.give_back(db, payment)
        enqueue(db, "mail", f"cancelled:{booking.reference}")
    return view(booking)


@route("POST", r"/bookings/(\d+)/extras")
def add_extra(request, number):
    token, item = request.headers["Idempotency-Key"], request.data["item"]
    with transaction() as db:
        booking = get_booking(db, number)
        if not db.get(Extra, token):
            if booking.status != "confirmed":
                raise Refused(409, f"the booking is {booking.status}")
            db.add(Extra(token=token, booking_id=booking.id, item=item, amount=EXTRAS[item]))
    return {"extra": token}


@route("POST", "/webhooks")
def webhook(request):
    parts = dict(part.split("=", 1) for part in request.headers["Stripe-Signature"].split(","))
    signed = parts["t"].encode() + b"." + request.body
    expected = hmac.new(b"whsec_test", signed, hashlib.sha256).hexdigest()
    if not hmac.compare_digest(expected, parts["v1"]):
        raise Refused(400, "wrong signature")
    event = request.data
    if event["type"] == "payment_intent.created":
        return {"received": True}
    intent = event["data"]["object"]
    try:
        with transaction() as db:
            if not db.get(Event, event["id"]):
                hotel.record(db, intent["metadata"]["payment_attempt"], intent)
                db.add(Event(id=event["id"], type=event["type"]))
    except Exception as error:
        if BUG != "webhook_always_ok":
            raise
        print("webhook failed:", repr(error)[:160])
    return {"received": True}


serve()
