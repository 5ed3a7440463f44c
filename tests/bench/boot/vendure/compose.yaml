# Vendure, unchanged, with two buyers for one lamp. ../run installs it.
x-node: &node
  working_dir: /app
  volumes: [.:/app]
  environment: &environment
    DATABASE: postgres://shop@db:21301/postgres
    PORT: 21300
    SHOP: http://shop:21300
    VENDURE_DISABLE_TELEMETRY: "true"
    APART_MS: ${APART_MS:-0}
    MAY_OVERSELL: ${MAY_OVERSELL:-}  # so that a sweep goes on
services:
  db:
    command: sh /app/database.sh
    user: postgres
    restart: always
    volumes: [.:/app, db:/data]
    healthcheck: {test: /usr/lib/postgresql/*/bin/pg_isready --host 127.0.0.1 --port 21301}
  seed:
    <<: *node
    command: node seed.js
    environment: {<<: *environment, SYNCHRONIZE: "yes"}
    depends_on: {db: {condition: service_healthy}}
  shop:
    <<: *node
    command: node shop.js
    restart: always
    healthcheck: {test: "curl -sf http://127.0.0.1:21300/health"}
    depends_on: {seed: {condition: service_completed_successfully}}
  buyers:
    <<: *node
    command: node buyers.js
    depends_on: {shop: {condition: service_healthy}}
    x-drawproof: {role: client}
  audit:
    <<: *node
    command: node audit.js
    x-drawproof: {role: final}
volumes:
  db:
