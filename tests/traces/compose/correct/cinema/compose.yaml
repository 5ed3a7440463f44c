# A cinema chain to test drawproof with. It is correct unless `BUG` names one of ten mistakes.
# A model wrote the shop, the mistakes and the plans. Each mistake follows a public report, of which
# the model read a stored excerpt. No code was copied.
#
# It is written in Python with Flask, gunicorn and psycopg2's connection pool. HAProxy stands in
# front of two app servers, which use PostgreSQL and a Redis cache. The chain sells numbered seats,
# snacks and memberships, gives points, and scans tickets at the door. A worker handles the bank's
# events, issues ticket codes, refunds, renews memberships and frees seats that were not paid in
# time. The built-in bank takes cards and bank debits, and sends webhooks. Nine customers arrive
# within 15 s. At the end, an audit waits for pending work and compares the books with themselves
# and the bank.
#
# Each mistake passes seeds 1 to 3 without faults, and fails seed 1 with `plans/<BUG>.json`. The
# correct shop holds with every plan. The plans count calls, so they fit only seed 1.
#
# Debian's packages: postgresql-15 redis-server haproxy gunicorn python3-flask python3-psycopg2
# python3-redis
#
# The mistakes, and the reports that they follow:
# late_payment: a payment that ends after the hold has expired takes seats that were sold again
#   https://github.com/hoangdaochuz/booking/issues/31
# refund_key: each try of a refund has a new key, so a returned ticket is refunded twice
#   https://github.com/Wei-Shaw/sub2api/issues/5187
# event_seen_early: marks an event as seen before it is stored, so its next delivery is dropped
#   https://github.com/XortexAI/XMem/pull/212
# late_decline: the late event of a declined card makes an order unpaid that another card has paid
#   https://github.com/NEARBuilders/nearmerch.com/issues/209
# settled_twice: the checkout and the bank's event both complete a payment, as neither locks it
#   https://github.com/Automattic/woocommerce-payments/pull/3520
# stuck_job: nobody takes up a job again that was running when its worker died
#   https://github.com/own-pay/OwnPay/issues/171
# double_entry: the door checks a ticket and then marks it, so two people get in with one code
#   https://github.com/SandeepVashishtha/Eventra/pull/6192
# cancel_twice: cancels an order that is cancelled already, and puts its snacks back once more
#   https://github.com/hoangdaochuz/booking/issues/43
# timeout_cancels: takes the bank's silence for a refusal, and cancels an order that was charged
#   https://github.com/woocommerce/woocommerce/issues/21083
# points_put_back: after a decline, restores the earlier balance of points over newer changes
#   https://github.com/Ixotic27/The-Leetcode-City/issues/431
x-python: &python
  working_dir: /app
  volumes: [./app:/app]
  environment:
    BUG: ${BUG:-none}
    PYTHONUNBUFFERED: '1'

x-drawproof:
  grace: 10m

services:
  db:
    command: sh /app/database.sh
    user: postgres
    restart: always
    volumes: [./app:/app, db:/data]
    healthcheck:
      test: /usr/lib/postgresql/15/bin/pg_isready --host 127.0.0.1

  cache:
    command: [redis-server, --save, '', --protected-mode, 'no', --hz, '1', --loglevel, warning]
    restart: always
    healthcheck:
      test: [CMD, bash, -c, ': </dev/tcp/127.0.0.1/6379']

  bank:
    command: >-
      --events http://front:8080/bank/events --day 4
      --events-only payment_intent.succeeded,payment_intent.payment_failed
    x-drawproof: {builtin: bank}

  app:
    <<: *python
    command: >-
      /usr/bin/python3 -m gunicorn --bind :8080 --threads 12 --preload --timeout 0
      --log-level warning web:app
    restart: always
    deploy: {replicas: 2}
    healthcheck: &listening
      test: [CMD, bash, -c, ': </dev/tcp/127.0.0.1/8080']
    depends_on: &back-end
      db: {condition: service_healthy}
      cache: {condition: service_healthy}
      bank: {condition: service_started}

  worker:
    <<: *python
    command: /usr/bin/python3 worker.py
    restart: always
    depends_on: *back-end

  front:
    command: /usr/sbin/haproxy -db -f /app/haproxy.cfg
    restart: always
    volumes: [./app:/app]
    healthcheck: *listening
    depends_on:
      app: {condition: service_healthy}

  customers:
    <<: *python
    command: /usr/bin/python3 customers.py
    depends_on:
      front: {condition: service_healthy}
      worker: {condition: service_started}
    x-drawproof: {role: client}

  audit:
    <<: *python
    command: /usr/bin/python3 audit.py
    x-drawproof: {role: final}

volumes:
  db:
