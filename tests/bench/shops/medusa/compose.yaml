# Medusa, unchanged, with two buyers for one lamp. ../run installs it, and makes seeded.sql.
x-node: &node
  working_dir: /app
  volumes: [.:/app]
  environment: {DATABASE_URL: "postgres://shop@db:21301/postgres", PORT: 21300, NODE_ENV: production, MEDUSA_DISABLE_TELEMETRY: "true", APART_MS: "${APART_MS:-0}"}
services:
  db:
    command: sh /app/database.sh
    user: postgres
    restart: always
    volumes: [.:/app, db:/data]
    healthcheck: {test: /usr/lib/postgresql/*/bin/pg_isready --host 127.0.0.1 --port 21301}
  seed:
    <<: *node
    command: sh -c '/usr/lib/postgresql/*/bin/psql -Xq1 -v ON_ERROR_STOP=1 -h db -p 21301 -U shop -f seeded.sql -o /dev/null postgres'
    depends_on: {db: {condition: service_healthy}}
  shop:
    <<: *node
    command: node node_modules/.bin/medusa start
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
    command: sh audit.sh "SELECT count(*) FROM \"order\" WHERE deleted_at IS NULL"
    x-drawproof: {role: final}
volumes:
  db:
