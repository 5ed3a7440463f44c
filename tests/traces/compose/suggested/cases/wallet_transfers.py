"""A wallet app: users get a welcome credit and send money to other wallets.

Bug: only the sender's wallet is locked, so two transfers to one recipient overwrite each
other's credit.
"""
import uuid
from decimal import Decimal

FIXED = False  # shop.py sets it
STORES = ["postgres"]
SCHEMA = """CREATE TABLE wallets (id bigint GENERATED ALWAYS AS IDENTITY PRIMARY KEY,
  handle text NOT NULL UNIQUE, opening_balance numeric(12,2) NOT NULL,
  balance numeric(12,2) NOT NULL, last_seen_at timestamptz,
  updated_at timestamptz NOT NULL DEFAULT now());
INSERT INTO wallets (handle, opening_balance, balance) VALUES ('corner-cafe', 120, 120),
  ('flat-kitty', 10, 10);
CREATE TABLE transfers (id uuid PRIMARY KEY, idempotency_key text NOT NULL UNIQUE,
  sender_id bigint NOT NULL, recipient_id bigint NOT NULL, amount numeric(12,2) NOT NULL,
  state text NOT NULL, failure_code text, inserted_at timestamptz NOT NULL DEFAULT now());
CREATE TABLE notifications (id bigserial PRIMARY KEY, wallet_id bigint NOT NULL,
  body text NOT NULL, delivered_at timestamptz);
"""
PERIOD = 5
SCRIPT = '''post signup "locale=en"
post send "to=corner-cafe&amount=12.50" "Idempotency-Key: $me-lunch"
post send "to=flat-kitty&amount=15.00" "Idempotency-Key: $me-bills"
post send "to=flat-kitty&amount=5.00" "Idempotency-Key: $me-milk"'''


def signup(sql, buyer, locale="en"):
    wallet = sql(
        (
            "INSERT INTO wallets (handle, opening_balance, balance, last_seen_at) VALUES (%s, 20,"
            " 20, now()) ON CONFLICT (handle) DO UPDATE SET last_seen_at = now() RETURNING id"
        ),
        buyer,
    )
    return 200, {"wallet_id": wallet, "locale": locale}


def send(sql, buyer, to, amount):
    amount = Decimal(amount)
    if not sql.key or amount <= 0 or to == buyer:
        return 400, {"error": "invalid_request"}
    sql("BEGIN")
    if FIXED:
        sql.rows(
            "SELECT id FROM wallets WHERE handle IN (%s, %s) ORDER BY id FOR UPDATE", buyer, to
        )
    else:
        sql.rows("SELECT id FROM wallets WHERE handle = %s FOR UPDATE", buyer)
    earlier = sql.rows("SELECT id::text, state FROM transfers WHERE idempotency_key = %s", sql.key)
    if earlier:
        sql("ROLLBACK")
        return reply(*earlier[0])
    wallets = {
        handle: (number, balance)
        for handle, number, balance in sql.rows(
            "SELECT handle, id, balance FROM wallets WHERE handle IN (%s, %s)"
            + (" FOR UPDATE" if FIXED else ""),
            buyer,
            to,
        )
    }
    if len(wallets) < 2:
        sql("ROLLBACK")
        return 404, {"error": "unknown_wallet"}
    (sender, funds), (recipient, held) = wallets[buyer], wallets[to]
    transfer, state = str(uuid.uuid4()), "completed" if funds >= amount else "declined"
    if state == "completed":
        sql(
            "UPDATE wallets SET balance = %s, updated_at = now() WHERE id = %s",
            funds - amount,
            sender,
        )
        sql(
            "UPDATE wallets SET balance = %s, updated_at = now() WHERE id = %s",
            held + amount,
            recipient,
        )
        sql(
            "INSERT INTO notifications (wallet_id, body) VALUES (%s, %s)",
            recipient,
            f"{buyer} sent you EUR {amount}",
        )
    sql(
        (
            "INSERT INTO transfers (id, idempotency_key, sender_id, recipient_id, amount, state,"
            " failure_code) VALUES (%s, %s, %s, %s, %s, %s, %s)"
        ),
        transfer,
        sql.key,
        sender,
        recipient,
        amount,
        state,
        None if state == "completed" else "insufficient_funds",
    )
    sql("COMMIT")
    return reply(transfer, state)


def reply(transfer, state):
    return (201 if state == "completed" else 422), {"id": transfer, "state": state}


def work(sql):
    sql("UPDATE notifications SET delivered_at = now() WHERE delivered_at IS NULL")
