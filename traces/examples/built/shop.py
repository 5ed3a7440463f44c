"""A shop that charges with Stripe's own client, at Stripe's own address.

Its mistake: each try has another idempotency key. KEEP_THE_KEY=yes fixes that.
"""

import os
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer

import redis
import stripe

stripe.api_key = os.environ["STRIPE_KEY"]
# A pooled connection is dead after Redis has lost power, which shows only at its next use.
pool = redis.ConnectionPool(host="redis", socket_timeout=5, retry_on_error=[redis.ConnectionError])
store = redis.Redis(connection_pool=pool)


def pay(order: str) -> None:
    if store.sismember("paid", order):
        return
    stripe.PaymentIntent.create(
        amount=4500,
        currency="eur",
        confirm=True,
        payment_method="pm_card_visa",
        metadata={"order": order},
        idempotency_key=order if os.environ["KEEP_THE_KEY"] == "yes" else None,
    )
    store.sadd("paid", order)


class Shop(BaseHTTPRequestHandler):
    def answer(self, status: int, text: str) -> None:
        self.send_response(status)
        self.send_header("Content-Length", str(len(text)))
        self.end_headers()
        self.wfile.write(text.encode())

    def do_GET(self) -> None:
        self.answer(200, str(store.scard("paid")))

    def do_POST(self) -> None:
        try:
            pay(self.path.removeprefix("/orders/"))
            self.answer(200, "paid\n")
        except (redis.RedisError, stripe.error.StripeError):
            self.answer(503, "try again\n")


ThreadingHTTPServer(("", 8000), Shop).serve_forever()
