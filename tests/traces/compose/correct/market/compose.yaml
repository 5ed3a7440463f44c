# A small marketplace to test drawproof with. It is correct unless `BUG` names one of ten mistakes.
# A model wrote the shop, the mistakes and the plans. Each mistake follows a public report, of which
# the model read a stored excerpt. No code was copied.
#
# It is written in Ruby with Sequel and WEBrick. nginx stands in front of two app servers, which use
# PostgreSQL and a Redis cache. A worker ships parcels through a mock carrier, refunds, expires
# unpaid orders, pays the sellers and tops up store credit. The built-in bank takes cards and bank
# debits, and sends webhooks. Eight customers arrive within 15 s. At the end, an audit waits for
# pending work and compares the books with themselves, the bank, the carrier and the pages.
#
# Each passes seeds 1 to 3 without faults, and fails seed 1 with `plans/<BUG>.json`. The correct
# shop holds with every plan. The plans count calls, so they fit only seed 1.
#
# ../../aimed names the packages that it needs. The mistakes, and the reports that they follow:
# gift_card_race: reads a gift card's balance without a lock, so two checkouts overdraw it
#   https://github.com/Azuriom/Plugin-Shop/issues/285
# cached_stock: the checkout checks the stock in the cache, and sells the last piece twice
#   https://github.com/shopware/shopware/issues/14816
# cart_changed: changes a cart without locking it, so an item joins after the total is fixed
#   https://github.com/BroadleafCommerce/BroadleafCommerce/issues/1574
# stale_status: the bank's late answer sets an order back that the webhook has marked paid
#   https://github.com/Adyen/adyen-magento2/issues/2726
# webhook_swallowed: answers a webhook with 200 after a database error, so it is not sent again
#   https://github.com/mollie/magento2/issues/142
# invoice_number: takes the highest invoice number plus one, so two invoices share a number
#   https://github.com/PrestaShop/PrestaShop/issues/42821
# lock_forever: an order's lock never expires, so a crash blocks the order for good
#   https://github.com/opencollective/opencollective-api/pull/9797
# second_label: buys another shipping label when the carrier's answer is lost
#   https://github.com/openlinker-project/openlinker/issues/1917
# recharge_again: charges for a top-up before storing anything, and again while the balance is low
#   https://www.twilio.com/blog/2013/07/billing-incident-post-mortem-breakdown-analysis-and-root-cause.html
# payout_put_back: puts a refused payout back on the balance; the retry sends it without a new debit
#   https://github.com/elizaOS/eliza/issues/11022
x-ruby: &ruby
  working_dir: /app
  volumes: [./app:/app]
  environment:
    BUG: ${BUG:-none}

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
      --events http://front:8080/webhooks --events-only payment_intent.succeeded
      --day 5 --funds 1000000
    x-drawproof: {builtin: bank}

  # Another company's service. Like the bank, it only suffers from the network.
  carrier:
    <<: *ruby
    command: ruby carrier.rb
    healthcheck: &listening
      test: [CMD, bash, -c, ': </dev/tcp/127.0.0.1/8080']
    x-drawproof: {faults: [network]}

  app:
    <<: *ruby
    command: ruby web.rb
    restart: always
    deploy: {replicas: 2}
    healthcheck: *listening
    depends_on: &back-end
      db: {condition: service_healthy}
      cache: {condition: service_healthy}
      carrier: {condition: service_healthy}
      bank: {condition: service_started}

  worker:
    <<: *ruby
    command: ruby worker.rb
    restart: always
    depends_on: *back-end

  front:
    command: /usr/sbin/nginx -e stderr -c /app/nginx.conf
    restart: always
    volumes: [./app:/app]
    tmpfs: [/scratch]
    healthcheck: *listening
    depends_on:
      app: {condition: service_healthy}

  customers:
    <<: *ruby
    command: ruby customers.rb
    depends_on:
      front: {condition: service_healthy}
      worker: {condition: service_started}
    x-drawproof: {role: client}

  audit:
    <<: *ruby
    command: ruby audit.rb
    x-drawproof: {role: final}

volumes:
  db:
