# A shop that rents out bicycles and tools, to test drawproof with. It is correct unless `BUG` names
# one of ten mistakes. A model wrote the shop, the mistakes and the plans. Each mistake follows a
# public report, of which the model read a stored excerpt. No code was copied.
#
# It is written in Perl. HAProxy stands in front of two Starman servers, which use a Redis cache,
# and PostgreSQL through PgBouncer. Customers book days, leave a deposit at the pick-up, extend,
# return, cancel, buy credit and subscribe to a pass. A worker renews passes, ends reservations,
# settles deposits and refunds. The built-in bank takes cards and debits, and sends webhooks. Eight
# customers and a clerk arrive within 15 s. At the end, an audit waits for pending work and compares
# the books with themselves, the bank and the pages.
#
# Each mistake passes seeds 1 to 3 without faults, and fails seed 1 with `plans/<BUG>.json`. The
# correct shop holds with every plan. The plans count calls, so they fit only seed 1.
#
# Debian's packages: postgresql-15 pgbouncer redis-server haproxy libdbd-pg-perl
# libdbix-connector-perl libredis-perl starman libjson-xs-perl
#
# double_booking: checks an item's calendar without a lock, so two customers get the same days
#   https://github.com/LibreBooking/librebooking/issues/147
# late_payment: keeps the money that arrives after the reservation has expired
#   https://github.com/coreshop/CoreShop/issues/2529
# refund_new_key: replaces a refund's row after an error, so the next try has another key
#   https://github.com/medusajs/medusa/issues/16681
# event_marked_early: notes a webhook as seen before handling it, so its retry is skipped
#   https://github.com/AI-Shipping-Labs/website/issues/285
# settled_twice: the request and the webhook both find a payment open, and both apply it
#   https://github.com/woocommerce/woocommerce-gateway-stripe/issues/2331
# stale_price: a slow reader puts the old price into the cache after it was cleared
#   https://github.com/shopware/shopware/pull/19308
# already_captured: takes "captured already" for a failure, and bills the damage to the card
#   https://github.com/omise/omise-woocommerce/pull/281
# credit_twice: two cancellations of one rental overlap, and each gives the credit back
#   https://github.com/MultiSafepay/magento2/issues/65
# second_pass: the form that comes back after an error has a new token, so the retry subscribes anew
#   https://github.com/mozilla/fxa/issues/13755
# renewed_after_cancel: renews a pass from a list that was read before the customer cancelled
#   https://github.com/ai-shifu/ai-shifu/pull/2225
x-perl: &perl
  working_dir: /app
  volumes: [./app:/app]
  environment:
    BUG: ${BUG:-none}
    PERL5LIB: /app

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

  pool:
    command: sh /app/pool.sh
    user: postgres
    restart: always
    volumes: [./app:/app]
    tmpfs: [/scratch]
    healthcheck:
      test: [CMD, bash, -c, ': </dev/tcp/127.0.0.1/6432']
    depends_on:
      db: {condition: service_healthy}

  cache:
    command: [redis-server, --save, '', --protected-mode, 'no', --hz, '1', --loglevel, warning]
    restart: always
    healthcheck:
      test: [CMD, bash, -c, ': </dev/tcp/127.0.0.1/6379']

  bank:
    command: >-
      --events http://front:8080/webhooks --day 4
      --events-only payment_intent.succeeded,payment_intent.payment_failed
    x-drawproof: {builtin: bank}

  app:
    <<: *perl
    command: starman --listen 0.0.0.0:8080 --workers 4 --preload-app -E none web.psgi
    restart: always
    deploy: {replicas: 2}
    healthcheck: &listening
      test: [CMD, bash, -c, ': </dev/tcp/127.0.0.1/8080']
    depends_on: &back-end
      pool: {condition: service_healthy}
      cache: {condition: service_healthy}
      bank: {condition: service_started}

  worker:
    <<: *perl
    command: perl worker.pl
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
    <<: *perl
    command: perl customers.pl
    depends_on:
      front: {condition: service_healthy}
      worker: {condition: service_started}
    x-drawproof: {role: client}

  audit:
    <<: *perl
    command: perl audit.pl
    x-drawproof: {role: final}

volumes:
  db:
