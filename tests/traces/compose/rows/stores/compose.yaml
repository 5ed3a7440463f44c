# Each database with a password, and a client that leaves a connection open or does not. ../run uses it.
# STORE: postgres, mariadb or redis. LEAVES: nothing, idle, or open for a connection with an uncommitted write.
x-drawproof:
  secrets: [DB_PASSWORD]
  checks:
    the check:
      query: ${QUERY}
      always: ${ALWAYS:-false}

x-app: &app
  working_dir: /app
  volumes: [.:/app, /data]
  environment:
    STORE: ${STORE}
    LEAVES: ${LEAVES:-nothing}
    AUTH: ${AUTH:-scram-sha-256}
    DB_PASSWORD: Tr0ub4dor-and-3

services:
  db:
    <<: *app
    command: sh database.sh

  bank:
    x-drawproof: {builtin: bank}

  shop:
    <<: *app
    command: python3 shop.py
    depends_on: [db, bank]
    healthcheck: {test: "curl --silent --fail http://127.0.0.1:8000/"}

  buyer:
    command: curl --silent --fail -X POST http://shop:8000/
    depends_on: {shop: {condition: service_healthy}}
    x-drawproof: {role: client}
