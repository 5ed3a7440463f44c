# An online grocer with delivery slots, to test drawproof with. It is correct unless `BUG` names
# one of ten mistakes. A model wrote the shop, the mistakes and the plans. Each mistake follows a
# public report, of which the model read a stored excerpt. No code was copied.
#
# It is written for Node.js. HAProxy stands in front of two app servers, which use PostgreSQL
# through a pool, and Redis for a cache and a lock. A customer fills a basket, holds a slot and
# checks out. She pays at the door, or has 15 s to authorise a card at the built-in bank, which
# sends webhooks. For 8 s more she can move or cancel the delivery. A worker then picks the goods,
# captures the price of what was there, delivers, and grants points. Bad goods are refunded.
# Nine customers arrive within 15 s. At the end, an audit waits for pending work, and compares the
# books with themselves, with the bank, and with what the customers were told.
#
# Debian 12's packages: nodejs node-pg node-redis haproxy postgresql-15 redis-server redis-tools
#
# The mistakes. plans/BUG.json shows each with seed 1.
#   unpaid_not_counted  a slot's limit leaves out the orders that are still being paid
#                       https://github.com/tastyigniter/TastyIgniter/issues/541
#   late_decline        the webhook of a declined card overwrites an order that was paid since
#                       https://github.com/solidusio/solidus_stripe/issues/189
#   already_captured    the bank's "already captured" makes the order fail
#                       https://github.com/omise/omise-woocommerce/pull/281
#   export_watermark    the export to the warehouse goes by time, and skips a slow commit
#                       https://github.com/magento/magento2/issues/40803
#   refund_row_deleted  an error of the bank deletes the refund's row, whose id is its key
#                       https://github.com/medusajs/medusa/issues/16681
#   moved_twice         a booking that was moved can be moved again, which leaves two
#                       https://github.com/calcom/cal.diy/issues/12922
#   paid_after_expiry   a late payment confirms an order whose goods and slot were given back
#                       https://github.com/con2/kompassi/pull/1016
#   points_again        points are granted each time that an order is completed
#                       https://github.com/wpswings/points-and-rewards-for-woocommerce/issues/104
#   basket_before_lock  the checkout trusts a basket that it read before it took the lock
#                       https://github.com/shopware/shopware/issues/19943
#   lines_lost          a resumed order loses its old lines before it gets the new ones
#                       https://github.com/woocommerce/woocommerce/issues/63553

x-node: &node
  working_dir: /app
  volumes: [./app:/app]
  environment:
    BUG: ${BUG:-none}
    NODE_PATH: /usr/share/nodejs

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
      --events http://proxy:8080/webhooks
      --events-only payment_intent.amount_capturable_updated,payment_intent.payment_failed
    x-drawproof: {builtin: bank}

  app:
    <<: *node
    command: node web.js
    restart: always
    deploy: {replicas: 2}
    healthcheck: &listening
      test: [CMD, bash, -c, ': </dev/tcp/127.0.0.1/8080']
    depends_on: &back-end
      db: {condition: service_healthy}
      cache: {condition: service_healthy}
      bank: {condition: service_started}

  worker:
    <<: *node
    command: node worker.js
    restart: always
    depends_on: *back-end

  proxy:
    command: /usr/sbin/haproxy -db -f /app/haproxy.cfg
    restart: always
    volumes: [./app:/app]
    healthcheck: *listening
    depends_on:
      app: {condition: service_healthy}

  customers:
    <<: *node
    command: node customers.js
    volumes: [./app:/app, diary:/diary]
    depends_on:
      proxy: {condition: service_healthy}
      worker: {condition: service_started}
    x-drawproof: {role: client}

  audit:
    <<: *node
    command: node audit.js
    volumes: [./app:/app, diary:/diary]
    x-drawproof: {role: final}

volumes:
  db:
  diary:
