# Vendure's own Stripe plugin, unchanged. It settles an order when the webhook comes.
x-drawproof: {grace: 20m}
services:
  shop:
    environment: {REPAIRED: "${REPAIRED:-}"}
  bank:
    command: --events http://shop:21300/payments/stripe --events-only payment_intent.succeeded,payment_intent.payment_failed
    x-drawproof: {builtin: bank}
