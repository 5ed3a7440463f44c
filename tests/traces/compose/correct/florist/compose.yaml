# A florist that delivers bouquets: limited stock and delivery slots, coupons, loyalty points, a courier, cancellations
# and refunds. Two Node.js servers behind HAProxy and a worker use PostgreSQL, Redis as a cache of pages, and the bank.
# The shop is correct unless BUG names a mistake. plans/BUG.json has faults under which that mistake does harm in seed 1.
# A model wrote the shop, the mistakes and the plans after public reports, and copied no code.
#
# Debian packages: nodejs node-pg node-redis postgresql haproxy redis-server
#
# settle_unlocked: the checkout and the bank's event both book a payment without a lock, so stock is reduced twice.
#   https://github.com/Automattic/woocommerce-payments/issues/3345
# expire_unasked: an order whose hold has run out expires without a question to the bank, although it may be paid.
#   https://github.com/woocommerce/woocommerce-gateway-stripe/pull/5759
# refund_forgotten: a refund's row is deleted when the bank call fails, so the next try has another idempotency key.
#   https://github.com/medusajs/medusa/issues/16681
# coupon_first: a coupon's use is counted before the order's transaction, and stays counted if that fails.
#   https://github.com/magento/magento2/issues/32384
# dirty_pool: a connection whose ROLLBACK has timed out returns to the pool with its transaction open.
#   https://github.com/drizzle-team/drizzle-orm/issues/6114
# second_label: a repeated booking of the courier buys a second label.
#   https://github.com/openlinker-project/openlinker/issues/1917
# late_event: a late event of the payment makes a cancelled and refunded order paid again.
#   https://github.com/mollie/WooCommerce/issues/1252
# points_snapshot: the checkout writes a balance of points that it has computed from an earlier, unlocked read.
#   https://github.com/Ixotic27/The-Leetcode-City/pull/180
# event_swallowed: the courier's event is recorded as processed although the update of the order has failed.
#   https://github.com/webrenew/unicon/issues/42
# refresh_dropped: a refresh of a cached page is not repeated if Redis cannot be reached, so the old page stays.
#   https://github.com/pulp/pulpcore/issues/2026
x-node: &node
  working_dir: /app
  volumes: ["./app:/app"]
  environment:
    BUG: ${BUG:-none}
    HOLD_SECONDS: 15
    LEASE_SECONDS: 15
    NODE_PATH: /usr/share/nodejs

services:
  db:
    command: sh /app/database.sh
    user: nobody
    restart: always
    volumes: ["./app:/app", "books:/data"]
    healthcheck:
      test: ["CMD-SHELL", "/usr/lib/postgresql/*/bin/pg_isready -h 127.0.0.1 -U florist -d postgres"]
  cache:
    command: sh /common/redis.sh
    working_dir: /data
    restart: always
    volumes: ["../common:/common", "pages:/data"]
  bank:
    command: --events http://proxy:8000/hooks/bank --events-only payment_intent.succeeded
    x-drawproof: {builtin: bank}
  # The courier and the mail provider are other companies. As with the bank, only the network to them fails.
  courier:
    <<: *node
    command: node partners.js courier
    x-drawproof: {faults: [network]}
  mail:
    <<: *node
    command: node partners.js mail
    x-drawproof: {faults: [network]}
  shop:
    <<: *node
    command: node server.js
    restart: always
    deploy: {replicas: 2}
    depends_on:
      db: {condition: service_healthy}
      cache: {condition: service_started}
      bank: {condition: service_started}
    healthcheck:
      test: ["CMD", "bash", "-c", ": </dev/tcp/127.0.0.1/8000"]
  worker:
    <<: *node
    command: node worker.js
    restart: always
    depends_on:
      db: {condition: service_healthy}
      courier: {condition: service_started}
      mail: {condition: service_started}
  proxy:
    command: /usr/sbin/haproxy -db -f /app/haproxy.cfg
    restart: always
    volumes: ["./app:/app"]
    depends_on:
      shop: {condition: service_healthy}
    healthcheck:
      test: ["CMD", "bash", "-c", ": </dev/tcp/127.0.0.1/8000"]
  customers:
    <<: *node
    command: node customers.js
    volumes: ["./app:/app", "told:/told"]
    depends_on:
      proxy: {condition: service_healthy}
      worker: {condition: service_started}
    x-drawproof: {role: client}
  audit:
    <<: *node
    command: node audit.js
    volumes: ["./app:/app", "told:/told"]
    x-drawproof: {role: final}

volumes:
  books:
  pages:
  told:
