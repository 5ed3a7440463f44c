# PostgreSQL runs the transactions at ISOLATION, and their history is judged at LEVEL.
x-drawproof:
  history: {file: /history.jsonl, model: list, level: "${LEVEL:?such as serializable}"}

services:
  db:
    command: sh /app/database.sh
    user: postgres
    restart: always
    volumes: [../../../../../traces/examples/shop/app/database.sh:/app/database.sh, ./tables.sql:/app/tables.sql, db:/data]
    healthcheck:
      test: /usr/lib/postgresql/*/bin/pg_isready --host 127.0.0.1

  client:
    command: [python3, /client.py, "${ISOLATION:?such as SERIALIZABLE}"]
    volumes: [./client.py:/client.py]
    deploy: {replicas: 2}
    depends_on:
      db: {condition: service_healthy}
    x-drawproof: {role: client}

volumes:
  db:
