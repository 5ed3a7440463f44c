# Django under gunicorn, on PostgreSQL.
services:
  db:
    command: bash /app/database.sh
    volumes: [./app:/app, /data]
    environment: {FSYNC: "${FSYNC:-on}"}
    restart: always
    stop_signal: SIGINT
    healthcheck:
      test: /usr/lib/postgresql/*/bin/pg_isready --host 127.0.0.1 --username shop

  shop:
    command: /usr/bin/python3 -m gunicorn --bind 0.0.0.0:8000 --workers 2 shop:application
    working_dir: /app
    volumes: [./app:/app]
    restart: always
    depends_on:
      db: {condition: service_healthy}
    healthcheck:
      test: curl --fail --max-time 5 http://localhost:8000/sold

  buyers:
    command: sh /common/buyers.sh
    volumes: [../common:/common]
    depends_on:
      shop: {condition: service_healthy}
    x-drawproof: {role: client}

  audit:
    command: sh /common/audit.sh
    volumes: [../common:/common]
    x-drawproof: {role: final}
