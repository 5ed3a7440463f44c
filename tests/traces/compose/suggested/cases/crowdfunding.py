"""Backers pledge to a campaign; the first gets the limited reward, later ones back it without a
reward.

Bug: the card is charged before the pledge is stored, so after a failure a backer who gives up
has paid for nothing.
"""
import random
import secrets

FIXED = False  # shop.py sets it
PERIOD = 4
STORES = ["sqlite"]
SCHEMA = """CREATE TABLE campaigns (slug TEXT PRIMARY KEY, goal INTEGER NOT NULL,
  raised INTEGER NOT NULL DEFAULT 0, funded_at TEXT);
INSERT INTO campaigns (slug, goal) VALUES ('solar-kiln', 9000);
CREATE TABLE perks (name TEXT PRIMARY KEY, minimum INTEGER NOT NULL,
  quantity INTEGER NOT NULL, claimed INTEGER NOT NULL DEFAULT 0);
INSERT INTO perks (name, minimum, quantity) VALUES ('first-firing', 4000, 1),
  ('postcard', 500, 200);
CREATE TABLE pledges (public_id TEXT PRIMARY KEY, nonce TEXT NOT NULL UNIQUE,
  campaign TEXT NOT NULL, backer TEXT NOT NULL, amount INTEGER NOT NULL, perk TEXT,
  state TEXT NOT NULL DEFAULT 'pledged', psp_reference TEXT,
  pledged_at TEXT NOT NULL DEFAULT (datetime('now')));
CREATE TABLE feed_items (id INTEGER PRIMARY KEY, campaign TEXT NOT NULL,
  headline TEXT NOT NULL, posted_at TEXT NOT NULL DEFAULT (datetime('now')));
"""
SCRIPT = '''post back "nonce=$me-n1&campaign=solar-kiln&amount=4000&perk=first-firing"
post back "nonce=$me-n2&campaign=solar-kiln&amount=700&perk=postcard"'''


HEADLINES = ["{} is in!", "Thank you, {}!", "{} just backed this project"]


def back(sql, buyer, nonce, campaign, amount, perk=None):
    amount = int(amount)
    if amount < 100 or not sql("SELECT 1 FROM campaigns WHERE slug = %s", campaign):
        return 400, {"error": "invalid pledge"}
    payment = None if FIXED else sql.charge(amount, "pledge_" + nonce)
    sql("BEGIN IMMEDIATE")
    if not sql("SELECT 1 FROM pledges WHERE nonce = %s", nonce):
        granted = sql(
            (
                "UPDATE perks SET claimed = claimed + 1 WHERE name = %s AND claimed < quantity AND"
                " minimum <= %s"
            ),
            perk,
            amount,
        )
        sql(
            (
                "INSERT INTO pledges (public_id, nonce, campaign, backer, amount, perk) VALUES (%s,"
                " %s, %s, %s, %s, %s)"
            ),
            "plg_" + secrets.token_hex(6),
            nonce,
            campaign,
            buyer,
            amount,
            perk if granted else None,
        )
    sql("COMMIT")
    return 200, collect(sql, nonce, payment)


def collect(sql, nonce, payment=None):
    public_id, campaign, backer, amount, perk, state = sql.rows(
        "SELECT public_id, campaign, backer, amount, perk, state FROM pledges WHERE nonce = %s",
        nonce,
    )[0]
    if state == "pledged":
        payment = payment or sql.charge(amount, "pledge_" + nonce)
        sql("BEGIN IMMEDIATE")
        if sql(
            (
                "UPDATE pledges SET state = 'collected', psp_reference = %s WHERE nonce = %s AND"
                " state = 'pledged'"
            ),
            payment.get("id"),
            nonce,
        ):
            sql("UPDATE campaigns SET raised = raised + %s WHERE slug = %s", amount, campaign)
            sql(
                "INSERT INTO feed_items (campaign, headline) VALUES (%s, %s)",
                campaign,
                random.choice(HEADLINES).format(backer),
            )
        sql("COMMIT")
    return {"pledge": public_id, "perk": perk}


def job(sql):
    for (nonce,) in sql.rows(
        "SELECT nonce FROM pledges WHERE state = 'pledged' AND pledged_at < datetime('now', '-3"
        " seconds')"
    ):
        collect(sql, nonce)
    for (slug,) in sql.rows(
        "SELECT slug FROM campaigns WHERE funded_at IS NULL AND raised >= goal"
    ):
        sql(
            (
                "UPDATE campaigns SET funded_at = datetime('now') WHERE slug = %s AND funded_at IS"
                " NULL"
            ),
            slug,
        )
