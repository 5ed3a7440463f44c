# A small hotel booking shop, as a test subject for drawproof. A model wrote the shop, its mistakes
# and their plans. It copied no code from the reports below.
#
# HAProxy stands before two Python app servers, which use SQLAlchemy on MariaDB and cache the
# availability pages in Redis. A worker runs an outbox with leases of 15 s, ends unpaid holds after
# 15 s, bills extras and fetches room rates. The built-in bank takes payments and sends webhooks.
# `partner` stands in for a rate service, a shuttle firm and a mail provider.
#
# Seven guests arrive within 15 s. Two want the only suite; the others are declined, cancel, walk
# away, pay by bank debit or order extras. The audit waits for pending work. Then it compares the
# books with themselves, the bank, the partner, the pages and what the guests were told.
#
# The shop is correct unless `BUG` names one of these. Each passes the seeds 1 to 3 without faults,
# and fails in seed 1 with `plans/<BUG>.json`. The correct shop holds with every plan. The plans fit
# the arrival times of seed 1, so an edit of the shop may need new ones. The model read each report
# as the excerpt that a search tool returned.
#
# ../../aimed names the packages that it needs. The mistakes, and the reports that they follow:
# unlocked_check: Checks for a free room without a lock, so two guests get the last one.
#   https://github.com/LibreBooking/librebooking/issues/147
# stale_cancel: Reads the booking before it takes the lock, so two cancellations free the room
#   twice.
#   https://github.com/pass-culture/pass-culture-api/pull/2458
# sync_overwrites: The rate sync writes back the count of booked rooms that it read earlier.
#   https://github.com/pass-culture/pass-culture-main/pull/8615
# early_stamp: Retires cached pages before the commit, so a reader caches the old state again.
#   https://github.com/ArtisanPack-UI/bookings/issues/64
# invoice_max: Takes the highest invoice number plus one, so two invoices share a number.
#   https://github.com/django-getpaid/django-plans/issues/118
# split_booking: Commits a booking before its nights, and a retry finds the half-made booking.
#   https://github.com/newtheatre/rooms/issues/85
# late_payment: A payment after the end of the hold confirms the booking, though the room is sold
#   again.
#   https://github.com/liedekef/events-made-easy/issues/496
# webhook_always_ok: Answers a webhook with 200 after an error, so the bank never sends it again.
#   https://github.com/hoangdaochuz/booking/issues/28
# charge_then_record: A periodic job charges the card before it records that, and charges again
#   after a failure.
#   https://www.twilio.com/blog/2013/07/billing-incident-post-mortem-breakdown-analysis-and-root-cause.html
# timeout_means_no: Takes a supplier's time-out for a refusal, though the supplier has made the
#   reservation.
#   https://github.com/happy-travel/agent-app-project/issues/566
x-python: &python
  working_dir: /app
  volumes: [./app:/app]
  environment:
    BUG: ${BUG:-none}
    PYTHONUNBUFFERED: "1"
    PYTHONDONTWRITEBYTECODE: "1"

services:
  db:
    command: sh /app/database.sh
    user: nobody
    restart: always
    volumes: [./app:/app, db:/data]
    healthcheck:
      test: mariadb --no-defaults --host 127.0.0.1 --user hotel --password=word --execute 'SELECT 1'

  cache:
    command: [redis-server, --save, "", --protected-mode, "no", --loglevel, warning]
    restart: always
    healthcheck:
      test: [CMD, redis-cli, ping]

  bank:
    command: --events http://proxy:8080/webhooks --events-only payment_intent.* --day 5
    x-drawproof: {builtin: bank}

  # Other firms' services: room rates, the airport shuttle and mail. Only their network fails.
  partner:
    <<: *python
    command: /usr/bin/python3 partner.py
    healthcheck: &listens
      test: [CMD, bash, -c, ': </dev/tcp/127.0.0.1/8000']
    x-drawproof: {faults: [network]}

  migrate:
    <<: *python
    command: /usr/bin/python3 migrate.py
    depends_on:
      db: {condition: service_healthy}
      partner: {condition: service_healthy}
    x-drawproof: {faults: [none]}

  app:
    <<: *python
    command: /usr/bin/python3 web.py
    restart: always
    deploy: {replicas: 2}
    healthcheck: *listens
    depends_on: &back-end
      migrate: {condition: service_completed_successfully}
      cache: {condition: service_healthy}
      partner: {condition: service_healthy}
      bank: {condition: service_started}

  worker:
    <<: *python
    command: /usr/bin/python3 worker.py
    restart: always
    depends_on: *back-end

  proxy:
    command: /usr/sbin/haproxy -db -f /app/haproxy.cfg
    restart: always
    volumes: [./app:/app]
    healthcheck:
      test: [CMD, bash, -c, ': </dev/tcp/127.0.0.1/8080']
    depends_on:
      app: {condition: service_healthy}

  guests:
    <<: *python
    command: /usr/bin/python3 guests.py
    volumes: [./app:/app, notes:/notes]
    depends_on:
      proxy: {condition: service_healthy}
      worker: {condition: service_started}
    x-drawproof: {role: client}

  audit:
    <<: *python
    command: /usr/bin/python3 audit.py
    volumes: [./app:/app, notes:/notes]
    x-drawproof: {role: final}

volumes:
  db:
  notes:
