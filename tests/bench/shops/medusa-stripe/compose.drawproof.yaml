# Medusa's own Stripe provider, unchanged. One buyer completes the cart after paying, and the other leaves that to the webhook.
x-drawproof: {grace: 20m}
services:
  bank:
    command: --events http://shop:21300/hooks/payment/stripe_stripe --events-only payment_intent.succeeded,payment_intent.payment_failed
    x-drawproof: {builtin: bank}
  audit:
    command: node audit.js
