"""A theatre sells numbered seats, picked by the patron or at random in the balcony.

Bug: a picked seat is read without a lock, so two patrons get a ticket for the same seat.
"""
import secrets

FIXED = False  # shop.py sets it
ERRORS = ()  # shop.py sets it
PERIOD = 4
STORES = ["postgres"]
SCHEMA = """CREATE TABLE seats (id serial PRIMARY KEY, label text NOT NULL UNIQUE,
  section text NOT NULL, price_cents int NOT NULL, status text NOT NULL DEFAULT 'free',
  updated_at timestamptz NOT NULL DEFAULT now());
INSERT INTO seats (label, section, price_cents) VALUES ('A1', 'stalls', 7900), ('A2',
  'stalls', 7900), ('K1', 'balcony', 3200), ('K2', 'balcony', 3200), ('K3', 'balcony',
  3200), ('K4', 'balcony', 3200);
CREATE TABLE tickets (id bigserial PRIMARY KEY, booking_ref text NOT NULL UNIQUE,
  patron text NOT NULL, seat_id int NOT NULL REFERENCES seats, price_cents int NOT NULL,
  status text NOT NULL DEFAULT 'awaiting_payment', barcode text, payment_intent text,
  created_at timestamptz NOT NULL DEFAULT now());
CREATE TABLE ticket_events (id bigserial PRIMARY KEY, ticket_id bigint NOT NULL,
  event text NOT NULL, occurred_at timestamptz NOT NULL DEFAULT now());
"""
SCRIPT = 'post book "ref=$me-1&seat=A1"; post book "ref=$me-2"'


def book(sql, buyer, ref, seat=None):
    sql("BEGIN")
    if seat:
        found = sql.rows(
            "SELECT id, status, price_cents FROM seats WHERE label = %s"
            + (" FOR UPDATE" if FIXED else ""),
            seat,
        )
    else:
        found = sql.rows(
            "SELECT id, status, price_cents FROM seats WHERE section = 'balcony' AND status ="
            " 'free' ORDER BY random() LIMIT 1 FOR UPDATE SKIP LOCKED"
        )
    ticket = sql("SELECT id FROM tickets WHERE booking_ref = %s", ref)
    if not ticket:
        if not found or found[0][1] != "free":
            sql("ROLLBACK")
            return 409, {"error": "seat_unavailable"}
        seat_id, _, price = found[0]
        sql("UPDATE seats SET status = 'sold', updated_at = now() WHERE id = %s", seat_id)
        ticket = sql(
            (
                "INSERT INTO tickets (booking_ref, patron, seat_id, price_cents) VALUES (%s, %s,"
                " %s, %s) RETURNING id"
            ),
            ref,
            buyer,
            seat_id,
            price,
        )
        sql("INSERT INTO ticket_events (ticket_id, event) VALUES (%s, 'seat_assigned')", ticket)
    sql("COMMIT")
    issue(sql, ticket)
    label, barcode = sql.rows(
        "SELECT s.label, t.barcode FROM tickets t JOIN seats s ON s.id = t.seat_id WHERE t.id = %s",
        ticket,
    )[0]
    return 201, {"ticket_id": ticket, "seat": label, "barcode": barcode}


def issue(sql, ticket):
    ref, price, status = sql.rows(
        "SELECT booking_ref, price_cents, status FROM tickets WHERE id = %s", ticket
    )[0]
    if status == "issued":
        return
    try:
        intent = sql.charge(price, "ticket-" + ref)
    except ERRORS:
        sql("INSERT INTO ticket_events (ticket_id, event) VALUES (%s, 'gateway_error')", ticket)
        raise
    sql("BEGIN")
    if sql(
        (
            "UPDATE tickets SET status = 'issued', barcode = %s, payment_intent = %s WHERE id = %s"
            " AND status = 'awaiting_payment'"
        ),
        secrets.token_hex(8),
        intent.get("id"),
        ticket,
    ):
        sql("INSERT INTO ticket_events (ticket_id, event) VALUES (%s, 'issued')", ticket)
    sql("COMMIT")


def work(sql):
    for (ticket,) in sql.rows(
        "SELECT id FROM tickets WHERE status = 'awaiting_payment' AND created_at < now() - interval"
        " '4 seconds' ORDER BY id"
    ):
        issue(sql, ticket)
