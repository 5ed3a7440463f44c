"""A limited sneaker release, one pair per household, paid on collection. The two buyers first
order to the same address.

Bug: the lock is taken on the account and not on the household, so two accounts at one address
both pass the limit.
"""
import json
import random
import zlib

FIXED = False  # shop.py sets it
PERIOD = 6
STORES = ["postgres"]
SCHEMA = """CREATE TABLE drop_item (style_code text PRIMARY KEY, allocation int NOT NULL,
  remaining int NOT NULL, max_per_household int NOT NULL);
INSERT INTO drop_item VALUES ('AX-90-VOLT', 3, 3, 1), ('LACES-RED', 3, 3, 2);
CREATE TABLE claim (claim_id bigserial PRIMARY KEY, client_ref text NOT NULL UNIQUE,
  account text NOT NULL, household text NOT NULL,
  style_code text NOT NULL REFERENCES drop_item, result text NOT NULL, pickup_pin int,
  claimed_at timestamptz NOT NULL DEFAULT clock_timestamp());
CREATE TABLE account_activity (account text PRIMARY KEY,
  request_count int NOT NULL DEFAULT 1,
  last_request_at timestamptz NOT NULL DEFAULT now());
CREATE TABLE outbox (id bigserial PRIMARY KEY, topic text NOT NULL,
  payload jsonb NOT NULL, published boolean NOT NULL DEFAULT false);
"""
SCRIPT = '''post claim "ref=$me-shoe&style=AX-90-VOLT&address=12+Mill+Lane"
post claim "ref=$me-laces&style=LACES-RED&address=12+Mill+Lane"
post claim "ref=$me-office&style=AX-90-VOLT&address=Office+of+$me"'''


def claim(sql, buyer, ref, style, address):
    household = " ".join(address.lower().split())
    sql(
        (
            "INSERT INTO account_activity (account) VALUES (%s) ON CONFLICT (account) DO UPDATE SET"
            " request_count = account_activity.request_count + 1, last_request_at = now()"
        ),
        buyer,
    )
    limit = sql("SELECT max_per_household FROM drop_item WHERE style_code = %s", style)
    if not limit:
        return 404, {"errors": [{"code": "UNKNOWN_STYLE"}]}
    sql("BEGIN")
    sql("SELECT pg_advisory_xact_lock(%s)", zlib.crc32((household if FIXED else buyer).encode()))
    known = sql.rows("SELECT claim_id, result, pickup_pin FROM claim WHERE client_ref = %s", ref)
    if known:
        number, result, pin = known[0]
    else:
        if (
            sql(
                (
                    "SELECT count(*) FROM claim WHERE household = %s AND style_code = %s AND result"
                    " = 'won'"
                ),
                household,
                style,
            )
            >= limit
        ):
            result = "limit_reached"
        elif sql(
            (
                "UPDATE drop_item SET remaining = remaining - 1 WHERE style_code = %s AND"
                " remaining > 0"
            ),
            style,
        ):
            result = "won"
        else:
            result = "sold_out"
        pin = random.randint(1000, 9999) if result == "won" else None
        number = sql(
            (
                "INSERT INTO claim (client_ref, account, household, style_code, result, pickup_pin)"
                " VALUES (%s, %s, %s, %s, %s, %s) RETURNING claim_id"
            ),
            ref,
            buyer,
            household,
            style,
            result,
            pin,
        )
        sql(
            "INSERT INTO outbox (topic, payload) VALUES (%s, %s)",
            "claim." + result,
            json.dumps({"claim_id": number, "account": buyer}),
        )
    sql("COMMIT")
    if result != "won":
        return 200, {"data": None, "errors": [{"code": result.upper()}]}
    return 200, {"data": {"claimId": number, "pickupPin": pin}}


def job(sql):
    sql("UPDATE outbox SET published = true WHERE NOT published")
