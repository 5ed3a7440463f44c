# A shop for vinyl records, with stock, carts, gift cards, pre-orders, shipping labels and returns. It is Ruby with
# ActiveRecord on MariaDB, under two Pumas behind HAProxy, with Redis as a page cache and a worker for jobs.
# A model wrote the shop, the mistakes and the plans after public reports, and copied no code.
#
# Debian packages: ruby ruby-activerecord ruby-mysql2 ruby-redis puma mariadb-server haproxy redis-server
#
# BUG switches on one mistake; by default there is none. plans/BUG.json makes it do harm in seed 1.
#
# late_failure: the event of a declined card marks the order as declined, although another card has paid it since.
#   https://github.com/woocommerce/woocommerce-gateway-stripe/pull/905
# blind_expiry: an order that looks unpaid at the end of its hold is cancelled without asking the bank.
#   https://github.com/woocommerce/woocommerce-gateway-stripe/pull/5759
# settled_twice: the payment request and the webhook check the order's state without a lock, and both reduce the stock.
#   https://github.com/Automattic/woocommerce-payments/issues/3345
# gift_overdraft: a checkout reads the balance of a gift card without a lock, so two orders spend the same money.
#   https://github.com/Azuriom/Plugin-Shop/issues/285
# stale_form: saving the edit form of a record writes back the stock that the form was opened with.
#   https://github.com/woocommerce/woocommerce/issues/16780
# early_purge: a cached page is deleted before the commit, so a reader can fill the cache with the old row.
#   https://github.com/zendesk/kasket/pull/27
# commit_retry: a COMMIT that loses its connection is sent again on a new one, where it succeeds with nothing to commit.
#   https://github.com/jruby/activerecord-jdbc-adapter/pull/1218
# refund_timeout: a refund that times out counts as refused, so the customer gets store credit as well.
#   https://github.com/alphagov/pay-connector/pull/5912
# second_label: a shipment that is tried again buys another label from the carrier.
#   https://github.com/openlinker-project/openlinker/issues/1917
# late_enqueue: the job that sends pre-orders is added after the release has committed; a retry finds nothing to do.
#   https://github.com/getlago/lago-api/pull/6319
x-ruby: &ruby
  working_dir: /app
  volumes: ["./app:/app"]
  environment:
    BUG: ${BUG:-none}
    HOLD_SECONDS: 15
    LEASE_SECONDS: 15

services:
  db:
    command: sh /app/database.sh
    user: mysql
    restart: always
    volumes: ["./app:/app", "data:/data"]
    healthcheck:
      test: mariadb-admin --no-defaults --host=127.0.0.1 --user=shop --password=word ping
  cache:
    command: [redis-server, --save, "", --protected-mode, "no"]
    restart: always
    healthcheck:
      test: redis-cli ping
  migrate:
    <<: *ruby
    command: ruby migrate.rb
    depends_on:
      db: {condition: service_healthy}
    x-drawproof: {faults: [none]}
  bank:
    command: >-
      --events http://front:8000/webhooks/bank
      --events-only payment_intent.succeeded,payment_intent.payment_failed
    x-drawproof: {builtin: bank}
  carrier:
    <<: *ruby
    command: puma --quiet --environment production --bind tcp://0.0.0.0:8000 carrier.ru
    healthcheck:
      test: curl --silent --fail --max-time 2 http://127.0.0.1:8000/labels
    x-drawproof: {faults: [network]}
  web:
    <<: *ruby
    command: puma --quiet --environment production --threads 8:8 --bind tcp://0.0.0.0:8000 web.ru
    restart: always
    deploy: {replicas: 2}
    depends_on:
      migrate: {condition: service_completed_successfully}
      cache: {condition: service_healthy}
    healthcheck:
      test: curl --silent --fail --max-time 2 http://127.0.0.1:8000/health
  worker:
    <<: *ruby
    command: ruby worker.rb
    restart: always
    depends_on:
      migrate: {condition: service_completed_successfully}
      carrier: {condition: service_healthy}
  front:
    command: haproxy -db -f /app/haproxy.cfg
    restart: always
    volumes: ["./app:/app"]
    depends_on:
      web: {condition: service_healthy}
    healthcheck:
      test: curl --silent --fail --max-time 2 http://127.0.0.1:8000/health
  customers:
    <<: *ruby
    command: ruby customers.rb
    volumes: ["./app:/app", "receipts:/receipts"]
    depends_on:
      front: {condition: service_healthy}
    x-drawproof: {role: client}
  audit:
    <<: *ruby
    command: ruby audit.rb
    volumes: ["./app:/app", "receipts:/receipts"]
    x-drawproof: {role: final}

volumes:
  data:
  receipts:
