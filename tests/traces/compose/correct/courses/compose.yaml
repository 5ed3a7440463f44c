# A shop that sells seats in courses, with a waiting list, vouchers, store credit, refunds and an export of invoices:
# Django on PostgreSQL under two gunicorn replicas, nginx, Redis as a cache of pages, a worker and the bank.
# A model wrote the shop, the mistakes and the plans after public bug reports, and copied no code.
#
# Debian packages: python3 python3-django python3-psycopg2 python3-redis gunicorn postgresql nginx redis-server
#
# BUG switches on one mistake (default: none). plans/BUG.json shows its harm in seed 1.
#   voucher_limit: checks the uses of a voucher without a lock, so two bookings get its last use
#     https://github.com/fossasia/eventyay/issues/1398
#   settled_twice: the payment request and the webhook both act on a state read before the lock, and both invoice
#     https://github.com/woocommerce/woocommerce-gateway-stripe/issues/2331
#   event_seen_early: records a webhook's event before handling it, so the retry after a failure is skipped
#     https://github.com/AI-Shipping-Labs/website/issues/285
#   late_failure: the event of a declined try marks a booking as unpaid, also after a later try has paid it
#     https://github.com/202-ecommerce/stripe_official/issues/79
#   error_is_decline: takes an error of the bank to mean that nothing was charged, and drops the booking
#     https://github.com/openfoodfoundation/openfoodnetwork/issues/5874
#   refund_without_key: sends refunds without an idempotency key, so a repeated job refunds again
#     https://github.com/Adyen/adyen-shopware6/pull/248
#   credit_back_twice: gives store credit back each time that an unpaid booking is given up, not only the first
#     https://github.com/Adyen/adyen-magento2/issues/3327
#   purge_before_commit: purges a course's page within the transaction, so a reader caches the old one again
#     https://github.com/Suor/django-cacheops/issues/22
#   sweep_stops: the job that ends old holds schedules its next run only after a successful one
#     https://github.com/woocommerce/woocommerce/issues/30682
#   export_cursor: exports the invoices that are newer than the last exported one, and misses one that commits late
#     https://github.com/airbytehq/airbyte/issues/9668
x-python: &python
  working_dir: /app
  volumes: ["./app:/app", "receipts:/receipts"]
  environment:
    BUG: ${BUG:-none}
    HOLD_SECONDS: "15"
    LEASE_SECONDS: "15"
    DJANGO_SETTINGS_MODULE: shop.settings
    PYTHONUNBUFFERED: "1"

x-server: &server
  <<: *python
  volumes: ["./app:/app"]
  restart: always
  depends_on:
    migrate: {condition: service_completed_successfully}
    cache: {condition: service_started}
    bank: {condition: service_started}

x-drawproof:
  grace: 10m

services:
  db:
    command: sh /app/database.sh
    user: postgres
    restart: always
    stop_signal: SIGINT
    volumes: ["./app:/app", "data:/data"]
    healthcheck:
      test: ["CMD-SHELL", "/usr/lib/postgresql/*/bin/pg_isready -q -h 127.0.0.1 -U courses -d postgres"]

  cache:
    command: [redis-server, --save, "", --protected-mode, "no", --loglevel, warning]
    restart: always

  bank:
    command: --events http://front/webhook --events-only payment_intent.succeeded,payment_intent.payment_failed
    x-drawproof: {builtin: bank}

  migrate:
    <<: *python
    volumes: ["./app:/app"]
    command: /usr/bin/python3 migrate.py
    depends_on:
      db: {condition: service_healthy}
    x-drawproof: {faults: none}

  web:
    <<: *server
    command: /usr/bin/gunicorn --bind 0.0.0.0:8000 --threads 6 --preload --log-level warning shop.wsgi
    deploy: {replicas: 2}
    healthcheck:
      test: [CMD, /usr/bin/python3, -c, "import urllib.request as r; r.urlopen('http://127.0.0.1:8000/health', timeout=3)"]

  worker:
    <<: *server
    command: /usr/bin/python3 worker.py

  front:
    command: /usr/sbin/nginx -e stderr -c /app/nginx.conf
    restart: always
    volumes: ["./app:/app"]
    depends_on:
      web: {condition: service_healthy}

  customers:
    <<: *python
    command: /usr/bin/python3 customers.py
    depends_on: [front, worker]
    x-drawproof: {role: client}

  audit:
    <<: *python
    command: /usr/bin/python3 audit.py
    x-drawproof: {role: final}

volumes:
  data:
  receipts:
