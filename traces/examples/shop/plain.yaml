# The shop as a team has it, with nothing for the simulation. docs/tutorials/test-with-k6.md uses it.
services:
  db:
    command: sh /app/database.sh
    user: postgres
    restart: always
    volumes: [./app:/app, db:/data]
    healthcheck:
      test: /usr/lib/postgresql/*/bin/pg_isready --host 127.0.0.1

  shop:
    command: python3 shop.py
    working_dir: /app
    ports: ["8080:8000"]
    restart: always
    volumes: [./app:/app]
    environment:
      DATABASE: host=db user=shop dbname=postgres connect_timeout=3
      LOCK_THE_ROW: ${LOCK_THE_ROW:-no}
      KEEP_THE_KEY: ${KEEP_THE_KEY:-no}
    depends_on:
      db: {condition: service_healthy}

volumes:
  db:
