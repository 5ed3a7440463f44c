# A studio that sells workshop seats and lesson passes, in Perl on SQLite. It has a web server with six processes, a
# worker, and a door terminal with its own copy of the guest list. It is correct, unless BUG names one of mistakes.md.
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
