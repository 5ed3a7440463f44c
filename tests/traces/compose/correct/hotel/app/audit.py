"""Waits for pending work, then compares the books with themselves and with all other parties."""

import json
import sys
import time
from collections import Counter
from types import SimpleNamespace

import pymysql

from wire import Unknown, bank, call, partner

ROOMS = {"single": 2, "double": 3, "suite": 1}
TABLES = ("nights", "bookings", "booking_lines", "payments", "extras", "invoices", "jobs")
WAIT_SECONDS = 180


def read_books():
    books = SimpleNamespace()
    account = {"host": "db", "user": "hotel", "password": "word", "database": "hotel"}
    with pymysql.connect(**account, read_timeout=10) as connection:
        cursor = connection.cursor(pymysql.cursors.DictCursor)
        cursor.execute("START TRANSACTION WITH CONSISTENT SNAPSHOT")
        for table in TABLES:
            cursor.execute(f"SELECT * FROM {table}")
            setattr(books, table, [SimpleNamespace(**row) for row in cursor])
    return books


def pending(books):
    for payment in books.payments:
        if payment.status in ("open", "processing", "refund_due"):
            yield f"a payment of booking {payment.booking_id} stays {payment.status}"
    yield from (f"booking {b.id} stays held" for b in books.bookings if b.status == "held")
    yield from (f"the {e.item} is not billed" for e in books.extras if not e.payment)
    yield from (f"a job stays in the queue: {job.kind}" for job in books.jobs)


def check_rooms(books):
    _, pages = call("proxy:8080", "GET", "/rooms")
    for night in books.nights:
        name = f"{night.room} on day {night.day}"
        sold = sum(
            b.status == "confirmed"
            and b.room == night.room
            and b.arrival <= night.day < b.departure
            for b in books.bookings
        )
        if sold > ROOMS[night.room]:
            yield f"{name} is sold {sold} times"
        if sold != night.booked:
            yield f"{name} has {sold} bookings, but the calendar counts {night.booked}"
        shown, free = pages[night.room][str(night.day)], ROOMS[night.room] - night.booked
        if shown != free:
            yield f"{name} has {free} free rooms, but the page shows {shown}"


def check_bookings(books):
    _, statement = partner("GET", "/statement")
    invoices = {invoice.booking_id: invoice for invoice in books.invoices}
    numbers = sorted(invoice.number for invoice in books.invoices)
    if numbers != list(range(1, len(numbers) + 1)):
        yield f"the invoices have the numbers {numbers}"
    for b in books.bookings:
        confirmed = b.status == "confirmed"
        if sum(line.price for line in books.booking_lines if line.booking_id == b.id) != b.total:
            yield f"the nights of booking {b.id} do not add up to its total"
        paid = sum(
            p.amount
            for p in books.payments
            if (p.booking_id, p.purpose, p.status) == (b.id, "stay", "succeeded")
        )
        if paid != (b.total if confirmed else 0):
            yield f"booking {b.id} is {b.status}, and {paid} of {b.total} are paid"
        if confirmed and (b.id not in invoices or invoices[b.id].amount != b.total):
            yield f"booking {b.id} has no invoice of its total"
        if b.status != "expired" and f"{b.status}:{b.reference}" not in statement["mails"]:
            yield f"no mail says that booking {b.id} is {b.status}"
        if (b.shuttle == "reserved") != (b.reference in statement["rides"]):
            yield f"the shuttle of booking {b.id} is {b.shuttle}, but the firm says otherwise"
        if confirmed and b.shuttle == "wanted":
            yield f"nobody has asked for the shuttle of booking {b.id}"
        if call("proxy:8080", "GET", f"/bookings/{b.id}")[1]["status"] != b.status:
            yield f"the page of booking {b.id} does not say {b.status}"


def check_bank(books):
    kept, booked = Counter(), Counter()
    for charge in bank("GET", "/charges?limit=100")["data"]:
        if charge["status"] == "succeeded":
            kept[charge["payment_intent"]] += charge["amount"] - charge["amount_refunded"]
    succeeded = {p.token: p for p in books.payments if p.status == "succeeded"}
    for payment in succeeded.values():
        booked[payment.intent] += payment.amount
    for intent in sorted(kept | booked):
        if kept[intent] != booked[intent]:
            yield f"the bank has {kept[intent]} for {intent}, and the books {booked[intent]}"
    for extra in books.extras:
        if extra.payment not in succeeded:
            yield f"the {extra.item} of booking {extra.booking_id} is not paid"


def check_guests(books):
    statuses = {b.id: b.status for b in books.bookings}
    with open("/notes/guests.json") as file:
        guests = json.load(file)
    for notes in guests:
        name, status = notes["guest"], statuses.get(notes.get("booking"))
        if notes.get("told", status) != status:
            yield f"{name} was told {notes['told']}, but the booking is {status}"
        if not set(notes["extras"]) <= {extra.token for extra in books.extras}:
            yield f"an extra of {name} is lost"


def main():
    deadline = time.monotonic() + WAIT_SECONDS
    doubts = 0
    while True:
        try:
            books = read_books()
            problems = list(pending(books))
            if not problems:
                for check in (check_rooms, check_bookings, check_bank, check_guests):
                    problems += check(books)
                if not problems:
                    print("the books are right:", dict(Counter(b.status for b in books.bookings)))
                    return
                doubts += 1  # A late request may have changed something between two reads.
        except (Unknown, pymysql.MySQLError) as error:
            problems = [f"cannot read everything: {error}"]
        if doubts == 3 or time.monotonic() > deadline:
            sys.exit("\n".join(reversed(problems)))
        time.sleep(4)


main()
