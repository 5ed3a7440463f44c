"""A bookshop takes a gift card first and charges the rest to the bank card. Two people share one
gift card.

Bug: the gift card's debit is committed before the purchase is stored, so a failure in between
loses the money and a retry debits again.
"""


FIXED = False  # shop.py sets it
PERIOD = 4
STORES = ["postgres"]
SCHEMA = """CREATE TABLE gift_cards (id serial PRIMARY KEY, code varchar(24) NOT NULL UNIQUE,
  initial_value int NOT NULL, remaining_value int NOT NULL, last_used_on timestamptz,
  lock_version int NOT NULL DEFAULT 0);
INSERT INTO gift_cards (code, initial_value, remaining_value) VALUES ('GC-7K2M-XMAS',
  5000, 5000);
CREATE TABLE books (isbn varchar(13) PRIMARY KEY, title text NOT NULL,
  price int NOT NULL);
INSERT INTO books VALUES ('9780000000019', 'Atlas of Rivers', 1800), ('9780000000026',
  'Winter Soups', 1200);
CREATE TABLE purchases (id serial PRIMARY KEY, cart_token text NOT NULL UNIQUE,
  customer text NOT NULL, isbn varchar(13) NOT NULL, total int NOT NULL,
  gift_card_id int NOT NULL, gift_amount int NOT NULL, card_amount int NOT NULL,
  payment_state text NOT NULL, payment_attempts int NOT NULL DEFAULT 0,
  created_at timestamptz NOT NULL DEFAULT now(), completed_at timestamptz);
"""
SCRIPT = '''post buy "cart=$me-c1&isbn=9780000000019&gift=GC-7K2M-XMAS"
post buy "cart=$me-c2&isbn=9780000000026&gift=GC-7K2M-XMAS"'''


def buy(sql, buyer, cart, isbn, gift):
    price = sql("SELECT price FROM books WHERE isbn = %s", isbn)
    sql("BEGIN")
    cards = sql.rows("SELECT id, remaining_value FROM gift_cards WHERE code = %s FOR UPDATE", gift)
    if not price or not cards:
        sql("ROLLBACK")
        return 422, {"errors": ["Unknown book or gift card"]}
    purchase = sql("SELECT id FROM purchases WHERE cart_token = %s", cart)
    if not purchase:
        card, remaining = cards[0]
        covered = min(remaining, price)
        if covered:
            sql(
                (
                    "UPDATE gift_cards SET remaining_value = remaining_value - %s, last_used_on ="
                    " now(), lock_version = lock_version + 1 WHERE id = %s"
                ),
                covered,
                card,
            )
        if not FIXED:  # the gift card module has a transaction of its own
            sql("COMMIT")
            sql("BEGIN")
        purchase = sql(
            (
                "INSERT INTO purchases (cart_token, customer, isbn, total, gift_card_id,"
                " gift_amount, card_amount, payment_state) VALUES (%s, %s, %s, %s, %s, %s, %s,"
                " 'balance_due') RETURNING id"
            ),
            cart,
            buyer,
            isbn,
            price,
            card,
            covered,
            price - covered,
        )
    sql("COMMIT")
    settle(sql, purchase)
    gift_amount, card_amount = sql.rows(
        "SELECT gift_amount, card_amount FROM purchases WHERE id = %s", purchase
    )[0]
    return 200, {
        "purchase": {"id": purchase, "gift_amount": gift_amount, "card_amount": card_amount}
    }


def settle(sql, purchase):
    for cart, due in sql.rows(
        (
            "UPDATE purchases SET payment_attempts = payment_attempts + 1 WHERE id = %s AND"
            " payment_state = 'balance_due' RETURNING cart_token, card_amount"
        ),
        purchase,
    ):
        if due:
            sql.charge(due, "cart/" + cart)
        sql(
            (
                "UPDATE purchases SET payment_state = 'paid', completed_at = now() WHERE id = %s"
                " AND payment_state = 'balance_due'"
            ),
            purchase,
        )


def work(sql):
    for (purchase,) in sql.rows(
        "SELECT id FROM purchases WHERE payment_state = 'balance_due' AND created_at < now() -"
        " interval '3 seconds' ORDER BY id"
    ):
        settle(sql, purchase)
