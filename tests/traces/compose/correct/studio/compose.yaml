# A studio that sells workshop seats and lesson passes, in Perl on SQLite. It has a web server with six processes, a
# worker, and a door terminal with its own copy of the guest list. It is correct, unless BUG names one of these mistakes.
# A model wrote each after excerpts of the public report named with it, and copied no code.
#
# unsynced_commit: SQLite runs in WAL mode with synchronous = NORMAL, so a commit is answered before it is on the
#   disk.
#   https://github.com/chiselstrike/chiselstrike/issues/1854
# stuck_key: an idempotency key that is marked as in progress is never taken over, so each retry gets a 409.
#   https://github.com/VilledeMontreal/express-idempotency/issues/32
# error_means_unpaid: any error or time-out of the confirmation counts as a failed payment, and the order is given up.
#   https://github.com/stripe/stripe-terminal-android/issues/470
# late_success: the webhook of a successful payment marks the order as paid even if it is cancelled or refunded.
#   https://github.com/mollie/WooCommerce/issues/1252
# credit_per_event: each delivery of the webhook credits the lessons of a pass.
#   https://github.com/anomalyco/opencode/issues/28402
# refund_assumed: a refund is booked as done whatever the bank has answered.
#   https://github.com/fluent-cart/fluent-cart/issues/42
# cancel_twice: a cancellation gives the seat back without looking whether the order is cancelled already.
#   https://github.com/hoangdaochuz/booking/issues/43
# payable_after_expiry: a hold expires but its payment stays open, and a late success confirms the order though the
#   seat is resold.
#   https://github.com/liedekef/events-made-easy/issues/496
# last_seat_race: the number of free seats is read before the transaction that takes one.
#   https://github.com/PalisadoesFoundation/talawa-api/issues/3569
# clock_cursor: the door asks for the changes since a time of its own clock, less 2 s, and not since the shop's
#   revision.
#   https://github.com/dynos-fit/dynos-sync/pull/93
#
# It needs Debian's perl and libdbd-sqlite3-perl. BANK_OPTIONS adds options of the bank, such as --faults processing.
x-perl: &perl
  working_dir: /app
  volumes: [./app:/app]
  environment:
    PERL5LIB: /app
    BUG: ${BUG:-}

x-listens: &listens
  test: [CMD, bash, -c, ': </dev/tcp/127.0.0.1/8000']

services:
  bank:
    command: --events http://shop:8000/events ${BANK_OPTIONS:-}
    x-drawproof: {builtin: bank}

  shop:
    <<: *perl
    command: perl shop.pl
    restart: always
    volumes: [./app:/app, shop:/data]
    healthcheck: *listens
    depends_on: [bank]

  worker:
    <<: *perl
    command: perl worker.pl
    restart: always
    depends_on:
      shop: {condition: service_healthy}

  door:
    <<: *perl
    command: perl door.pl
    restart: always
    volumes: [./app:/app, door:/data]
    healthcheck: *listens
    depends_on:
      shop: {condition: service_healthy}

  customers:
    <<: *perl
    command: perl customers.pl
    depends_on:
      door: {condition: service_healthy}
      worker: {condition: service_started}
    x-drawproof: {role: client}

  audit:
    <<: *perl
    command: perl audit.pl
    x-drawproof: {role: final}

volumes:
  shop:
  door:
