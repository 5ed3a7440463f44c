# MariaDB with a certificate, and a client that takes TLS if it is offered.
x-drawproof: {faults: none, accept: [no_write]}
services:
  db:
    command: sh /app/db.sh
    volumes: [./db.sh:/app/db.sh, /data]
    user: mysql
    healthcheck: {test: [CMD, bash, -c, "</dev/tcp/127.0.0.1/3306"]}
  shop:
    command: mariadb --no-defaults --ssl --host db --execute "SELECT 6 * 7"
    depends_on: {db: {condition: service_healthy}}
    x-drawproof: {role: client}
