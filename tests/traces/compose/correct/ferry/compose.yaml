# A ferry line sells seats: PHP-FPM behind nginx, a worker, MariaDB and the bank.
# Debian's packages: php-cli php-fpm php-mysql php-curl nginx mariadb-server gosu.
#
# The shop is correct unless BUG names one of these mistakes. A model wrote them after excerpts of the reports below.
#
# oversell: The checkout reads the free seats, subtracts and writes the result back, without a lock.
#   https://github.com/cubecart/v6/issues/4224
# duplicate_booking: An order form that is sent again makes a second booking, which is charged too.
#   https://github.com/woocommerce/woocommerce/issues/14541
# new_intent_on_retry: Each try to pay makes a new payment intent, whatever became of the last one.
#   https://github.com/woocommerce/woocommerce-gateway-stripe/pull/3725
# timeout_as_failure: If the bank gives no clear answer to a payment, the shop cancels the booking.
#   https://github.com/woocommerce/woocommerce/issues/21083
# expire_unchecked: The worker cancels bookings that look unpaid, without asking the bank.
#   https://github.com/woocommerce/woocommerce-gateway-stripe/pull/5759
# double_fulfilment: The customer's request and the webhook can both find a booking unpaid, and both issue tickets.
#   https://github.com/checkout/checkout-woocommerce-plugin/issues/126
# late_failure: The event of a declined try marks the booking as declined, even if another card has paid it since.
#   https://github.com/woocommerce/woocommerce-gateway-stripe/issues/902
# event_marked_early: An event counts as processed even if its handler fails, so its next delivery is skipped.
#   https://github.com/webrenew/unicon/issues/42
# refund_new_key: Each try of a refund has an idempotency key of its own, and takes the last one for failed.
#   https://github.com/medusajs/medusa/issues/16681
# refund_stuck: A refund is stored as pending and then sent. Nothing picks it up if that request does not finish.
#   https://github.com/own-pay/OwnPay/issues/185

x-php: &php
  volumes: [./app:/app]
  environment:
    BUG: ${BUG:-}
    PHPRC: /app/etc

services:
  db:
    command: bash /app/etc/database.sh
    volumes: [./app:/app, /data]
    restart: always
    healthcheck:
      test: mariadb --no-defaults --host 127.0.0.1 --user shop --password=word --execute 'SELECT 1'

  bank:
    command: --events http://shop:8000/webhook --day 8
    x-drawproof: {builtin: bank}

  php:
    <<: *php
    command: sh -c 'exec /usr/sbin/php-fpm[0-9]* --fpm-config /app/etc/fpm.conf'
    restart: always
    stop_signal: SIGQUIT
    depends_on:
      db: {condition: service_healthy}
    healthcheck:
      test: grep -q ':2328 .* 0A ' /proc/net/tcp /proc/net/tcp6  # port 9000 listens

  worker:
    <<: *php
    command: php.default /app/shop/worker.php
    init: true
    restart: always
    depends_on:
      db: {condition: service_healthy}
      bank: {condition: service_started}

  shop:
    command: nginx -e stderr -c /app/etc/nginx.conf
    stop_signal: SIGQUIT
    working_dir: /app
    volumes: [./app:/app]
    restart: always
    depends_on:
      php: {condition: service_healthy}
    healthcheck:
      test: curl --fail --max-time 5 http://localhost:8000/crossings

  customers:
    <<: *php
    command: php.default /app/checks/customers.php
    depends_on:
      shop: {condition: service_healthy}
      worker: {condition: service_started}
    x-drawproof: {role: client}

  audit:
    <<: *php
    command: php.default /app/checks/audit.php
    x-drawproof: {role: final}
