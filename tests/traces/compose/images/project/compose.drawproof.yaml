services:
  bank:
    x-drawproof: {builtin: bank}
  postgres:
    healthcheck: {test: pg_isready --host localhost}
  mariadb:
    healthcheck: {test: mariadb-admin --host 127.0.0.1 ping}
  visitor:
    image: musl:1
    depends_on:
      postgres: {condition: service_healthy}
      mariadb: {condition: service_healthy}
      web: {condition: service_started}
    x-drawproof: {role: client}
  check:
    image: php:1
    command: [php, -r, "echo 'the upload is ', file_get_contents('http://web/media/receipt') ?: exit(1);"]
    x-drawproof: {role: final}
