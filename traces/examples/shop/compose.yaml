# A shop with three seats and two usual mistakes. docs/tutorials/test-your-shop.md finds and mends them.
x-common: &common
  working_dir: /app
  volumes: [./app:/app]
  environment:
    DATABASE: host=db user=shop dbname=postgres connect_timeout=3
    LOCK_THE_ROW: ${LOCK_THE_ROW:-no}
    KEEP_THE_KEY: ${KEEP_THE_KEY:-no}

services:
  db:
    command: sh /app/database.sh
    user: postgres
    restart: always
    volumes: [./app:/app, db:/data]
    healthcheck:
      test: /usr/lib/postgresql/*/bin/pg_isready --host 127.0.0.1

  bank:
    x-drawproof: {builtin: bank}

  shop:
    <<: *common
    command: python3 shop.py
    restart: always
    deploy: {replicas: 2}
    depends_on:
      db: {condition: service_healthy}
      bank: {condition: service_started}

  buyers:
    <<: *common
    command: python3 buyers.py shop-1 shop-2
    depends_on: [shop]
    x-drawproof: {role: client}

x-drawproof:
  checks:  # each query must return no rows when the buyers are done and the faults are over
    three seats are sold and paid: |
      SELECT count(*) AS sold, count(*) FILTER (WHERE paid) AS paid FROM orders
      HAVING count(*) <> 3 OR NOT bool_and(paid)

volumes:
  db:
