# A hotel's booking shop. It is correct unless BUG names one of the mistakes in README.md.
x-python: &python
  working_dir: /app
  volumes: [./app:/app]
  environment:
    BUG: ${BUG:-none}
    PYTHONUNBUFFERED: "1"
    PYTHONDONTWRITEBYTECODE: "1"

services:
  db:
    command: sh /app/database.sh
    user: nobody
    restart: always
    volumes: [./app:/app, db:/data]
    healthcheck:
      test: mariadb --no-defaults --host 127.0.0.1 --user hotel --password=word --execute 'SELECT 1'

  cache:
    command: [redis-server, --save, "", --protected-mode, "no", --loglevel, warning]
    restart: always
    healthcheck:
      test: [CMD, redis-cli, ping]

  bank:
    command: --events http://proxy:8080/webhooks --events-only payment_intent.* --day 5
    x-drawproof: {builtin: bank}

  # Other firms' services: room rates, the airport shuttle and mail. Only their network fails.
  partner:
    <<: *python
    command: /usr/bin/python3 partner.py
    healthcheck: &listens
      test: [CMD, bash, -c, ': </dev/tcp/127.0.0.1/8000']
    x-drawproof: {faults: [network]}

  migrate:
    <<: *python
    command: /usr/bin/python3 migrate.py
    depends_on:
      db: {condition: service_healthy}
      partner: {condition: service_healthy}
    x-drawproof: {faults: [none]}

  app:
    <<: *python
    command: /usr/bin/python3 web.py
    restart: always
    deploy: {replicas: 2}
    healthcheck: *listens
    depends_on: &back-end
      migrate: {condition: service_completed_successfully}
      cache: {condition: service_healthy}
      partner: {condition: service_healthy}
      bank: {condition: service_started}

  worker:
    <<: *python
    command: /usr/bin/python3 worker.py
    restart: always
    depends_on: *back-end

  proxy:
    command: /usr/sbin/haproxy -db -f /app/haproxy.cfg
    restart: always
    volumes: [./app:/app]
    healthcheck:
      test: [CMD, bash, -c, ': </dev/tcp/127.0.0.1/8080']
    depends_on:
      app: {condition: service_healthy}

  guests:
    <<: *python
    command: /usr/bin/python3 guests.py
    volumes: [./app:/app, notes:/notes]
    depends_on:
      proxy: {condition: service_healthy}
      worker: {condition: service_started}
    x-drawproof: {role: client}

  audit:
    <<: *python
    command: /usr/bin/python3 audit.py
    volumes: [./app:/app, notes:/notes]
    x-drawproof: {role: final}

volumes:
  db:
  notes:
