# An online pharmacy: limited stock, prescriptions that a pharmacist reviews, an insurer that pays a share, store credit,
# cards that are authorised first and captured later, invoices, a depot, cancellations and returns. Two servers with
# PHP-FPM behind nginx and two workers use PostgreSQL through PgBouncer, Redis as a cache and a queue, and the bank.
# The shop is correct unless BUG names a mistake. plans/BUG.json has faults under which that mistake does harm in seed 1.
# A model wrote the shop, the mistakes and the plans after public reports, and copied no code.
#
# Debian packages: php-fpm php-cli php-pgsql php-redis php-curl nginx postgresql redis-server pgbouncer
#
# cart_resubmitted: a checkout resumes only an unpaid order, so a paid cart that is sent again becomes a second order.
#   https://github.com/woocommerce/woocommerce-gateway-stripe/pull/5706
# silent_reconnect: a statement whose connection is lost is repeated on a new one, also within a transaction.
#   https://github.com/joomla-framework/database/issues/86
# job_stranded: a job stays taken for ever if its worker dies.
#   https://github.com/scttnlsn/monq/issues/33
# capture_refused: the bank's refusal to capture a payment again counts as a failed payment.
#   https://github.com/omise/omise-woocommerce/pull/281
# key_stuck: an idempotency key whose request has died stays in progress, so each retry gets a 409.
#   https://github.com/ikyriak/IdempotentAPI/issues/37
# cursor_first: the import of received goods stores its position before the goods, so a failed import is not repeated.
#   https://github.com/OPEN-DSI/ecommerceng_woosync/issues/9
# queued_early: a mail is queued before its transaction commits, and a worker that does not find it drops it.
#   https://github.com/unboxed/bops/pull/3111
# rate_zero: a rate that cannot be read counts as 0, so an insured customer pays the whole price.
#   https://github.com/openlinker-project/openlinker/issues/2052
# cancel_in_transit: an order can be cancelled until the depot's report is booked, although its parcel may have left.
#   https://github.com/spree/spree/pull/5203
# invoice_twins: the next invoice number is read without a lock, so two invoices get the same one.
#   https://github.com/django-getpaid/django-plans/issues/118
x-php: &php
  working_dir: /app
  volumes: ["./app:/app"]
  tmpfs: [/run]
  environment:
    BUG: ${BUG:-none}
    HOLD_SECONDS: 15
    LEASE_SECONDS: 15
    PACKING_SECONDS: 2
    PHPRC: /app/php.ini
    PHP_INI_SCAN_DIR: ""

# Other companies. As with the bank, only the network to them fails.
x-partner: &partner
  <<: *php
  command: php8.2 -q -S 0.0.0.0:8000 partners.php
  x-drawproof: {faults: [network]}

services:
  db:
    command: sh /app/database.sh
    user: nobody
    restart: always
    stop_signal: SIGINT
    volumes: ["./app:/app", "records:/data"]
    healthcheck:
      test: ["CMD-SHELL", "/usr/lib/postgresql/*/bin/pg_isready -h 127.0.0.1 -U pharmacy -d postgres"]
  pool:
    command: /usr/sbin/pgbouncer /app/pgbouncer.ini
    user: nobody
    restart: always
    volumes: ["./app:/app"]
    depends_on:
      db: {condition: service_healthy}
    healthcheck:
      test: ["CMD-SHELL", "/usr/lib/postgresql/*/bin/pg_isready -h 127.0.0.1 -p 6432 -U pharmacy -d pharmacy"]
  cache:
    command: sh /common/redis.sh
    working_dir: /data
    restart: always
    volumes: ["../common:/common", "queue:/data"]
  bank:
    command: --events http://proxy:8000/hooks/bank --events-only payment_intent.amount_capturable_updated
    x-drawproof: {builtin: bank}
  insurer: *partner
  depot: *partner
  mail: *partner
  shop:
    <<: *php
    command: sh -c '/usr/sbin/php-fpm8.2 -R -y /app/fpm.conf & exec /usr/sbin/nginx -e stderr -c /app/server.conf'
    restart: always
    deploy: {replicas: 2}
    depends_on:
      pool: {condition: service_healthy}
      cache: {condition: service_started}
      bank: {condition: service_started}
      insurer: {condition: service_started}
    healthcheck:
      test: ["CMD", "bash", "-c", "test -S /run/fpm.sock && : </dev/tcp/127.0.0.1/8000"]
  worker:
    <<: *php
    # PDO has no timeout for an answer. So a worker ends after 25 s, and one that hangs is stopped.
    command: sh -c 'while :; do timeout 45 php8.2 worker.php || sleep 1; done'
    restart: always
    deploy: {replicas: 2}
    depends_on:
      pool: {condition: service_healthy}
      depot: {condition: service_started}
      mail: {condition: service_started}
  proxy:
    command: /usr/sbin/nginx -e stderr -c /app/proxy.conf
    restart: always
    volumes: ["./app:/app"]
    tmpfs: [/run]
    depends_on:
      shop: {condition: service_healthy}
    healthcheck:
      test: ["CMD", "bash", "-c", ": </dev/tcp/127.0.0.1/8000"]
  people:
    <<: *php
    command: php8.2 people.php
    volumes: ["./app:/app", "told:/told"]
    depends_on:
      proxy: {condition: service_healthy}
      worker: {condition: service_started}
    x-drawproof: {role: client}
  audit:
    <<: *php
    command: php8.2 audit.php
    volumes: ["./app:/app", "told:/told"]
    x-drawproof: {role: final}

volumes:
  records:
  queue:
  told:
