# A small marketplace in Ruby. It is correct unless BUG names a mistake; see README.md.
x-ruby: &ruby
  working_dir: /app
  volumes: [./app:/app]
  environment:
    BUG: ${BUG:-none}

x-drawproof:
  grace: 10m

services:
  db:
    command: sh /app/database.sh
    user: postgres
    restart: always
    volumes: [./app:/app, db:/data]
    healthcheck:
      test: /usr/lib/postgresql/15/bin/pg_isready --host 127.0.0.1

  cache:
    command: [redis-server, --save, '', --protected-mode, 'no', --hz, '1', --loglevel, warning]
    restart: always
    healthcheck:
      test: [CMD, bash, -c, ': </dev/tcp/127.0.0.1/6379']

  bank:
    command: >-
      --events http://front:8080/webhooks --events-only payment_intent.succeeded
      --day 5 --funds 1000000
    x-drawproof: {builtin: bank}

  # Another company's service. Like the bank, it only suffers from the network.
  carrier:
    <<: *ruby
    command: ruby carrier.rb
    healthcheck: &listening
      test: [CMD, bash, -c, ': </dev/tcp/127.0.0.1/8080']
    x-drawproof: {faults: [network]}

  app:
    <<: *ruby
    command: ruby web.rb
    restart: always
    deploy: {replicas: 2}
    healthcheck: *listening
    depends_on: &back-end
      db: {condition: service_healthy}
      cache: {condition: service_healthy}
      carrier: {condition: service_healthy}
      bank: {condition: service_started}

  worker:
    <<: *ruby
    command: ruby worker.rb
    restart: always
    depends_on: *back-end

  front:
    command: /usr/sbin/nginx -e stderr -c /app/nginx.conf
    restart: always
    volumes: [./app:/app]
    tmpfs: [/scratch]
    healthcheck: *listening
    depends_on:
      app: {condition: service_healthy}

  customers:
    <<: *ruby
    command: ruby customers.rb
    depends_on:
      front: {condition: service_healthy}
      worker: {condition: service_started}
    x-drawproof: {role: client}

  audit:
    <<: *ruby
    command: ruby audit.rb
    x-drawproof: {role: final}

volumes:
  db:
