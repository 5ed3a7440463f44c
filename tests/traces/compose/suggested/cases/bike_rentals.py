"""A bike hire holds a bike for a few seconds until the rider signs; a worker releases holds that
have run out.

Bug: the worker expires the holds that it has read without looking again, so one that was just
signed loses its bike to the pool.
"""
import random

FIXED = False  # shop.py sets it
PERIOD = 2
STORES = ["postgres"]
SCHEMA = """CREATE TABLE fleet (model text PRIMARY KEY, owned smallint NOT NULL,
  in_rack smallint NOT NULL, day_rate_cents int NOT NULL);
INSERT INTO fleet VALUES ('cargo', 1, 1, 3900), ('city', 3, 3, 1400);
CREATE TABLE holds (id serial PRIMARY KEY, hold_key text NOT NULL UNIQUE,
  rider text NOT NULL, model text NOT NULL REFERENCES fleet,
  phase text NOT NULL DEFAULT 'open', expires_at timestamptz NOT NULL,
  updated_at timestamptz NOT NULL DEFAULT now());
CREATE TABLE rental_agreements (id serial PRIMARY KEY,
  hold_id int NOT NULL UNIQUE REFERENCES holds, fee_cents int NOT NULL,
  lock_code char(4) NOT NULL, signed_at timestamptz NOT NULL DEFAULT now());
CREATE TABLE hold_transitions (id serial PRIMARY KEY, hold_id int NOT NULL,
  to_phase text NOT NULL, triggered_by text NOT NULL,
  created_at timestamptz NOT NULL DEFAULT now());
"""
SCRIPT = '''post hold "key=$me-cargo&model=cargo"
post sign "key=$me-cargo"
post hold "key=$me-city&model=city"
sleep 3
post sign "key=$me-city"'''


def transition(sql, number, phase, who):
    sql(
        "INSERT INTO hold_transitions (hold_id, to_phase, triggered_by) VALUES (%s, %s, %s)",
        number,
        phase,
        who,
    )


def hold(sql, buyer, key, model):
    sql("BEGIN")
    in_rack = sql("SELECT in_rack FROM fleet WHERE model = %s FOR NO KEY UPDATE", model)
    number = sql("SELECT id FROM holds WHERE hold_key = %s", key)
    if not number:
        if not in_rack:
            sql("ROLLBACK")
            return 409, {"message": "No bike of this kind is free"}
        sql("UPDATE fleet SET in_rack = in_rack - 1 WHERE model = %s", model)
        number = sql(
            (
                "INSERT INTO holds (hold_key, rider, model, expires_at) VALUES (%s, %s, %s, now() +"
                " interval '3 seconds') RETURNING id"
            ),
            key,
            buyer,
            model,
        )
        transition(sql, number, "open", buyer)
    sql("COMMIT")
    return 200, {"hold_id": number}


def sign(sql, buyer, key):
    """A hold can be signed for as long as it has not been released."""
    sql("BEGIN")
    found = sql.rows(
        "SELECT id, model, phase FROM holds WHERE hold_key = %s AND rider = %s FOR UPDATE",
        key,
        buyer,
    )
    if not found or found[0][2] == "expired":
        sql("ROLLBACK")
        return 410, {"message": "There is no open hold"}
    number, model, phase = found[0]
    if phase == "open":
        sql("UPDATE holds SET phase = 'signed', updated_at = now() WHERE id = %s", number)
        sql(
            (
                "INSERT INTO rental_agreements (hold_id, fee_cents, lock_code) SELECT %s,"
                " day_rate_cents, %s FROM fleet WHERE model = %s"
            ),
            number,
            f"{random.randrange(10000):04d}",
            model,
        )
        transition(sql, number, "signed", buyer)
    agreement, code = sql.rows(
        "SELECT id, lock_code FROM rental_agreements WHERE hold_id = %s", number
    )[0]
    sql("COMMIT")
    return 200, {"agreement_id": agreement, "lock_code": code}


def work(sql):
    for number, model in sql.rows(
        "SELECT id, model FROM holds WHERE phase = 'open' AND expires_at < now() ORDER BY id"
    ):
        sql("BEGIN")
        if sql(
            "UPDATE holds SET phase = 'expired', updated_at = now() WHERE id = %s"
            + (" AND phase = 'open'" if FIXED else ""),
            number,
        ):
            sql("UPDATE fleet SET in_rack = in_rack + 1 WHERE model = %s", model)
            transition(sql, number, "expired", "reaper")
        sql("COMMIT")
