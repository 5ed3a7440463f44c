"""The app server. Browsers name their orders, payments and scans, so a repeat does no harm."""
import hashlib
import hmac
import secrets

import psycopg2
from flask import Flask, abort, request

import bank
import sales
from sales import Busy, Refused, lock_order
from store import BUG, add_job, cache, cached, change, forget, query, transaction

app = Flask(__name__)


@app.errorhandler(Refused)
def refused(error):
    return {"refused": str(error)}, 409


@app.errorhandler(Busy)
@app.errorhandler(bank.Unknown)
@app.errorhandler(psycopg2.Error)
def try_again(error):
    print(request.method, request.path, repr(error))
    return {"error": "please try again"}, 503


def rows(statement, *values):
    return [row._asdict() for row in query(statement, *values)]


def signed_in():
    token = request.headers.get("Authorization", "").removeprefix("Bearer ")
    found = cached(
        f"session:{token}",
        600,
        lambda: rows("SELECT account FROM sessions WHERE token = %s", token),
    )
    return found[0]["account"] if found else abort(401)


@app.post("/sessions")
def sign_in():
    token = secrets.token_hex(12)
    change("INSERT INTO sessions VALUES (%s, %s)", token, request.json["name"])
    return {"token": token}


@app.get("/programme")
def programme():
    return {"shows": cached("programme", 60, lambda: rows("SELECT * FROM shows ORDER BY id"))}


@app.get("/snacks")
def menu():
    return {"snacks": cached("menu", 5, lambda: rows("SELECT name, price, stock FROM snacks"))}


@app.get("/shows/<int:show>/seats")
def seat_map(show):
    free = cached(
        f"seats:{show}",
        2,
        lambda: rows(
            "SELECT seat FROM seats WHERE show = %s AND order_id IS NULL ORDER BY seat", show
        ),
    )
    return {"free": [row["seat"] for row in free]}


@app.get("/account")
def show_account():
    return rows("SELECT points, months FROM accounts WHERE name = %s", signed_in())[0]


@app.post("/orders")
def hold_seats():
    account, wish = signed_in(), request.json
    with transaction() as db:
        price = db.one("SELECT price FROM shows WHERE id = %s", wish["show"]).price
        if db.one("SELECT months FROM accounts WHERE name = %s", account).months:
            price -= 200
        if db.run(
            """INSERT INTO orders (id, account, kind, total) VALUES (%s, %s, 'visit', %s)
                     ON CONFLICT DO NOTHING""",
            wish["id"],
            account,
            price * len(wish["seats"]),
        ):
            for seat in sorted(wish["seats"]):
                sales.take_seat(db, wish["id"], wish["show"], seat)
                db.run(
                    "INSERT INTO tickets (order_id, show, seat, price) VALUES (%s, %s, %s, %s)",
                    wish["id"],
                    wish["show"],
                    seat,
                    price,
                )
    forget(f"seats:{wish['show']}")
    return {"id": wish["id"]}


@app.get("/orders/<order_id>")
def show_order(order_id):
    found = rows(
        "SELECT state, total FROM orders WHERE id = %s AND account = %s", order_id, signed_in()
    ) or abort(404)
    return {
        **found[0],
        "tickets": rows(
            "SELECT id, seat, state, code FROM tickets WHERE order_id = %s ORDER BY id", order_id
        ),
    }


@app.put("/orders/<order_id>/snacks")
def add_snack(order_id):
    account, name, quantity = signed_in(), request.json["snack"], request.json["quantity"]
    with transaction() as db:
        order = lock_order(db, order_id, account)
        if order.state != "held" or sales.being_paid(db, order):
            raise Refused("the order cannot be changed any more")
        if db.run(
            "INSERT INTO snack_lines VALUES (%s, %s, %s) ON CONFLICT DO NOTHING",
            order_id,
            name,
            quantity,
        ):
            snack = db.one(
                """UPDATE snacks SET stock = stock - %s
                              WHERE name = %s AND stock >= %s RETURNING price""",
                quantity,
                name,
                quantity,
            )
            if not snack:
                raise Refused("sold out")
            db.run(
                "UPDATE orders SET total = total + %s WHERE id = %s",
                snack.price * quantity,
                order_id,
            )
    forget("menu")
    return {}


@app.post("/orders/<order_id>/payments")
def pay(order_id):
    account, wish = signed_in(), request.json
    with transaction() as db:
        order = lock_order(db, order_id, account)
        if not db.one("SELECT id FROM payments WHERE id = %s", wish["id"]):
            if order.state != "held":
                raise Refused(f"the order is {order.state}")
            if sales.being_paid(db, order):
                raise Busy("another payment is under way")
            sales.open_payment(db, order, wish["id"], wish["card"], wish["points"])
    return {"state": sales.charge(wish["id"])}


@app.post("/orders/<order_id>/cancel")
def cancel(order_id):
    account = signed_in()
    with transaction() as db:
        sales.cancel(db, lock_order(db, order_id, account))
    forget("menu")
    return {}


def lock_ticket(db, ticket_id, account):
    order_id = db.one("SELECT order_id FROM tickets WHERE id = %s", ticket_id).order_id
    order = lock_order(db, order_id, account)
    return order, db.one("SELECT * FROM tickets WHERE id = %s", ticket_id)


def free_seat(db, ticket):
    db.run(
        "UPDATE seats SET order_id = NULL WHERE show = %s AND seat = %s", ticket.show, ticket.seat
    )


@app.post("/tickets/<int:ticket_id>/return")
def return_ticket(ticket_id):
    account = signed_in()
    with transaction() as db:
        order, ticket = lock_ticket(db, ticket_id, account)
        if ticket.state == "returned":
            return {}
        payment = sales.paid_by(db, order)
        if ticket.state != "valid" or payment.points:
            raise Refused("this ticket cannot be returned")
        db.run("UPDATE tickets SET state = 'returned' WHERE id = %s", ticket.id)
        free_seat(db, ticket)
        sales.owe_refund(db, f"ticket-{ticket.id}", payment, ticket.price)
    forget(f"seats:{ticket.show}")
    return {}


@app.put("/tickets/<int:ticket_id>/seat")
def change_seat(ticket_id):
    account, seat = signed_in(), request.json["seat"]
    with transaction() as db:
        order, ticket = lock_ticket(db, ticket_id, account)
        if ticket.state != "valid":
            raise Refused("this ticket cannot be changed")
        if ticket.seat != seat:
            sales.take_seat(db, order.id, ticket.show, seat)
            free_seat(db, ticket)
            db.run("UPDATE tickets SET seat = %s WHERE id = %s", seat, ticket.id)
    forget(f"seats:{ticket.show}")
    return {}


@app.post("/memberships")
def join():
    change(
        """INSERT INTO orders (id, account, kind, total) VALUES (%s, %s, 'membership', %s)
              ON CONFLICT DO NOTHING""",
        request.json["id"],
        signed_in(),
        sales.MONTHLY_FEE,
    )
    return {"id": request.json["id"]}


@app.delete("/memberships/renewal")
def stop_renewal():
    change("UPDATE accounts SET renews_at = NULL WHERE name = %s", signed_in())
    return {}


@app.post("/door/scans")
def scan():
    if signed_in() != "usher":
        abort(403)
    scan_id, code = request.json["id"], request.json["code"]
    with transaction() as db:
        ticket = db.one("SELECT id, state FROM tickets WHERE code = %s", code) or abort(404)
        if BUG != "double_entry":
            _, ticket = lock_ticket(db, ticket.id, None)
        if db.one("SELECT ticket FROM entries WHERE scan = %s", scan_id):
            return {}
        if ticket.state != "valid":
            raise Refused(f"the ticket is {ticket.state}")
        db.run("UPDATE tickets SET state = 'used' WHERE id = %s", ticket.id)
        db.run("INSERT INTO entries VALUES (%s, %s)", scan_id, ticket.id)
    return {}


def signed_by_bank():
    header = request.headers.get("Stripe-Signature", "")
    parts = dict(part.partition("=")[::2] for part in header.split(","))
    text = parts.get("t", "").encode() + b"." + request.get_data()
    right = hmac.new(b"whsec_test", text, hashlib.sha256).hexdigest()
    return hmac.compare_digest(right, parts.get("v1", ""))


@app.post("/bank/events")
def bank_event():
    if not signed_by_bank():
        abort(400)
    event = request.json
    seen = f"event:{event['id']}"
    if BUG == "event_seen_early" and not cache.set(seen, 1, nx=True, ex=86400):
        return {}
    names = event["data"]["object"]["metadata"]
    result = "succeeded" if event["type"] == "payment_intent.succeeded" else "failed"
    with transaction() as db:
        add_job(db, "event", event["id"], names["order"], names["payment_attempt"], result)
    return {}
