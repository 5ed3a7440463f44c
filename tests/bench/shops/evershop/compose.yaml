# EverShop, unchanged, with two buyers for one lamp. ../run installs it.
# It imports concat-stream without depending on it, so package.json names that too.
x-node: &node
  working_dir: /app
  volumes: [.:/app]
  environment: {DB_HOST: db, DB_PORT: 21301, DB_NAME: postgres, DB_USER: shop, DB_SSLMODE: disable, PORT: 21300, APART_MS: "${APART_MS:-0}"}
services:
  db:
    command: sh /app/database.sh
    user: postgres
    restart: always
    volumes: [.:/app, db:/data]
    healthcheck: {test: /usr/lib/postgresql/*/bin/pg_isready --host 127.0.0.1 --port 21301}
  shop:
    <<: *node
    command: node node_modules/@evershop/evershop/dist/bin/evershop.js start
    restart: always
    healthcheck: {test: "curl -s -o /dev/null http://127.0.0.1:21300/api/graphql"}
    depends_on: {db: {condition: service_healthy}}
  seed:
    <<: *node
    command: sh -c '/usr/lib/postgresql/*/bin/psql -Xq -v ON_ERROR_STOP=1 -h db -p 21301 -U shop -f seed.sql postgres'
    depends_on: {shop: {condition: service_healthy}}
  buyers:
    <<: *node
    command: node buyers.js
    depends_on: {seed: {condition: service_completed_successfully}}
    x-drawproof: {role: client}
  audit:
    <<: *node
    command: sh audit.sh "SELECT coalesce(sum(qty), 0) FROM order_item"
    x-drawproof: {role: final}
volumes:
  db:
