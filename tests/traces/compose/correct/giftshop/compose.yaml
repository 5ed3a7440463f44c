# A shop in Node.js on PostgreSQL, with two web servers and a worker. It takes cards and bank debits, has a coupon for one use, ships
# parcels, cancels unpaid orders and makes partial refunds. It is correct, unless BUG names one of these mistakes. A model has written
# each after the public report below it, and has copied no code. No run has shown blind_expiry yet: it needs an outage of over 15 s.
#
#   coupon_race           counts a coupon's uses without a lock, so two buyers get it
#                         https://github.com/saleor/saleor/issues/544
#   settle_race           checkout and webhook both mark an order paid; stock falls twice
#                         https://github.com/Automattic/woocommerce-payments/issues/3345
#   second_order          a resent checkout resumes only an unpaid order, else buys again
#                         https://github.com/woocommerce/woocommerce-gateway-stripe/pull/5706
#   blind_expiry          cancels an order that looks unpaid without asking the bank
#                         https://github.com/woocommerce/woocommerce-gateway-stripe/pull/5759
#   late_failure          a late event about a declined card marks a paid order as failed
#                         https://github.com/woocommerce/woocommerce-gateway-stripe/issues/902
#   event_seen_early      stores an event's id before handling it, so a retry is skipped
#                         https://github.com/dj-stripe/dj-stripe/issues/832
#   refund_new_key        each try of a refund has a new idempotency key
#                         https://github.com/medusajs/medusa/issues/16681
#   refund_echo           a refund's webhook overtakes the answer, and it is booked twice
#                         https://github.com/woocommerce/woocommerce-gateway-stripe/issues/2724
#   stuck_job             a job whose worker has died stays taken for ever
#                         https://github.com/scttnlsn/monq/issues/33
#   enqueue_after_commit  jobs are queued after the commit, so they can be lost
#                         https://github.com/golang-app/ecommerce/pull/109
#
# BANK_OPTIONS adds options of the bank, such as --faults error_after_charge,bad_gateway.
x-node: &node
  working_dir: /app
  volumes: [./app:/app]
  environment:
    NODE_PATH: /usr/share/nodejs:/usr/lib/nodejs
    BUG: ${BUG:-}

services:
  db:
    command: sh /app/database.sh
    user: postgres
    restart: always
    volumes: [./app:/app, db:/data]
    healthcheck:
      test: /usr/lib/postgresql/*/bin/pg_isready --host 127.0.0.1

  bank:
    command: --events http://shop:8000/events --day 5 ${BANK_OPTIONS:-}
    x-drawproof: {builtin: bank}

  shop:
    <<: *node
    command: node shop.js
    restart: always
    deploy: {replicas: 2}
    healthcheck:
      test: [CMD, bash, -c, ': </dev/tcp/127.0.0.1/8000']
    depends_on: &back-end
      db: {condition: service_healthy}
      bank: {condition: service_started}

  worker:
    <<: *node
    command: node worker.js
    restart: always
    depends_on: *back-end

  buyers:
    <<: *node
    command: node buyers.js shop-1 shop-2
    depends_on:
      shop: {condition: service_healthy}
      worker: {condition: service_started}
    x-drawproof: {role: client}

  audit:
    <<: *node
    command: node audit.js
    x-drawproof: {role: final}

volumes:
  db:
