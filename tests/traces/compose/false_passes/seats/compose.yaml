# One seat on PostgreSQL, in a schema that only the shop's connection string names. The shop is correct unless CASE
# names a bug of shop.py.
x-app: &app
  working_dir: /app
  volumes: [.:/app]
  restart: always
  environment:
    DATABASE_URL: postgres://postgres:topsecret@db/postgres?options=-csearch_path%3Dshop
    CASE: ${CASE:-}
    POOL: ${POOL:-yes}

services:
  db:
    command: sh /app/database.sh
    user: postgres
    restart: always
    volumes: [.:/app, /data]
    environment: {POSTGRES_PASSWORD: topsecret, TLS: "${TLS:-}"}
    healthcheck: {test: /usr/lib/postgresql/*/bin/pg_isready --host /data}
  shop:
    <<: *app
    command: /usr/bin/python3 -B shop.py
    depends_on: {db: {condition: service_healthy}}
  buyers:
    command: sh -c 'for name in ${BUYERS:-ann bob}; do curl -sS -X POST shop:8000/$$name & sleep ${GAP:-1}; done; wait'
    depends_on: [shop]
    x-drawproof: {role: client, retries: requests}

x-drawproof:
  rest: ${REST:-10s}
  grace: ${GRACE:-5m}
  linger: ${LINGER:-1h}
  checks:
    no oversell: SELECT free FROM stock WHERE free < 0
